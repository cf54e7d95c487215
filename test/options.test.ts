import { describe, expect, test } from '@jest/globals';

import { helpText, readOptions } from '../src/options.ts';

test('everything has a default', () => {
  expect(readOptions([], {})).toEqual({
    kubeconfig: undefined,
    namespace: undefined,
    leaderElect: true,
    leaderElectNamespace: undefined,
    leaseTimes: { leaseDuration: 15_000, renewDeadline: 10_000, retryPeriod: 2_000 },
    healthAddress: { host: '', port: 8081 },
    metricsAddress: { host: '', port: 8080 },
    uiAddress: undefined,
    logLevel: 'info',
    check: false,
    host: 'raftcluster-operator',
  });
});

test('flags override variables, and an empty variable is ignored', () => {
  const env = { RAFTCLUSTER_LOG_LEVEL: 'debug', RAFTCLUSTER_LEADER_ELECT: 'false', RAFTCLUSTER_NAMESPACE: '' };
  const options = readOptions(['--log-level', 'warn', '--kubeconfig=/etc/kube/config'], env);
  expect(options).toMatchObject({
    logLevel: 'warn',
    leaderElect: false,
    namespace: undefined,
    kubeconfig: '/etc/kube/config',
  });
});

test('the Lease durations follow client-go’s flags', () => {
  const argv = ['--leader-elect-lease-duration=1m', '--leader-elect-renew-deadline', '40s'];
  expect(readOptions(argv, { RAFTCLUSTER_LEADER_ELECT_RETRY_PERIOD: '5s' })).toMatchObject({
    leaseTimes: { leaseDuration: 60_000, renewDeadline: 40_000, retryPeriod: 5_000 },
  });
});

test.each([
  [['--leader-elect'], { leaderElect: true }],
  [['--leader-elect', '--log-level=INFO'], { leaderElect: true, logLevel: 'info' }],
  [['--leader-elect', 'False'], { leaderElect: false }],
  [['--leader-elect=0'], { leaderElect: false }],
  [['--log-level', 'Warning'], { logLevel: 'warn' }],
  [['--health-address=9000'], { healthAddress: { host: '', port: 9000 } }],
  [['--metrics-address', '9000'], { metricsAddress: { host: '', port: 9000 } }],
])('an unambiguous value is accepted: %j', (argv, meant) => {
  expect(readOptions(argv, {})).toMatchObject(meant);
});

test('--check only reports what is missing', () => {
  expect(readOptions(['--check'], {})).toMatchObject({ check: true });
});

test.each([
  [':9000', { host: '', port: 9000 }],
  ['127.0.0.1:0', { host: '127.0.0.1', port: 0 }],
  ['[::1]:9000', { host: '::1', port: 9000 }],
  ['::1:9000', { host: '::1', port: 9000 }],
  ['localhost:65535', { host: 'localhost', port: 65_535 }],
])('health address %s', (text, healthAddress) => {
  expect(readOptions(['--health-address', text], {})).toMatchObject({ healthAddress });
});

test.each([[['--metrics-address', '0']], [['--metrics-address', '']]])('%j serves no metrics', (argv) => {
  expect(readOptions(argv, {})).toMatchObject({ metricsAddress: undefined });
});

test('the status page is served only at the requested address', () => {
  expect(readOptions(['--ui-address=127.0.0.1:8082'], {})).toMatchObject({
    uiAddress: { host: '127.0.0.1', port: 8082 },
  });
  expect(readOptions(['--ui-address', '0'], {})).toMatchObject({ uiAddress: undefined });
});

describe('an invalid value is reported with its flag', () => {
  test.each([
    [['--health-address', '0'], /--health-address: must be \[HOST\]:PORT/],
    [['--health-address', 'localhost:70000'], /--health-address: the port must be at most 65535/],
    [['--metrics-address', 'http'], /--metrics-address: must be/],
    [['--ui-address', '70000'], /--ui-address: the port must be at most 65535/],
    [['--log-level', 'loud'], /--log-level: /],
    [['--leader-elect', 'maybe'], /--leader-elect: /],
    [['--leader-elect-lease-duration=15'], /--leader-elect-lease-duration: must be a duration/],
    [['--leader-elect-lease-duration=10s'], /--leader-elect-lease-duration: must be longer than --leader-elect-renew/],
    [['--leader-elect-retry-period=9s'], /--leader-elect-renew-deadline: must be longer than 1.2 times/],
    [['--leader-elect-retry-period=0s'], /must not be 0/],
    [['--unknown'], /--unknown/],
    [['stray'], /stray/],
  ])('%j', (argv, message) => {
    expect(() => readOptions(argv, {})).toThrow(message);
  });
});

test('the process is identified by its pod name or else its host name, truncated to fit an identity', () => {
  expect(readOptions([], { POD_NAME: 'operator-7d9f', HOSTNAME: 'node' })).toMatchObject({ host: 'operator-7d9f' });
  expect(readOptions([], { HOSTNAME: 'node' })).toMatchObject({ host: 'node' });
  const { host } = readOptions([], { HOSTNAME: 'n'.repeat(253) }) as { host: string };
  expect(host).toHaveLength(200);
});

test.each([
  ['512Mi', 512 * 2 ** 20],
  ['512MiB', 512 * 2 ** 20],
  ['1.5Gi', 1.5 * 2 ** 30],
  ['500M', 500e6],
  ['2gb', 2e9],
  ['536870912', 2 ** 29],
])('--memory-limit %s is %d bytes', (text, memoryLimit) => {
  expect(readOptions(['--memory-limit', text], {})).toMatchObject({ memoryLimit });
});

test.each(['512', 'lots', '0'])('--memory-limit %s is refused with an example', (text) => {
  expect(() => readOptions(['--memory-limit', text], {})).toThrow(/^--memory-limit: .*512Mi/);
});

test('help lists every flag and how to set it in the environment', () => {
  expect(readOptions(['-h'], {})).toBe('help');
  expect(readOptions(['--help', '--log-level', 'loud'], {})).toBe('help');
  for (const flag of [
    'kubeconfig',
    'namespace',
    'leader-elect',
    'leader-elect-namespace',
    'leader-elect-lease-duration',
    'leader-elect-renew-deadline',
    'leader-elect-retry-period',
    'health-address',
    'metrics-address',
    'ui-address',
    'memory-limit',
    'log-level',
  ]) {
    expect(helpText()).toContain(`--${flag} `);
  }
  expect(helpText()).toContain('RAFTCLUSTER_LOG_LEVEL');
});
