import { parseArgs } from 'node:util';

import { z } from 'zod';

import { address, bytes, duration, hostAndPort, logLevel, nowhereOr, yesOrNo } from './flag-values.ts';
import type { LeaseTimes } from './kube/lease-elector.ts';

/** Characters of the host that an identity keeps, so that with a UUID it fits where identities are written. */
const longestHost = 200;

/** By how much a pause may be longer than the retry period. */
const longestJitter = 1.2;

/** Every flag: how it is given, what it means, and what it is without being given. */
const flags = {
  kubeconfig: {
    argument: 'FILE',
    help: 'kubeconfig to use; without it $KUBECONFIG, ~/.kube/config, or the service account of the pod',
    schema: z.string().min(1).optional(),
  },
  namespace: {
    argument: 'NAME',
    help: 'the only namespace to look after; without it all',
    schema: z.string().min(1).optional(),
  },
  'leader-elect': {
    argument: 'true|false',
    help: 'whether replicas elect one that acts, by a Lease (default true)',
    schema: yesOrNo.default(true),
  },
  'leader-elect-namespace': {
    argument: 'NAME',
    help: 'namespace of the Lease; without it that of the pod, or of the kubeconfig context',
    schema: z.string().min(1).optional(),
  },
  'leader-elect-lease-duration': {
    argument: 'DURATION',
    help: 'how long the others wait for a leader that renews the Lease no more (default 15s)',
    schema: duration.default(15_000),
  },
  'leader-elect-renew-deadline': {
    argument: 'DURATION',
    help: 'how long it leads without having renewed; longer on an API server that is slow (default 10s)',
    schema: duration.default(10_000),
  },
  'leader-elect-retry-period': {
    argument: 'DURATION',
    help: 'the pause between two tries to renew or to acquire the Lease (default 2s)',
    schema: duration.default(2_000),
  },
  'health-address': {
    argument: '[HOST]:PORT',
    help: 'where /livez and /readyz are served (default :8081, on every address; port 0: any free one)',
    schema: address.default(':8081'),
  },
  'metrics-address': {
    argument: '[HOST]:PORT|0',
    help: 'where /metrics is served (default :8080, on every address; 0: nowhere)',
    schema: nowhereOr(address).default(':8080'),
  },
  'ui-address': {
    argument: '[HOST]:PORT|0',
    help: 'where the status page is served, to everyone who can reach it (default 0: nowhere)',
    schema: nowhereOr(address).default('0'),
  },
  'memory-limit': {
    argument: 'QUANTITY',
    help: "Memory limit that bounds the connections kept open (default: the container's limit, or 512Mi)",
    schema: bytes.optional(),
  },
  'log-level': {
    argument: 'LEVEL',
    help: 'debug, info, warn or error (default info)',
    schema: logLevel.default('info'),
  },
} as const;

type Flags = { [name in keyof typeof flags]: z.output<(typeof flags)[name]['schema']> };

interface Address {
  readonly host: string;
  readonly port: number;
}

export interface Options {
  readonly kubeconfig: string | undefined;
  readonly namespace: string | undefined;
  readonly leaderElect: boolean;
  readonly leaderElectNamespace: string | undefined;
  readonly leaseTimes: LeaseTimes;
  readonly healthAddress: Address;
  /** Undefined: metrics are not served. */
  readonly metricsAddress: Address | undefined;
  /** Undefined: there is no status page. */
  readonly uiAddress: Address | undefined;
  /** Bytes. Undefined: the container's limit applies. */
  readonly memoryLimit: number | undefined;
  readonly logLevel: 'debug' | 'info' | 'warn' | 'error';
  /** Only say what is missing, and end. */
  readonly check: boolean;
  /** What people know this process by: its pod's name or its host's. */
  readonly host: string;
}

/** Flags, then `RAFTCLUSTER_` variables (`--log-level`: `RAFTCLUSTER_LOG_LEVEL`). Throws an error that names the flag. */
export function readOptions(
  argv: readonly string[],
  env: Readonly<Record<string, string | undefined>>,
): Options | 'help' | 'version' {
  const { values } = parseArgs({
    args: argv.map((word, index) => (isBare(word, argv[index + 1]) ? `${word}=true` : word)),
    options: {
      help: { type: 'boolean', short: 'h' },
      version: { type: 'boolean' },
      check: { type: 'boolean' },
      ...Object.fromEntries(Object.keys(flags).map((name) => [name, { type: 'string' as const }])),
    },
  });
  const given: Readonly<Record<string, unknown>> = values;
  if (given['help'] === true) return 'help';
  if (given['version'] === true) return 'version';
  const read = z
    .object(Object.fromEntries(Object.entries(flags).map(([name, { schema }]) => [name, schema])))
    .safeParse(
      Object.fromEntries(Object.keys(flags).map((name) => [name, given[name] ?? (env[variableOf(name)] || undefined)])),
    );
  if (!read.success) {
    throw new Error(read.error.issues.map(({ path, message }) => `--${path.join('.')}: ${message}`).join('; '));
  }
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- zod forgets the keys of an object built from entries
  const checked = read.data as Flags;
  return {
    kubeconfig: checked.kubeconfig,
    namespace: checked.namespace,
    leaderElect: checked['leader-elect'],
    leaderElectNamespace: checked['leader-elect-namespace'],
    leaseTimes: leaseTimesOf(checked),
    healthAddress: addressOf(checked['health-address']),
    metricsAddress: optionalAddress(checked['metrics-address']),
    uiAddress: optionalAddress(checked['ui-address']),
    memoryLimit: checked['memory-limit'],
    logLevel: checked['log-level'],
    check: given['check'] === true,
    host: (env['POD_NAME'] || env['HOSTNAME'] || 'raftcluster-operator').slice(0, longestHost),
  };
}

/** `--leader-elect` alone, as the manifests of many operators have it. */
function isBare(word: string, next = '-'): boolean {
  return word === '--leader-elect' && next.startsWith('-');
}

/** Throws when two processes could lead at once, or when a leader would have no time to renew, as client-go does. */
function leaseTimesOf(flag: Flags): LeaseTimes {
  const leaseDuration = flag['leader-elect-lease-duration'];
  const renewDeadline = flag['leader-elect-renew-deadline'];
  const retryPeriod = flag['leader-elect-retry-period'];
  if (leaseDuration <= renewDeadline)
    throw new Error('--leader-elect-lease-duration: must be longer than --leader-elect-renew-deadline');
  if (retryPeriod <= 0 || renewDeadline <= retryPeriod * longestJitter)
    throw new Error(
      '--leader-elect-renew-deadline: must be longer than 1.2 times --leader-elect-retry-period, and that not 0',
    );
  return { leaseDuration, renewDeadline, retryPeriod };
}

function addressOf(text: string): Address {
  const [, host = '', port = ''] = hostAndPort.exec(text) ?? [];
  return { host, port: Number(port) };
}

function optionalAddress(text: string): Address | undefined {
  return ['', '0'].includes(text) ? undefined : addressOf(text);
}

function variableOf(flag: string): string {
  return `RAFTCLUSTER_${flag.toUpperCase().replaceAll('-', '_')}`;
}

export function helpText(): string {
  const rows = [
    ...Object.entries(flags).map(([name, { argument, help }]) => [`--${name} ${argument}`, help] as const),
    ['--check', 'say whether the CRD, the permissions and the API server are there, and end: 0 if they are, else 1'],
    ['--version', 'Print the version and exit'],
  ] as const;
  const width = Math.max(...rows.map(([flag]) => flag.length));
  return [
    'raftcluster-operator: removes the dead voters of Raft clusters, and nothing else',
    '',
    ...rows.map(([flag, help]) => `  ${flag.padEnd(width)}  ${help}`),
    '',
    'Each flag with an argument is also read from the environment: --log-level from RAFTCLUSTER_LOG_LEVEL, and so on.',
    '',
  ].join('\n');
}
