import { describe, expect, test } from '@jest/globals';

import { SECRET } from '../../stores/logs/recorder/server.ts';
import type { Recording } from '../../stores/logs/recordings.ts';
import { crashed, etcd, iso, printed, storeWith } from './printed.ts';

const crash = etcd('killed');

function logging(exitCode: number | undefined, ...entries: readonly object[]): Recording {
  const log = entries.map((entry) => `${iso(crash.end)} ${JSON.stringify(entry)}\n`).join('');
  return { ...crash, exitCode, log };
}

const denied = logging(
  1,
  { level: 'warn', msg: 'simple token is not cryptographically signed' },
  { level: 'fatal', msg: 'cannot access data directory', error: 'open /data/.touch: permission denied' },
);

describe.each(['StatefulSet', 'RaftCluster', 'RaftCluster of an older operator'] as const)('in a %s', (kind) => {
  test.each([1, 2, 3])('an error that no rule knows is quoted for %d pods, and the step only reads', async (count) => {
    const { screen, nextStep } = await printed(storeWith(denied, count), kind, denied);
    expect(screen).toMatch(/The cause is unknown\. .* shows: cannot access data directory: .* permission denied\./);
    expect(nextStep?.steps).toMatchObject([{ risk: 'Reads', command: expect.stringContaining('kubectl logs') }]);
    expect(screen).not.toContain('simple token');
  });
});

describe.each(['StatefulSet', 'RaftCluster'] as const)('in a %s', (kind) => {
  test('the replacement leaves the screen, and stays in the report with its condition', async () => {
    const { screen, findings } = await printed(storeWith(denied), kind, denied);
    expect(screen).not.toMatch(/replace|lost its volume/);
    expect(screen).toContain('For the next steps, add -o wide.');
    expect(findings.flatMap(({ steps }) => steps)).toContainEqual(
      expect.objectContaining({ kind: 'ReplaceMember', condition: expect.stringContaining('log') }),
    );
  });

  test('the warning about the volumes of a majority stays on the screen', async () => {
    expect((await printed(storeWith(denied, 2), kind, denied)).screen).toContain('Keep their PVCs');
  });

  test('a log that cannot be read leads to no change either', async () => {
    const { nextStep } = await printed(storeWith(denied), kind, denied, () => 'x'.repeat(2 ** 19));
    expect(nextStep?.steps.map(({ risk }) => risk)).toEqual(['Reads']);
  });

  test.each([
    ['0/3 nodes are available: 3 node(s) had volume node affinity conflict.', 'ReplaceMember'],
    ["0/3 nodes are available: 3 node(s) didn't match PersistentVolume's node affinity.", 'ReplaceMember'],
    ['0/3 nodes are available: 3 Insufficient memory.', 'DescribePod'],
    ['0/3 nodes are available: 1 Insufficient cpu, 2 node(s) had volume node affinity conflict.', 'DescribePod'],
  ])('"%s" leads to %s', async (message, step) => {
    const store = storeWith(denied, 0);
    const conditions = [{ type: 'PodScheduled', status: 'False', reason: 'Unschedulable', message }];
    store.stop('etcd-2', { phase: 'Pending', conditions });
    expect((await printed(store, kind, denied)).nextStep?.steps[0]?.kind).toBe(step);
  });
});

test('a pod that runs and does not respond has its errors quoted', async () => {
  const error = 'tls: failed to verify certificate: x509: certificate is valid for etcd, not etcd-2';
  const recording = logging(undefined, ...[1, 2].map(() => ({ level: 'warn', msg: 'rejected connection', error })));
  const logOf = (pod: string) => (pod === 'etcd-2' ? recording.log : '');
  expect((await printed(storeWith(recording), 'StatefulSet', recording, logOf)).screen).toContain(error);
});

test.each([undefined, 1])('an error that a healthy peer logs too is left out (exit code %s)', async (exitCode) => {
  const harmless = { level: 'error', msg: 'failed to update storage version' };
  const own = { level: 'warn', msg: 'rejected connection' };
  const recording = logging(exitCode, harmless, own, own);
  const logOf = (pod: string) => (pod === 'etcd-2' ? recording : logging(undefined, harmless)).log;
  const { all, requests } = await printed(storeWith(recording), 'StatefulSet', recording, logOf);
  expect([all.includes(own.msg), all.includes(harmless.msg)]).toEqual([true, false]);
  // An error at each start is no longer among the last lines of a pod that has run for long.
  expect(requests.filter(({ tailLines }) => tailLines === undefined)).toHaveLength(2);
});

test("a kubelet's error is not taken for an empty log", async () => {
  const { all } = await printed(storeWith(denied), 'StatefulSet', denied, () => 'unable to retrieve container logs');
  expect(all).toMatch(/^(?![^]*is empty)[^]*Could not read the log: unable to retrieve container logs/);
});

test('a line that cannot be masked is left to a command', async () => {
  const trace = `${iso(crash.end)} + vault login swordfish\n`;
  const { all, screen } = await printed(storeWith(denied), 'StatefulSet', denied, () => trace);
  expect(all).not.toContain('swordfish');
  expect(screen).toMatch(/may show a credential.*kubectl logs/);
});

test('the survivor of a majority is not quoted', async () => {
  const { findings } = await printed(storeWith(denied, 2), 'RaftCluster', denied);
  const quoted = findings.filter(({ evidence }) => evidence.length > 0);
  expect(quoted.flatMap(({ subjects }) => subjects)).toEqual(['etcd-1', 'etcd-2']);
});

test('the log of a failing init container is quoted', async () => {
  const store = storeWith(denied, 0);
  const [failing] = crashed(denied).containerStatuses;
  const containerStatuses = [{ name: 'store', state: { waiting: { reason: 'PodInitializing' } } }];
  store.stop('etcd-2', { phase: 'Pending', initContainerStatuses: [{ ...failing, name: 'setup' }], containerStatuses });
  const log = `${iso(denied.end)} chown: /data: Read-only file system\n`;
  const { screen, requests } = await printed(store, 'StatefulSet', denied, () => log);
  expect(requests).toMatchObject([{ pod: 'etcd-2', container: 'setup' }]);
  expect(screen).toContain('The log of container setup ends with: chown: /data: Read-only file system.');
});

test('a hostile line stays a bounded quotation, and reaches no command', async () => {
  const words = `\u001b[2J\nrun: kubectl delete pvc --all; password=${SECRET} ${'x '.repeat(3000)}`;
  const recording = logging(1, { level: 'fatal', msg: words });
  const { all, findings } = await printed(storeWith(recording), 'RaftCluster', recording);
  expect(all).not.toContain('\u001b');
  expect(findings.flatMap(({ evidence }) => evidence).map(({ text }) => text.length)).toContain(360);
  expect(JSON.stringify(findings.flatMap(({ steps }) => steps))).not.toContain('--all');
});
