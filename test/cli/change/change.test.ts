import { expect, test } from '@jest/globals';

import { selectRaftClusters } from '../../../src/cli/change/raft-clusters.ts';
import { liftGuard, restoreGuard } from '../../../src/cli/commands/guard.ts';
import { reconcile } from '../../../src/cli/commands/reconcile.ts';
import { resume, suspend } from '../../../src/cli/commands/suspend.ts';
import { version } from '../../../src/cli/commands/version.ts';
import { parseTimeout } from '../../../src/cli/io/arguments.ts';
import type { Session } from '../../../src/cli/kube/session.ts';
import { run } from '../../../src/cli/program.ts';
import { createClock } from '../../../src/ports/clock.ts';
import { screen } from '../report/screen.ts';

interface Stored {
  metadata: { name: string; namespace: string; uid: string; generation: number; labels?: object; annotations?: object };
  spec: object;
  status?: object;
}

const stored = (name: string, spec: object = {}, labels: object = {}): Stored => ({
  metadata: { name, namespace: 'db', uid: `uid-${name}`, generation: 1, labels },
  spec,
});

/** An API server with these objects. `operator` runs whenever the command sleeps. */
function cluster(objects: readonly Stored[], operator: (object: Stored) => void = () => {}) {
  const writes: string[] = [];
  const find = async (_: unknown, { name }: { name: string }) => objects.find((each) => each.metadata.name === name);
  const api = {
    find,
    list: async () => objects,
    delete: async (_: unknown, { uid }: { uid: string }) => void writes.push(`delete ${uid}`),
    patch: async (_: unknown, key: { name: string }, patch: Partial<Stored>) => {
      if (key.name === 'denied') throw new Error('Missing permission.');
      writes.push(`${key.name} ${JSON.stringify(patch)}`);
      const object = (await find(_, key)) as Stored;
      Object.assign(object.spec, patch.spec);
      Object.assign(object.metadata, patch.metadata, patch.spec && { generation: object.metadata.generation + 1 });
      return object;
    },
  };
  let now = 0;
  const sleep = async (delay: number) => {
    now += delay;
    objects.forEach(operator);
  };
  const { terminal, written } = screen();
  const clock = { now: () => ({ monotonic: now, wall: now }), sleep };
  const session = { api, terminal, clock, namespace: 'db' } as unknown as Session;
  return { session, writes, written, named: async (...names: string[]) => selectRaftClusters(session, names, {}) };
}

const reporting = (type: string, status: string, reason: string) => (object: Stored) => {
  const [lastHandledReconcileAt] = Object.values(object.metadata.annotations ?? {}) as unknown[];
  const conditions = [{ type, status, reason }];
  object.status = { observedGeneration: object.metadata.generation, lastHandledReconcileAt, conditions };
};

test.each([
  [['a', 'typo'], {}, 'RaftCluster typo does not exist'],
  [[], {}, 'or pass --all'],
  [['a'], { all: true }, 'or pass --all'],
  [['a'], { allNamespaces: true }, 'needs --all'],
  [['sts/a'], {}, 'needs a RaftCluster'],
] as const)('%j with %j selects nothing', async (names, flags, cause) => {
  await expect(selectRaftClusters(cluster([stored('a')]).session, names, flags)).rejects.toThrow(cause);
});

test('suspend continues after a failure, and reports it', async () => {
  const { session, writes, written } = cluster([stored('denied'), stored('a')]);
  expect(await suspend(session, await selectRaftClusters(session, [], { all: true }), {})).toBe('unknown');
  expect(writes).toEqual(['a {"spec":{"suspend":true}}']);
  expect(written.out).toBe('db/denied: Missing permission.\ndb/a: Suspended.\n');
});

test.each([resume, reconcile])('%p does not take an earlier status for the result', async (command) => {
  const object = stored('a');
  reporting('Ready', 'True', 'Healthy')(object);
  const { session, named, written } = cluster([object], reporting('Ready', 'False', 'QuorumLost'));
  expect(await command(session, await named('a'), {})).toBe('findings');
  expect(written.out).toContain('Ready is False (QuorumLost).');
});

test.each([
  [1000, 'unknown', 'kubectl raft check'],
  [0, 'healthy', 'Not waiting'],
])('without an operator, a timeout of %d ms ends as %s', async (timeout, verdict, text) => {
  const { session, named, written } = cluster([stored('a')]);
  expect(await reconcile(session, await named('a'), { timeout })).toBe(verdict);
  expect(written.out).toContain(text);
});

test('reconcile refuses a suspended RaftCluster', async () => {
  const { session, named, writes, written } = cluster([stored('a', { suspend: true })]);
  expect([await reconcile(session, await named('a'), {}), writes]).toEqual(['unknown', []]);
  expect(written.out).toContain('kubectl raft resume a -n db');
});

test("guard lift annotates first, and deletes only the operator's budget", async () => {
  const own = stored('raftcluster-a', {}, { 'raftcluster.dev/disruption-guard': 'enabled' });
  const { session, named, writes } = cluster([stored('a'), stored('b'), own, stored('raftcluster-b')]);
  expect(await liftGuard(session, await named('a', 'b'), {})).toBe('healthy');
  const patch = '{"metadata":{"annotations":{"raftcluster.dev/disruption-guard":"disabled"}}}';
  expect(writes).toEqual([`a ${patch}`, 'delete uid-raftcluster-a', `b ${patch}`]);
});

test('guard restore waits until the guard is active', async () => {
  const object = stored('a', { disruptionGuard: { evictions: true } });
  reporting('DisruptionGuarded', 'False', 'GuardLifted')(object);
  const { session, named, writes } = cluster([object], reporting('DisruptionGuarded', 'True', 'EvictionsAllowed'));
  expect(await restoreGuard(session, await named('a'), {})).toBe('healthy');
  expect(writes).toEqual(['a {"metadata":{"annotations":{"raftcluster.dev/disruption-guard":null}}}']);
});

test('version prints that of the plugin even without a cluster', async () => {
  const { terminal, written } = screen();
  expect(await version(terminal, undefined, async () => Promise.reject(new Error('No kubeconfig.')))).toBe('unknown');
  expect(written).toEqual({ out: expect.stringMatching(/^plugin: \d/), err: 'error: No kubeconfig.\n' });
});

test('a timeout is the sum of its parts, and anything else is refused', () => {
  for (let seed = 1; seed < 200; seed++) {
    const [h, m, s] = [seed % 7, (seed * 31) % 90, (seed * 17) % 200];
    expect(parseTimeout(`${h > 0 ? `${h}h` : ''}${m}m${s}s`)).toBe(((h * 60 + m) * 60 + s) * 1000);
  }
  expect(parseTimeout('0')).toBe(0);
  for (const text of ['', '5', '-1s', '1s1m', '1.5m', 'm']) expect(() => parseTimeout(text)).toThrow('--timeout');
});

test.each([
  [['su'], ['suspend', ':4']],
  [
    ['-n', 'guard', 'guard', 'l'],
    ['lift', ':4'],
  ],
  [
    ['resume', '--ti'],
    ['--timeout', ':4'],
  ],
  [
    ['scan', '-o', ''],
    ['json', 'yaml', 'wide', ':4'],
  ],
  [
    ['init', '--store=V'],
    ['Vault', ':4'],
  ],
  [
    ['explain', 'QuorumL'],
    ['QuorumLost', ':4'],
  ],
  [['--kubeconfig', ''], [':0']],
  [['status', '-n', 'not a name', ''], [':4']],
  [['status', ''], [':4']],
])('completes %j without a cluster', async (words, lines) => {
  const { terminal, written } = screen();
  const host = { terminal, clock: createClock(), env: { KUBECONFIG: '/nonexistent/kubeconfig' } };
  expect(await run(['__complete', ...words], host)).toBe(0);
  expect(written).toEqual({ out: `${lines.join('\n')}\n`, err: '' });
});
