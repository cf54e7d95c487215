import { describe, expect, test } from '@jest/globals';

import { render } from '../../../src/api/advice/message.ts';
import { checkRaftCluster } from '../../../src/cli/check/raft-cluster.ts';
import { status } from '../../../src/cli/commands/status.ts';
import { fakeCluster, metadataOf } from '../fakes/fake-cluster.ts';
import type { Responder } from '../fakes/fake-cluster.ts';
import { screen } from '../report/screen.ts';

const time = '2027-01-31T12:00:00Z';
const ordinals = [0, 1, 2];
const containers = [
  { name: 'etcd', image: 'etcd', ports: [{ containerPort: 2379 }] },
  { name: 'proxy', image: 'proxy' },
];

/** db-0 leads, and db-2 gives no usable response. */
const pods = ordinals.map((ordinal): Responder => () => {
  const header = { cluster_id: '9', member_id: `${ordinal + 1}`, raft_term: '3', revision: '5' };
  const members = ordinals.map((each) => ({ ID: `${each + 1}`, name: `db-${each}` }));
  const state = { leader: '1', raftTerm: '3', raftIndex: '9', raftAppliedIndex: '9', hash: 1 };
  return ordinal === 2 ? [502, ''] : [200, { header, version: '3.7.3', members, ...state }];
});

function raftCluster(last: object = {}, ...more: readonly object[]) {
  const common = { status: 'True', reason: 'Healthy', message: '-', observedGeneration: 1, lastTransitionTime: time };
  const message = 'Pod is desired by StatefulSet db (ordinals 0 to 2). The member is unreachable.';
  const row = { suffrage: 'Voter', statefulSet: 'db', verdict: 'Keep', reason: 'InRange', since: time, message };
  const members = ordinals.map((ordinal) => ({
    ...row,
    id: `db-${ordinal}`,
    ordinal,
    live: ordinal < 2,
    ...(ordinal === 2 && last),
  }));
  const conditions = [{ type: 'Ready' }, { type: 'QuorumHealthy' }, ...more].map((each) => ({ ...common, ...each }));
  const findings: object[] = [
    { source: 'Member', cause: 'InRange', subjects: ['db-2'], state: [{ text: message, isDetail: true }] },
  ];
  return {
    metadata: metadataOf('db'),
    spec: { store: { type: 'Etcd' }, members: [{ statefulSet: 'db' }] },
    status: {
      observedGeneration: 1,
      leader: 'db-0',
      voters: 3,
      liveVoters: 2,
      quorum: 2,
      members,
      conditions,
      findings,
    },
  };
}

function withFindings(object: ReturnType<typeof raftCluster>, ...findings: object[]) {
  return { ...object, status: { ...object.status, findings } };
}

const running = { state: { running: {} }, ready: true };
const exit = { exitCode: 137, reason: 'OOMKilled', message: 'canary', startedAt: time, finishedAt: time };
const crashed = {
  state: { waiting: { reason: 'CrashLoopBackOff' } },
  lastState: { terminated: exit },
  restartCount: 5,
};
const withContainers = (etcd: object, proxy: object = running) => ({
  phase: 'Running',
  podIP: '127.0.0.3',
  containerStatuses: [
    { name: 'etcd', ...etcd },
    { name: 'proxy', ...proxy },
  ],
});
const message = '0/3 nodes are available: 3 Insufficient cpu. preemption: 0/3 nodes are available.';
const unscheduled = {
  phase: 'Pending',
  conditions: [{ type: 'PodScheduled', status: 'False', reason: 'Unschedulable', message }],
};
const initializing = { state: { waiting: { reason: 'PodInitializing' } } };

async function statusOf(
  kind: 'StatefulSet' | 'RaftCluster',
  podStatuses: Record<number, object>,
  object = raftCluster(),
) {
  const { session } = await fakeCluster({ containers, pods, podStatuses, objects: { raftclusters: [object] } });
  const { terminal, written } = screen({ env: {} });
  const verdict = await status({ ...session, terminal }, { kind, names: ['db'] }, {});
  const lines = written.out.split('\n');
  expect(lines.filter((line) => line.length > 80 && !/^( {4}kubectl|db-\d  |MEMBER)/.test(line))).toEqual([]);
  return { verdict, out: written.out, prose: written.out.replaceAll(/\n {2}(?=\S)/g, ' '), api: session.api };
}

describe.each(['StatefulSet', 'RaftCluster'] as const)('the status of a %s', (kind) => {
  test.each([
    [unscheduled, 'The pod is not scheduled (Unschedulable): 0/3 nodes are available: 3 Insufficient cpu.\n'],
    [withContainers(crashed), 'Container etcd is crash-looping: it exited with code 137 (OOMKilled).'],
    [withContainers({ ...crashed, state: { running: {} } }), 'Container etcd is crash-looping'],
    [
      withContainers({ state: { terminated: { exitCode: 0, reason: 'Completed' } } }),
      'Container etcd exited with code 0',
    ],
    [
      withContainers({ state: { waiting: { reason: 'ErrImagePull', message: 'not found' } } }),
      'Container etcd cannot start (ErrImagePull): not found.',
    ],
    [
      { ...withContainers(initializing), initContainerStatuses: [{ name: 'init', ...crashed }] },
      'Container init is crash',
    ],
    [withContainers(initializing), 'The pod has not started yet.\n'],
    [{ phase: 'Failed', reason: 'Evicted', message: 'Low on memory.' }, 'The pod has failed (Evicted): Low on memory.'],
  ])('has a voter that is not live if its pod is down (%#)', async (podStatus, cause) => {
    const { verdict, prose } = await statusOf(kind, { 2: podStatus });
    expect([verdict, prose]).toEqual(['findings', expect.stringContaining(`\ndb-2: ${cause}`)]);
    expect(prose).toMatch(/^demo\/db: 1 member not live\. One more failure breaks quorum\./);
    expect(prose).not.toMatch(/canary|(?<!cause is )unknown|unreachable/);
  });

  test('does not take a failing sidecar for the store', async () => {
    expect((await statusOf(kind, { 2: withContainers(running, crashed) })).verdict).toBe('unknown');
  });
});

test('a store without a running pod is a finding', async () => {
  const { verdict, out } = await statusOf('StatefulSet', { 0: unscheduled, 1: unscheduled, 2: unscheduled });
  expect([verdict, out]).toEqual(['findings', expect.stringContaining('3 pods not running: db-0, db-1, db-2.')]);
  expect(out.match(/Insufficient cpu/g)).toHaveLength(1);
});

const lostDisk = {
  source: 'Member',
  cause: 'MayHaveLostDisk',
  subjects: ['db-2'],
  state: [{ text: 'It may have lost its volume.' }],
};

test.each([
  [raftCluster(), /^db-2: Not live\. Container etcd is crash-looping.* -c etcd`\.$/],
  [withFindings(raftCluster(), lostDisk), /OOMKilled.* lost its volume\.$/],
  [withFindings(raftCluster({ message: 'An older operator.' })), / -c etcd`\. An older operator\.$/],
])('check fails for a member that is not live (%#)', async (object, cause) => {
  const { api } = await statusOf('RaftCluster', { 2: withContainers(crashed) });
  const result = (await checkRaftCluster(api, object, [])).find(
    ({ check }) => check === 'RaftCluster demo/db, members',
  );
  expect([result?.verdict, render(result?.message ?? '')]).toEqual(['findings', expect.stringMatching(cause)]);
});

test('status and check name a live member whose streams are unhealthy', async () => {
  const cluster = raftCluster({ live: true, replicaProblem: 'StorageFull' });
  const { api, out } = await statusOf('RaftCluster', {}, cluster);
  const cause = 'Streams refuse writes. Over a storage limit: db-2.';
  expect(out).toContain(cause);
  expect(out).not.toContain('Healthy');
  expect(await checkRaftCluster(api, cluster, [])).toContainEqual(
    expect.objectContaining({ verdict: 'findings', message: expect.stringContaining(cause) }),
  );
});

test('a live member whose streams lag has its repair as the next step', async () => {
  const steps = [{ kind: 'RestartPods', risk: 'Changes', statefulSet: 'db', pods: ['db-2'], lead: 'Restart it with' }];
  const finding = { source: 'Member', cause: 'ReplicaNotCurrent', subjects: ['db-2'], state: [], steps };
  const object = withFindings(raftCluster({ live: true, replicaProblem: 'NotCurrent' }), finding);
  const { out } = await statusOf('RaftCluster', {}, object);
  expect(out).toMatch(/Not current in all[^]*\n {4}kubectl raft restart sts\/db --store=Etcd -n demo --pod=db-2\n/);
});

describe('a guard that blocks', () => {
  const guard = { type: 'DisruptionGuarded', reason: 'EvictionsBlocked' };
  const blocked = withFindings(raftCluster({ live: true }, guard), {
    source: 'DisruptionGuard',
    cause: 'EvictionsBlocked',
    state: [{ text: 'It refuses. ' }],
    steps: [{ kind: 'LiftGuard', risk: 'MayLoseQuorum', lead: 'To lift the guard, run' }],
  });
  const offer = /\n\nTo lift the guard, run:\n {4}kubectl raft guard lift db -n demo\n/;

  async function screenOf(node: object, { forbidden = [] as string[], isWide = false, object = blocked } = {}) {
    const objects = { raftclusters: [object], nodes: [{ metadata: { name: 'node-1' }, spec: node }] };
    const { session, written } = await fakeCluster({ containers, pods, objects, forbidden, nodeName: 'node-1' });
    expect(await status({ ...session, isWide }, { kind: 'RaftCluster', names: ['db'] }, {})).toBe('findings');
    return written.out;
  }

  test.each([{ unschedulable: true }, { taints: [{ key: 'karpenter.sh/disrupted' }] }])(
    'offers to lift it for a node with %j',
    async (node) => {
      const out = await screenOf(node);
      expect(out).toContain('Node node-1 is cordoned, so a drain may be waiting. EvictionsBlocked: It refuses.');
      expect(out).toMatch(offer);
    },
  );

  test('offers to lift it for an outdated pod that it holds', async () => {
    const disruptionGuard = { podDisruptionBudget: 'raftcluster-db', minAvailable: 2, evictionsAllowed: 0 };
    const holding = (heldPods: readonly string[]) => ({
      object: { ...blocked, status: { ...blocked.status, disruptionGuard: { ...disruptionGuard, heldPods } } },
    });
    expect(await screenOf({}, holding(['db-0', 'db-1']))).toMatch(offer);
    expect(await screenOf({}, holding(['db-0']))).not.toContain('lift');
  });

  test('is not said to hold up a drain once it is lifted', async () => {
    const object = raftCluster(
      { live: true },
      { ...guard, status: 'False', reason: 'GuardLifted', message: 'Lifted.' },
    );
    expect(await screenOf({ unschedulable: true }, { object })).toMatch(/^GuardLifted: Lifted\.$/m);
  });

  test('keeps that command for -o wide while nothing is known to wait', async () => {
    expect(await screenOf({})).toMatch(/^EvictionsBlocked: It refuses\.\n(?![^]*lift)[^]*add -o wide\.\n$/m);
    expect(await screenOf({ unschedulable: true }, { forbidden: ['get nodes'] })).not.toContain('lift');
    expect(await screenOf({}, { isWide: true })).toContain('\n    kubectl raft guard lift db -n demo\n');
  });
});

test('a message that a condition and a member share is printed once', async () => {
  const stalled = { type: 'Stalled', reason: 'DataAtRisk', message: 'db-2: It holds the only copy.' };
  const row = { verdict: 'Blocked', reason: 'DataAtRisk', message: 'It holds the only copy.' };
  const { out } = await statusOf('RaftCluster', {}, withFindings(raftCluster(row, stalled)));
  expect(out.match(/only copy/g)).toHaveLength(1);
});
