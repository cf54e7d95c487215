import { expect, test } from '@jest/globals';

import { status } from '../../../src/cli/commands/status.ts';
import type { ReportData } from '../../../src/cli/report/data.ts';
import { etcdContainer, fakeCluster, metadataOf } from '../fakes/fake-cluster.ts';
import type { Responder } from '../fakes/fake-cluster.ts';

/** Three etcd pods, and the member db-3 (ID `d`) without one. */
interface Store {
  readonly isConnected?: boolean;
  readonly leads?: boolean;
  readonly outlivedPod?: boolean;
}

async function printed({ isConnected = false, leads = false, outlivedPod = false }: Store, output?: 'json') {
  const members = [0, 1, 2, 3].map((n) => ({
    ID: `${n + 10}`,
    name: `db-${n}`,
    peerURLs: [`http://10.0.0.${n}:2380`],
  }));
  const metrics = `etcd_server_has_leader 1\netcd_network_active_peers{Local="a",Remote="d"} ${Number(isConnected)}\n`;
  const pods = [0, 1, 2].map((n): Responder => (path) => {
    const header = { cluster_id: '9', member_id: `${n + 10}`, raft_term: '2', revision: '5' };
    const body = { header, version: '3.7.3', leader: leads ? '13' : '10', raftTerm: '2', raftIndex: '20', members };
    return [200, path.startsWith('/metrics') ? metrics : body];
  });
  const verdict = { verdict: 'Blocked', reason: 'StillAlive', since: '2027-01-01T00:00:00Z', message: '-' };
  const raftCluster = {
    metadata: metadataOf('main'),
    spec: { store: { type: 'Etcd' }, members: [{ statefulSet: 'db' }] },
    status: { observedGeneration: 1, members: [{ id: 'd', suffrage: 'Voter', live: false, outlivedPod, ...verdict }] },
  };
  const objects = { raftclusters: outlivedPod ? [raftCluster] : [] };
  const { session, written } = await fakeCluster({
    containers: [etcdContainer],
    pods,
    objects,
    ...(output && { output }),
  });
  await status(session, { kind: 'StatefulSet', names: ['db'] }, {});
  return written.out;
}

const reportOn = async (store: Store) => JSON.parse(await printed(store, 'json')) as ReportData;

test('a silent member without a pod is dead', async () => {
  expect(await reportOn({})).toMatchObject({ deadVoters: 1, summary: expect.stringContaining('1 dead voter.') });
});

test.each<readonly [string, Store, RegExp]>([
  ['the leader hears from it', { isConnected: true }, /^db-3: The leader still hears .* in another cluster/],
  ['its RaftCluster saw it outlive its pod', { outlivedPod: true }, /^db-3: .* may return .* another cluster/],
  ['the leader runs elsewhere', { leads: true }, /^The leader runs in none of these pods/],
])('a member without a pod is not dead if %s', async (_, store, cause) => {
  const { members, causes, notes } = await reportOn(store);
  expect(members.at(-1)).toMatchObject({ name: 'db-3', podStatus: 'scaled away', state: 'unknown' });
  expect(causes).toContainEqual(expect.stringMatching(cause));
  expect(notes.join()).not.toContain('Removing');
});

test('the JSON and the screen say why such a member has no step', async () => {
  const noStep = 'The plugin cannot check a member that has no pod here.';
  const { findings, nextStep } = await reportOn({ isConnected: true });
  expect([findings[0], nextStep]).toMatchObject([
    { cause: 'MemberElsewhere', subjects: ['db-3'], steps: [], noStep },
    undefined,
  ]);
  expect(await printed({ isConnected: true })).toContain(`\n\n${noStep}\n`);
});

test('the JSON has the next step, with its names and its command', async () =>
  expect((await reportOn({})).nextStep).toEqual({
    source: 'Suggestion',
    cause: 'DeadVoterPending',
    subjects: ['db-3'],
    steps: [
      {
        kind: 'PrintManifest',
        names: { namespace: 'demo', store: ['sts/db'] },
        risk: 'Reads',
        message: expect.stringContaining('`kubectl raft init sts/db -n demo`'),
        command: 'kubectl raft init sts/db -n demo',
      },
      expect.objectContaining({ kind: 'LeaveObserveMode', isSequel: true }),
    ],
  }));
