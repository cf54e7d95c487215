import { expect, test } from '@jest/globals';

import { status } from '../../src/cli/commands/status.ts';
import { etcdContainer, fakeCluster, metadataOf } from './fake-cluster.ts';
import type { Responder } from './fake-cluster.ts';
import { fakeNats } from './fake-nats.ts';

const db = { kind: 'StatefulSet', names: ['db'] } as const;

/** Five etcd voters, of which these have a pod. */
async function screenOf(running: number, spec?: object): Promise<string> {
  const members = [0, 1, 2, 3, 4].map((n) => ({ ID: `${n + 10}`, name: `db-${n}` }));
  const pods = Array.from({ length: running }, (_, n): Responder => () => {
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
  const { session, written } = await fakeCluster({ containers: [etcdContainer], pods, objects });
  await status(session, db, { port: 2400 });
  return written.out;
}

test.each([
  ['no RaftCluster', undefined, 'kubectl raft init sts/db --port=2400 -n demo'],
  [
    'a RaftCluster that observes',
    { removal: { mode: 'Observe' } },
    `kubectl patch raft main -n demo --field-manager=raft-manual --type=merge -p '{"spec":{"removal":{"mode":"Automatic"}}}'`,
  ],
  ['a suspended RaftCluster', { suspend: true }, 'kubectl raft resume main -n demo'],
  ['a RaftCluster that removes them', { removal: { mode: 'Automatic' } }, 'kubectl raft status main -n demo'],
])('the screen gives the way to have dead voters removed, with %s', async (_, spec, command) => {
  const out = await screenOf(3, spec);
  expect(out).toMatch(/^demo\/db: 2 dead voters\./);
  expect(out.match(/(?<=^ {4}).*/gm)).toEqual([command]);
});

test('no removal is suggested without a quorum', async () => expect(await screenOf(2)).not.toContain('raft init'));

test('no removal is suggested for a server that has to come back for its streams', async () => {
  const { session, written } = await fakeNats({ running: 2, streams: { ONLY: [2] } });
  await status(session, db, {});
  expect(written.out).toContain('Bring its pod back');
  expect(written.out).not.toContain('raft init');
});
