import { describe, expect, jest, test } from '@jest/globals';

import { scan } from '../../../src/cli/commands/scan.ts';
import { status } from '../../../src/cli/commands/status.ts';
import type { Targets } from '../../../src/cli/io/arguments.ts';
import type { ReportData } from '../../../src/cli/report/data.ts';
import { ManualClock } from '../../kube/manual-clock.ts';
import { etcd, etcdContainer, fakeCluster, metadataOf } from '../fakes/fake-cluster.ts';

const time = '2027-01-01T00:00:00Z';
const byName = { kind: 'RaftCluster', names: ['db'] } as const;
const bySet = { kind: 'StatefulSet', names: ['db'] } as const;

const row = {
  suffrage: 'Voter',
  statefulSet: 'db',
  live: true,
  verdict: 'Keep',
  reason: 'InRange',
  since: time,
  message: '-',
};

/** Of a store with one voter. Each condition is its type, status and reason. */
function raftCluster(conditions: readonly string[], { spec = {}, others = [] as readonly object[] } = {}) {
  return {
    metadata: metadataOf('db'),
    spec: { store: { type: 'Etcd' }, members: [{ statefulSet: 'db' }], ...spec },
    status: {
      observedGeneration: 1,
      leader: 'db-0',
      voters: 1,
      liveVoters: 1,
      quorum: 1,
      members: [{ ...row, id: '2', name: 'db-0', ordinal: 0 }, ...others],
      conditions: [...conditions, 'QuorumHealthy True Healthy'].map((words) => {
        const [type, is, reason] = words.split(' ');
        return { type, status: is, reason, message: 'Why.', observedGeneration: 1, lastTransitionTime: time };
      }),
    },
  };
}

type Options = Partial<Parameters<typeof fakeCluster>[0]>;

async function store(options: Options) {
  return fakeCluster({ containers: [etcdContainer], pods: [etcd], output: 'json', ...options });
}

async function reportOn(target: Targets, options: Options): Promise<ReportData> {
  const { session, written } = await store(options);
  await status(session, target, {});
  return JSON.parse(written.out) as ReportData;
}

test.each([
  [['Ready True Healthy'], 'healthy'],
  [['Ready False SplitBrain'], 'findings'],
  [['Ready True Healthy', 'Stalled True DisksUnseen'], 'findings'],
  [['Ready Unknown ViewsDisagree'], 'unknown'],
  [['Ready True ScalingDown'], 'unknown'],
  [['Ready True FromTheFuture'], 'unknown'],
  [['Ready False FromTheFuture'], 'findings'],
])('with the conditions %j, pods that look healthy are %s in every command', async (conditions, verdict) => {
  const { session } = await store({ objects: { raftclusters: [raftCluster(conditions)] } });
  const verdicts = [await status(session, byName, {}), await status(session, bySet, {}), await scan(session, {})];
  expect(verdicts).toEqual([verdict, verdict, verdict]);
});

test('the frozen status of a suspended RaftCluster does not count against the pods', async () => {
  const raftclusters = [raftCluster(['Ready False QuorumLost'], { spec: { suspend: true } })];
  expect((await reportOn(bySet, { objects: { raftclusters } })).verdict).toBe('healthy');
});

describe.each([byName, bySet])('for a $kind whose older operator says Healthy', (target) => {
  function withReplicas(podManagementPolicy: string): Options {
    const spec = { replicas: 2, podManagementPolicy, template: { spec: { containers: [etcdContainer] } } };
    const statefulsets = [{ metadata: metadataOf('db'), spec, status: { replicas: 1, observedGeneration: 1 } }];
    const eventTime = new Date(new ManualClock().now().wall).toISOString();
    const events = [{ metadata: metadataOf('a'), regarding: { uid: 'db' }, note: 'exceeded quota', eventTime }];
    return { objects: { statefulsets, events, raftclusters: [raftCluster(['Ready True Healthy'])] } };
  }

  test('a pod that is not created is a finding, with the event of the controller', async () =>
    expect(await reportOn(target, withReplicas('Parallel'))).toMatchObject({
      verdict: 'findings',
      summary: expect.stringMatching(/^1 pod not created: db-1\./),
      notes: expect.arrayContaining([expect.stringContaining('exceeded quota')]),
    }));

  test('a pod that waits for its turn is neither healthy nor a finding', async () =>
    expect((await reportOn(target, withReplicas('OrderedReady'))).verdict).toBe('unknown'));
});

test('a learner that was never promoted is a finding, without any record of a replacement', async () => {
  const others = [{ ...row, id: '3', name: 'db-1', ordinal: 1, suffrage: 'Nonvoter' }];
  const containerStatuses = [{ name: 'etcd', state: { running: { startedAt: '2020-01-01T00:00:00Z' } } }];
  const { verdict, findings } = await reportOn(byName, {
    pods: [etcd, etcd],
    podStatuses: { 1: { phase: 'Running', podIP: '127.0.0.2', containerStatuses } },
    objects: { raftclusters: [raftCluster(['Ready True Healthy'], { others })] },
  });
  expect([verdict, findings[0]]).toMatchObject([
    'findings',
    { cause: 'NotPromoted', steps: [{ kind: 'PromoteEtcdLearner' }] },
  ]);
});

describe('a member whose pod was scaled away', () => {
  async function reportWith(fields: object): Promise<ReportData> {
    const others = [{ ...row, id: 'db-1', ordinal: 1, live: false, verdict: 'Waiting', reason: 'Settling', ...fields }];
    const { session, written } = await store({
      objects: { raftclusters: [raftCluster(['Ready True Settling'], { others })] },
    });
    Object.assign(session.api, { now: Date.parse(time) });
    await status(session, byName, {});
    return JSON.parse(written.out) as ReportData;
  }

  test.each([
    [{ removableAt: '2027-01-01T00:00:28Z' }, 'The wait ends in 28s.'],
    [
      { silence: { seconds: 30, absence: 'a', generations: [1], reporterUid: 'a', lastHeard: 'a' } },
      'At most 30s of the removal delay remain.',
    ],
  ])('shows the time that is left, from %j', async (fields, left) =>
    expect((await reportWith(fields)).notes).toContain(`db-1: ${left}`),
  );

  test('is shown, but not as dead, if its reason is unknown', async () =>
    expect((await reportWith({ reason: 'FromTheFuture' })).members[1]).toMatchObject({
      state: 'unknown',
      reason: 'FromTheFuture',
    }));
});

describe('a leader of a lower term', () => {
  const members = [0, 1].map((ordinal) => ({ ID: String(ordinal + 2), name: `db-${ordinal}` }));
  const response = (id: string, leader: string, term: string) => {
    const header = { cluster_id: '1', member_id: id, raft_term: term };
    return [200, { header, version: '3.7.3', leader, raftTerm: term, raftIndex: '9', members }] as const;
  };

  test.each([
    ['that is not there costs no second poll', 0, 0, /^Healthy/],
    ['that steps down was in an election', 1, 1, /^Healthy/],
    ['that stays leads a second cluster', 2, 1, /^The pods form more than one cluster/],
  ])('%s', async (_, leadsFor, expectedPauses, summary) => {
    let pauses = 0;
    const { session, written } = await store({
      pods: [
        () => (pauses < leadsFor ? response('2', '2', '2') : response('2', '3', '5')),
        () => response('3', '3', '5'),
      ],
    });
    const clock = session.clock as ManualClock;
    jest.spyOn(clock, 'sleep').mockImplementation(async (delay) => {
      if (delay >= 1000) pauses++;
      await clock.advance(delay);
    });
    await status(session, bySet, {});
    expect([pauses, (JSON.parse(written.out) as ReportData).summary]).toEqual([
      expectedPauses,
      expect.stringMatching(summary),
    ]);
  });
});
