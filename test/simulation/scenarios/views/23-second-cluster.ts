import { cluster } from '../../world/world.ts';
import { scenario } from '../scenario.ts';
import type { Stage } from '../stage.ts';

const options = {
  sets: [{ name: 'arc', replicas: 5, parallel: true, keepsData: false }],
  spec: { admin: { removeTimeout: '15s' } },
};
/** Matches both leaders, in either order. */
const bothLeaders =
  /^(?=.*arc-0 \(term \d+, 1 voter\))(?=.*arc-2 \(term \d+, 4 voters\)).*Find out which cluster has your data/;
const real = ['arc-1', 'arc-2', 'arc-3'];

export const secondCluster = scenario(
  '23a',
  'ordinal 0 returns with an empty disk and leads a second cluster',
  { ...options, store: 'Arc' },
  async (stage) => {
    await stage.healthy({ leader: 'arc-2' });
    await withoutFirst(stage, 'arc-0');
    stage.store.ungraceful();
    stage.scale(4);
    await stage.verdict('arc-4', 'Waiting', 'Settling');
    stage.pods.release('arc-0');
    await stage.condition('QuorumHealthy', { status: 'False', reason: 'SplitBrain', message: bothLeaders });
    await stage.condition('Ready', { status: 'False', reason: 'SplitBrain' });
    await stage.polls(6);
    await stage.verdict('arc-4', 'Blocked', 'SplitBrain', bothLeaders);
    stage.expectDeletes([]);

    stage.pods.stayDown('arc-0');
    await settledWithoutPod(stage, real);
    stage.expectDeletes([{ member: 'arc-4', node: 'arc-2', status: 200 }]);
    stage.expectRemovals('arc-4 Removed');
    stage.expectEvents('SplitBrain');
  },
);

export const onlySecondCluster = scenario(
  '23b',
  'only the second cluster responds while a removal is in flight',
  { ...options, store: 'Arc' },
  async (stage) => {
    await removalHangs(stage);
    stage.store.faults({ view: 'hang' }, 'arc-1', 'arc-3');
    stage.store.faults({ view: 'hang', delete: 'hang' }, 'arc-2');
    stage.pods.release('arc-0');
    // arc-0 leads a single-node cluster that never had the member, which says nothing about the removal.
    await stage.verdict('arc-4', 'Removing', 'RemovalUnconfirmed', /cannot be verified yet/);
    await stage.until('the second cluster', () => stage.store.node('arc-0').raft.isLeader);
    await stage.polls(6);
    stage.expect(stage.status.removal?.member === 'arc-4', 'the removal is no longer in flight');
    stage.expectRemovals();

    stage.store.faults({}, ...real);
    await stage.condition('QuorumHealthy', { status: 'False', reason: 'SplitBrain', message: bothLeaders });
    stage.pods.stayDown('arc-0');
    await settledWithoutPod(stage, real);
    stage.expectDeletes([
      { member: 'arc-4', node: 'arc-2', fault: 'hang' },
      { member: 'arc-4', node: 'arc-2', status: 200 },
    ]);
    stage.expectRemovals('arc-4 NotRemoved', 'arc-4 Removed');
  },
);

export const laterTerm = scenario(
  '23e',
  'only a second cluster with a higher term responds while a removal is in flight',
  { ...options, store: 'Arc' },
  async (stage) => {
    await removalHangs(stage);
    for (const pod of real) stage.pods.freeze(pod);
    await laterTermProvesNothing(stage);
  },
);

export const laterTermWithoutLeaderPod = scenario(
  '23f',
  "only a second cluster with a higher term responds during a removal, and the former leader's pod is replaced",
  { ...options, store: 'Arc' },
  async (stage) => {
    await removalHangs(stage);
    for (const pod of real) stage.pods.freeze(pod);
    stage.pods.hold('arc-2');
    stage.pods.deleteByForce('arc-2');
    await laterTermProvesNothing(stage);
    await stage.condition('QuorumHealthy', { status: 'Unknown', reason: 'ViewsDisagree', message: /arc-1, arc-3/ });

    // Once the user gives up the former voters, only the commit index shows the second cluster.
    stage.users.decommission(cluster, [...real, 'arc-4']);
    await stage.shows('arc-0 as the leader', ({ leader }) => leader === 'arc-0');
    await stage.polls(6);
    stage.expect(stage.status.removal?.member === 'arc-4', 'the removal is no longer in flight');
    stage.expectRemovals();
  },
);

export const newHistory = scenario(
  '23c',
  'two empty pods form a second cluster, the only pod with the data is partitioned, and two replicas are desired',
  { sets: [{ name: 'arc', replicas: 3, parallel: true, keepsData: false }], store: 'Arc' },
  async (stage) => {
    await stage.healthy();
    for (const next of ['arc-1', 'arc-0', 'arc-2']) await stage.store.leadBy(next);
    await withoutFirst(stage, 'arc-0', 'arc-1');
    await stage.shows('the term in which arc-2 leads alone', ({ voters }) => voters === 1);
    stage.store.isolate('arc-2');
    stage.store.faults({ view: 'hang' }, 'arc-2');
    stage.pods.release('arc-0');
    stage.pods.release('arc-1');
    stage.users.wantSize(cluster, 2);
    await stage.condition('QuorumHealthy', {
      status: 'Unknown',
      reason: 'ViewsDisagree',
      message: /arc-0 is the leader in term \d+, but the cluster already reached term \d+.*arc-2 is not/,
    });
    await stage.polls(6);
    stage.expect(
      stage.pods.find('arc-2')?.metadata.deletionTimestamp === undefined,
      'the only pod with the data is being deleted',
    );

    for (const pod of ['arc-0', 'arc-1']) stage.pods.stayDown(pod);
    stage.store.faults({}, 'arc-2');
    stage.store.reconnect('arc-2');
    await settledWithoutPod(stage, ['arc-2']);
    stage.expectDeletes([]);
  },
);

export const bootstrappedAgain = scenario(
  '23d',
  'all three disks are lost, the first pod leads a new cluster, and start scripts add no members',
  { replicas: 1, store: 'Etcd', etcd: { joins: 'announced' }, spec: { scaling: { addMembers: true } } },
  async (stage) => {
    await stage.healthy();
    stage.users.wantSize(cluster, 3);
    await stage.condition('Scaled', { reason: 'SizeReached' }, 600_000);
    for (const pod of ['arc-0', 'arc-1', 'arc-2']) stage.pods.startEmpty(pod);
    await stage.condition('QuorumHealthy', {
      status: 'Unknown',
      reason: 'ViewsDisagree',
      message: /arc-0.* is the leader in term 2, but another pod was already the leader in that term.*arc-1 is not/,
    });
    await stage.settled({ voters: ['arc-0', 'arc-1~2', 'arc-2~2'] });
    stage.expectDeletes([]);
  },
);

/** The leader has received a removal request and does not respond. arc-0 has yet to return with an empty disk. */
async function removalHangs(stage: Stage): Promise<void> {
  await stage.healthy({ leader: 'arc-2' });
  await withoutFirst(stage, 'arc-0');
  stage.store.faults({ delete: 'hang', count: 1 }, 'arc-2');
  stage.store.ungraceful();
  stage.scale(4);
  await stage.deletion('arc-4');
}

/** arc-0 returns empty, and restarts until it leads a later term than the recorded one. The removal stays in flight. */
async function laterTermProvesNothing(stage: Stage): Promise<void> {
  stage.pods.release('arc-0');
  const leads = (after: number) => {
    const raft = stage.world.store.node('arc-0')?.raft;
    return raft?.isLeader === true && raft.disk.term > after;
  };
  await stage.until('the second cluster', () => leads(0));
  while (!leads(Number(stage.status.term))) {
    const { term } = stage.store.node('arc-0').raft.disk;
    stage.pods.crash('arc-0');
    await stage.until('its next term', () => leads(term));
  }
  await stage.polls(6);
  stage.expect(stage.status.removal?.member === 'arc-4', 'the removal is no longer in flight');
  stage.expectRemovals();
  stage.expectDeletes(['arc-4']);
}

/** The given pods leave gracefully one by one and lose their disks. Their replacements are held back. */
async function withoutFirst(stage: Stage, ...first: readonly string[]): Promise<void> {
  for (const pod of first) {
    const left = stage.world.store.committed.length - 1;
    stage.pods.hold(pod);
    stage.pods.delete(pod);
    await stage.until(`${pod} to leave the cluster`, () => stage.world.store.committed.length === left);
    const { uid } = stage.pods.find(pod)?.metadata ?? {};
    await stage.until(`the next pod ${pod}`, () => (stage.pods.find(pod)?.metadata.uid ?? uid) !== uid);
  }
}

/** The pods of the second cluster stay down. They are desired, so the cluster is not Ready. */
async function settledWithoutPod(stage: Stage, voters: readonly string[]): Promise<void> {
  await stage.shows(
    `${voters.join()} as the only members, all live`,
    ({ members = [], removal }) => !removal && members.map(({ id, live }) => live && id).join() === voters.join(),
  );
  await stage.condition('Ready', { status: 'False', reason: 'MemberMissing' });
}
