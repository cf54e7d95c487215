import type { Cluster } from '../cluster.ts';
import { listing, replicated, stream, unlisted } from '../replicated.ts';
import { sharded } from '../sharded.ts';
import { toOne, scalingTo } from './scaling-clusters.ts';
import { addingMembers, change, addLearner } from './learner-clusters.ts';

/** One way to fail a check. `given` receives a five-pod cluster that passes every check, and the step's target size. */
export type Row = readonly [given: (world: Cluster, to: number) => Cluster, expected: RegExp];

function withMemory(world: Cluster, memory: Partial<Cluster['memory']>): Cluster {
  world.memory = { ...world.memory, ...memory };
  return world;
}

function withStatus(world: Cluster, status: Cluster['status']): Cluster {
  world.status = { ...world.status, ...status };
  return world;
}

function finished(world: Cluster, member: string, result: 'Removed' | 'NotRemoved') {
  const at = new Date(world.wall).toISOString();
  return { member, planned: true, startedAt: at, finishedAt: at, result, answer: '503', evidence: '' };
}

/** Adds dead voters that no StatefulSet owns, until the live ones are a bare quorum. */
function withBareQuorum(world: Cluster): Cluster {
  const { length } = world.configuration.filter(({ suffrage }) => suffrage === 'Voter');
  for (let count = 1; count < length; count++) world.member(`elsewhere${count}`);
  return world;
}

function transferRequested(world: Cluster, ago: number): Cluster {
  return withMemory(world.leader('arc-4'), {
    leadershipTransfer: { from: world.id('arc-4'), at: world.monotonic - ago },
  });
}

function justRemoved(): Cluster {
  const world = scalingTo(1, 2, toOne);
  world.send();
  return world.notMember('arc-1').hangs('arc-1').after(1000);
}

/** By check name. `expected` is matched against `ACTION REASON: MESSAGE`, where ACTION is `none` if there is none. */
export const rows = {
  notDeleting: [(world) => world.facts({ deleting: true }), /^none ScalingBlocked: .*RaftCluster is being deleted/],
  automatic: [(world) => world.spec({ removal: { mode: 'Observe' } }), /^none ScalingBlocked: .*mode is Observe/],
  notRefused: [
    (world, to) => withMemory(world, { refusedStep: { message: 'No permission.', to, until: world.monotonic + 5000 } }),
    /^none ScalingBlocked: .*No permission/,
  ],
  soleOwner: [
    (world) => world.facts({ otherClusters: [{ name: 'aaa', createdAt: '2026-01-01T00:00:00Z', sets: ['arc'] }] }),
    /^none ScalingBlocked: .*RaftCluster aaa/,
  ],
  leaderVerified: [(world) => withStatus(world, { term: '99' }).hangs('arc-1'), /^none ScalingWaits: .*term 99/],
  nothingInFlight: [
    (world) => withMemory(world, { quietUntil: world.monotonic + 1000 }),
    /^none ScalingWaits: .*previous operator process/,
  ],
  noLateRemoval: [
    (world) => {
      const request = { member: 'gone', startedAt: new Date(world.wall).toISOString(), receiverUid: 'replaced' };
      return withStatus(replicated(world), { pendingRemovals: [request] });
    },
    /^none ScalingWaits: .*Do not scale up/,
  ],
  noPendingRemoval: [(world) => world.member('arc-7'), /^none ScalingWaits: .*arc-7 \(\w+\) is still a member/],
  setsStable: [(world) => world.event('arc', { generation: 2 }), /^none ScalingWaits: .*is still being updated/],
  noLostDisk: [
    (world) => world.pod('arc-2', { crashLooping: true }).hangs('arc-2'),
    /^none ScalingWaits: .*may have lost its volume/,
  ],
  allLive: [(world) => world.hangs('arc-1'), /^none ScalingWaits: .*arc-1 is not a live member/],
  quorumAfterJoin: [withBareQuorum, /^none ScalingWaits: .*Adding a voter requires/],
  templateCanJoin: [
    (world) => world.set('arc', { startup: { kind: 'bootstraps' } }),
    /^none ScalingBlocked: .*arc-5 would start a second cluster/,
  ],

  minVotersMet: [(world) => world.spec({ removal: { minVoters: 6 } }), /^none ScalingBlocked: .*has 5 voters/],
  unprotected: [(world) => world.set('arc', { protectedOrdinals: [4] }), /^none ScalingBlocked: .*is protected/],
  minVotersKept: [(world) => world.spec({ removal: { minVoters: 5 } }), /^none ScalingBlocked: .*would leave 4 voters/],
  removable: [
    (world) => listing(replicated(world), [], { hidden: unlisted }),
    /^none ScalingBlocked: .*No pod is stopped/,
  ],
  dataKept: [(world) => sharded(world, ...Array<string>(5).fill('2.0')), /^none ScalingBlocked: .*could destroy/],
  leaderCanStop: [(world) => world.leader('arc-4').hangs('arc-1'), /^none ScalingWaits: .*arc-1 is not a live member/],
  hourlyLimit: [
    (world) => withStatus(world.spec({ removal: { maxPerHour: 1 } }), { removals: [finished(world, 'x', 'Removed')] }),
    /^none ScalingWaits: .*maxPerHour is 1/,
  ],

  notOneOfTwo: [() => scalingTo(1, 2), /^none ScalingBlocked: .*one of two voters/],
  minSafeReplicas: [
    (world) => world.hangs('arc-1', 'arc-2'),
    /^none ScalingWaits: .*Too few voters are live to delete/,
  ],
  minSafePublished: [justRemoved, /^none ScalingWaits: .*reach the scale-down guard/],
  laterStepsFit: [
    (world) =>
      listing(replicated(world).spec({ replicas: 3 }), [
        stream('A', [3], { footprint: { storage: 'file', bytes: 91 } }),
      ]),
    /^none ScalingBlocked: .*not enough room/,
  ],
  notJoining: [() => scalingTo(1, 2).notMember('arc-1').hangs('arc-1'), /^none ScalingWaits: .*has not joined/],

  identity: [
    (world) => change(world, 'arc-4', { address: 'arc-3.arc.db.svc:9200' }),
    /^none ScalingBlocked: .*pod arc-3/,
  ],
  leaderAccepts: [(world) => world.facts({ mayRemove: 'forbidden' }), /^none ScalingBlocked: .*remove members/],
  backoff: [
    (world) => {
      const failure = { count: 1, firstAt: world.monotonic, startedAt: '', backoffUntil: world.monotonic + 20_000 };
      return withMemory(world, { failures: new Map([[world.id('arc-4'), failure]]) });
    },
    /^none ScalingWaits: .* once /,
  ],
  quorumWithoutMember: [
    (world) => world.terminating('arc-1').terminating('arc-2'),
    /^none ScalingWaits: .*Too few voters are live to remove arc-4/,
  ],
  noTransferInFlight: [(world) => transferRequested(world, 0), /^none ScalingWaits: .*transfer .* in progress/],

  exitsWhenRemoved: [
    (world) => {
      world.environment = { ...world.environment, traits: { ...world.environment.traits, exitsWhenRemoved: false } };
      return world;
    },
    /^Scale /,
  ],
  memberLive: [(world) => world.hangs('arc-4'), /^Scale /],
  notReadded: [(world) => world.spec({ scaling: { removedMembersStayOut: false } }), /^Scale /],
  knownToStayOut: [() => scalingTo(1, 2), /^none ScalingBlocked: .*removedMembersStayOut/],
  notRejectedTwice: [
    (world) => {
      const failed = finished(world, world.id('arc-4'), 'NotRemoved');
      return withStatus(world, { removals: [failed, failed] });
    },
    /^Scale /,
  ],
  leadershipMovable: [(world) => transferRequested(world, 6000), /^Scale /],

  listedNow: [
    (world) => {
      world.reconcile();
      return world.hangs('arc-0', 'arc-1', 'arc-2', 'arc-3', 'arc-4');
    },
    /^none ScalingWaits/,
  ],
  setNotDeleting: [(world) => world.event('arc', { deleting: true }), /^none ScalingWaits/],
  notDecommissioned: [(world) => world.spec({ decommission: ['arc-5'] }), /^none ScalingWaits: .*still a member/],
  notNewLearner: [(world) => addLearner(world, 'arc-5'), /^none ScalingWaits: .*still a member/],
  volumeRetained: [(world) => world.set('arc', { deletesClaims: true }), /^none ScalingWaits: .*still a member/],

  peerUrlKnown: [
    (world) => change(world, 'arc-2', { peerUrl: 'http://10.0.0.7:2380' }),
    /^none ScalingBlocked: .*peer URL/,
  ],
  learnerLive: [(world) => world.hangs('arc-4'), /^none ScalingWaits: .*is not running yet/],
  lastPod: [
    () => {
      const world = addLearner(addingMembers(5, 5), 'arc-1');
      world.reconcile();
      return world.after(601_000);
    },
    /^none ScalingBlocked: .*is not running yet/,
  ],
  learnerUnprotected: [
    (world) => world.set('arc', { protectedOrdinals: [4] }),
    /^none ScalingBlocked: .*learner is protected/,
  ],
  startOverdue: [
    (world) => withMemory(world, { unstartedLearners: new Map() }),
    /^none ScalingWaits: .*is not running yet/,
  ],
} as const satisfies Readonly<Record<string, Row>>;
