import { describe, expect, test } from '@jest/globals';

import { init } from '../../../src/cli/commands/init.ts';
import { status } from '../../../src/cli/commands/status.ts';
import { etcdContainer, fakeCluster, metadataOf } from '../fakes/fake-cluster.ts';
import type { Responder } from '../fakes/fake-cluster.ts';
import { fakeNats } from '../fakes/fake-nats.ts';

const db = { kind: 'StatefulSet', names: ['db'] } as const;

interface Store {
  /** The StatefulSet of the last two members. Default: that of the others. */
  readonly other?: string;
  /** Whether the leader is connected to those two. Default: it does not report that. */
  readonly isConnected?: boolean | undefined;
}

/** Five etcd voters, of which these have a pod. */
async function storeOf(running: number, spec?: object, { other = 'db', isConnected }: Store = {}) {
  const members = [0, 1, 2, 3, 4].map((n) => ({ ID: `${n + 10}`, name: `${n < 3 ? 'db' : other}-${n}` }));
  const peers = ['d', 'e'].map((id) => `etcd_network_active_peers{Local="a",Remote="${id}"} ${Number(isConnected)}\n`);
  const pods = Array.from({ length: running }, (_, n): Responder => (path) => {
    if (path.startsWith('/metrics') && isConnected !== undefined)
      return [200, `etcd_server_has_leader 1\n${peers.join('')}`];
    const header = { cluster_id: '9', member_id: `${n + 10}`, raft_term: '2', revision: '5' };
    return [
      200,
      { header, version: '3.7.3', leader: running > 2 ? '10' : '0', raftTerm: '2', raftIndex: '20', members },
    ];
  });
  const raftCluster = {
    metadata: metadataOf('main'),
    spec: { store: { type: 'Etcd' }, members: [{ statefulSet: 'db' }], ...spec },
  };
  const objects = { raftclusters: spec ? [raftCluster] : [] };
  return fakeCluster({ containers: [etcdContainer], pods, objects });
}

async function screenOf(...store: Parameters<typeof storeOf>): Promise<string> {
  const { session, written } = await storeOf(...store);
  await status(session, db, { port: 2400 });
  return written.out;
}

const commandsIn = (out: string) => out.match(/(?<=^ {4}).*/gm) ?? [];
const patch = (name: string, spec: object) =>
  `kubectl patch raft ${name} -n demo --field-manager=raft-manual --type=merge -p '${JSON.stringify({ spec })}'`;
const automatic = { removal: { mode: 'Automatic' } };
const observing = { removal: { mode: 'Observe' } };
const initCommand = 'kubectl raft init sts/db --port=2400 -n demo';

test.each([
  ['no RaftCluster', undefined, [initCommand, patch('db', automatic)]],
  ['a RaftCluster that observes', observing, [patch('main', automatic)]],
  ['a suspended RaftCluster', { suspend: true }, ['kubectl raft resume main -n demo']],
  ['a RaftCluster that removes them', automatic, ['kubectl raft status main -n demo']],
])('the screen gives the way to have dead voters removed, with %s', async (_, spec, commands) => {
  const out = await screenOf(3, spec);
  expect(out).toMatch(/^demo\/db: 2 dead voters\./);
  expect(commandsIn(out)).toEqual(commands);
});

test.each([
  [3, true],
  [5, false],
])('init keeps Observe mode, and with %d of 5 pods says how to leave it: %s', async (running, isSaid) => {
  const { session, written } = await storeOf(running);
  await init(session, db, { port: 2400 });
  expect(written.out).toContain('mode: Observe');
  expect(written.err.includes(patch('db', automatic))).toBe(isSaid);
});

describe('voters of a StatefulSet that was deleted', () => {
  const decommission = ['d', 'e'];

  test.each([
    ['no RaftCluster', undefined, [initCommand, patch('db', { decommission })]],
    ['other entries', { decommission: ['x'] }, [patch('main', { decommission: ['x', 'd', 'e'] })]],
    ['one entry, by name', { decommission: ['old-3'] }, [patch('main', { decommission: ['old-3', 'e'] })]],
    ['both entries, in Observe mode', { ...observing, decommission }, [patch('main', automatic)]],
    ['both entries', { ...automatic, decommission }, ['kubectl raft status main -n demo']],
  ])('get the next step with %s', async (_, spec, commands) => {
    const out = await screenOf(3, spec, { other: 'old', isConnected: false });
    expect(commandsIn(out)).toEqual(commands);
    expect(out).not.toContain('The plugin cannot check');
  });

  test.each([
    ['Observe', [patch('main', automatic)]],
    ['Automatic', []],
  ])('that are listed get the next step from the status of a RaftCluster in %s mode', async (mode, commands) => {
    const since = '2027-01-01T00:00:00Z';
    const row = { suffrage: 'Voter', verdict: 'Waiting', reason: 'Settling', since, message: 'Waiting.' };
    const members = [
      { ...row, id: 'a', statefulSet: 'db', ordinal: 0, live: true, verdict: 'Keep', reason: 'InRange' },
      { ...row, id: 'd', statefulSet: 'old', ordinal: 3, live: false },
    ];
    const health = {
      type: 'QuorumHealthy',
      status: 'True',
      reason: 'Healthy',
      message: '-',
      lastTransitionTime: since,
    };
    const raftCluster = {
      metadata: metadataOf('main'),
      spec: { store: { type: 'Etcd' }, members: [{ statefulSet: 'db' }], removal: { mode }, decommission },
      status: { observedGeneration: 1, leader: 'a', members, conditions: [health] },
    };
    const objects = { raftclusters: [raftCluster] };
    const { session, written } = await fakeCluster({ containers: [etcdContainer], pods: [() => [200, {}]], objects });
    await status(session, { kind: 'RaftCluster', names: ['main'] }, {});
    expect(written.out).toMatch(/^d +voter +- +unknown/m);
    expect(commandsIn(written.out)).toEqual(commands);
  });

  test.each([true, undefined])('get none if the leader reports them as connected: %s', async (isConnected) =>
    expect(commandsIn(await screenOf(3, undefined, { other: 'old', isConnected }))).toEqual([]),
  );
});

test('the steps for NATS lead to init, which explains the user that Automatic mode needs', async () => {
  const { session, written } = await fakeNats({ members: 5, running: 3 });
  await status(session, db, {});
  expect(written.out).toMatch(/follow the steps from:\n {4}kubectl raft init sts\/db -n demo\n/);
  expect(written.out).not.toContain('kubectl patch');
});

test('no removal is suggested without a quorum', async () => expect(await screenOf(2)).not.toContain('raft init'));

test('no removal is suggested for a server that has to come back for its streams', async () => {
  const { session, written } = await fakeNats({ running: 2, streams: { ONLY: [2] } });
  await status(session, db, {});
  expect(written.out).toContain('Bring its pod back');
  expect(written.out).not.toContain('raft init');
});
