import { expect, test } from '@jest/globals';

import { checkRaftCluster } from '../../../src/cli/check/raft-cluster.ts';
import { explain } from '../../../src/cli/commands/explain.ts';
import { status } from '../../../src/cli/commands/status.ts';
import { statusOfAll } from '../../../src/cli/commands/status-all.ts';
import { etcd, etcdContainer, fakeCluster, metadataOf } from '../fakes/fake-cluster.ts';
import { screen } from '../report/screen.ts';

const time = '2027-01-31T12:00:00Z';

function raftCluster(guard: string, guardStatus = 'True') {
  const condition = (type: string, reason: string, state = 'True') => ({
    type,
    status: state,
    reason,
    message: 'The cause.',
    observedGeneration: 1,
    lastTransitionTime: time,
  });
  const row = {
    suffrage: 'Voter',
    statefulSet: 'db',
    live: true,
    verdict: 'Keep',
    reason: 'InRange',
    since: time,
    message: '-',
  };
  return {
    metadata: metadataOf('main'),
    spec: {
      store: { type: 'Etcd' },
      members: [{ statefulSet: 'db' }],
      removal: { mode: 'Automatic' },
      disruptionGuard: { evictions: true },
    },
    status: {
      observedGeneration: 1,
      leader: 'db-0',
      voters: 2,
      liveVoters: 2,
      quorum: 2,
      disruptionGuard: { podDisruptionBudget: 'raftcluster-main', minAvailable: 2, evictionsAllowed: 0 },
      members: ['3.7.3', '3.6.16'].map((version, ordinal) => ({ ...row, id: `db-${ordinal}`, ordinal, version })),
      conditions: [
        condition('Ready', 'Healthy'),
        condition('QuorumHealthy', 'Healthy'),
        condition('DisruptionGuarded', guard, guardStatus),
      ],
    },
  };
}

async function clusterWith(object: ReturnType<typeof raftCluster>, pods = [etcd, etcd]) {
  const poddisruptionbudgets = [{ metadata: metadataOf('raftcluster-main'), spec: { minAvailable: 2 } }];
  return fakeCluster({ containers: [etcdContainer], pods, objects: { raftclusters: [object], poddisruptionbudgets } });
}

test('status shows the mode, the guard, versions and outdated pods', async () => {
  const { session, written } = await clusterWith(raftCluster('EvictionsAllowed'));
  expect(await status(session, { kind: 'RaftCluster', names: ['main'] }, {})).toBe('healthy');
  expect(written.out).toMatch(
    /^RaftCluster main: mode Automatic, scale-down guard \w+, disruption guard EvictionsAllowed\nDeletion guard off\n\n/m,
  );
  expect(written.out).toMatch(
    /^db-0 .* live +3\.7\.3 +current\ndb-1 .* live +3\.6\.16 +outdated\n\nOutdated: db-1\. .*:\n +kubectl raft restart sts\/db --store=Etcd -n demo --outdated$/m,
  );
});

test('the status of a StatefulSet shows its RaftCluster', async () => {
  const { session, written } = await clusterWith(raftCluster('EvictionsAllowed'), [etcd]);
  expect(await status(session, { kind: 'StatefulSet', names: ['db'] }, {})).toBe('healthy');
  expect(written.out).toMatch(/^RaftCluster main: mode Automatic,[^]*^db-0 .* live +3\.7\.3 +current$/m);
});

test('status without a name lists the RaftClusters, even if one cannot be read', async () => {
  const objects = { raftclusters: [{ ...raftCluster('-'), spec: {} }, raftCluster('EvictionsBlocked')] };
  const { session, written } = await fakeCluster({ containers: [etcdContainer], pods: [etcd, etcd], objects });
  expect(await statusOfAll(session, true)).toBe('findings');
  expect(written).toEqual({
    out: expect.stringMatching(
      /^NAMESPACE +NAME .*\ndemo +main +etcd +2 +2 +0 +0 +Disruption guard: .*\n\nDetails:\n +kubectl raft status main -n demo\n$/,
    ),
    err: expect.stringContaining('Cannot read RaftCluster main'),
  });
});

test.each([
  ['BudgetConflict', 'False', 'Follow the message'],
  ['EvictionsBlocked', 'True', 'Follow the first remedy'],
  ['RolloutWaiting', 'True', 'If this lasts'],
])('status and check report a guard in state %s', async (reason, state, remedy) => {
  const object = raftCluster(reason, state);
  const { session, written } = await clusterWith(object);
  expect(await status(session, { kind: 'RaftCluster', names: ['main'] }, {})).toBe('findings');
  expect(written.out).toContain(`\n${reason}: The cause.\n`);
  expect(await checkRaftCluster(session.api, object, [])).toContainEqual(
    expect.objectContaining({
      verdict: 'findings',
      message: expect.stringContaining(`${reason}: The cause.`),
      fix: expect.stringContaining(remedy),
    }),
  );
});

test('explain NotClustered has a remedy for Vault', () => {
  const { terminal, written } = screen();
  explain(terminal, undefined, 'NotClustered');
  expect(written.out).toContain('Vault and OpenBao: use Raft storage');
});
