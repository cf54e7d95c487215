import { addLearnerChecks, addNextLearnerChecks } from '../../../src/membership/plan/actions/add-learner.ts';
import type { LearnerStep } from '../../../src/membership/plan/actions/add-learner.ts';
import { promoteLearnerChecks } from '../../../src/membership/plan/actions/promote-learner.ts';
import { removeLearnerChecks } from '../../../src/membership/plan/actions/remove-learner.ts';
import { removeLiveMemberChecks } from '../../../src/membership/plan/actions/remove-live-member.ts';
import { restorableChecks, restorePodChecks } from '../../../src/membership/plan/actions/restore-pod.ts';
import { scaleDownChecks } from '../../../src/membership/plan/actions/scale-down.ts';
import { scaleUpChecks } from '../../../src/membership/plan/actions/scale-up.ts';
import { transferLeadershipChecks } from '../../../src/membership/plan/actions/transfer-leadership.ts';
import type { MemberStep, StepChecks } from '../../../src/membership/plan/step/context.ts';
import { sizeReachedChecks } from '../../../src/membership/plan/scaling.ts';
import { memberFirstChecks } from '../../../src/membership/plan/step-down.ts';
import type { Cluster } from '../cluster.ts';
import type { rows } from './check-rows.ts';
import { scalingTo } from './scaling-clusters.ts';
import { addingMembers, addLearner, starts } from './learner-clusters.ts';

type Name = keyof typeof rows;

export interface TableCase {
  readonly title: string;
  readonly table: StepChecks<MemberStep & LearnerStep>;
  /** Duplicates the table's order, so that deleting or moving a check fails a test. */
  readonly names: readonly Name[];
  /** A cluster that passes every check, and its expected outcome. */
  readonly passing: () => Cluster;
  readonly outcome: RegExp;
  /** The step's change to the StatefulSet's replicas. */
  readonly by: -1 | 0 | 1;
  /** Checks whose deletion does not change the outcome, because another check refuses with the same message. */
  readonly redundant?: readonly Name[];
}

const permission = ['notDeleting', 'automatic', 'notRefused', 'soleOwner'] as const;
const stability = ['nothingInFlight', 'noPendingRemoval', 'setsStable', 'noLostDisk'] as const;
const stepUp = [
  ...permission,
  'leaderVerified',
  'noLateRemoval',
  ...stability,
  'allLive',
  'quorumAfterJoin',
  'templateCanJoin',
] as const;
const limits = [
  'minVotersMet',
  'unprotected',
  'minVotersKept',
  'removable',
  'dataKept',
  'leaderCanStop',
  'hourlyLimit',
] as const;
const stepDown = [...permission, 'leaderVerified', ...stability, ...limits] as const;
const removable = ['identity', 'leaderAccepts', 'backoff'] as const;

function withOverdueLearner(): Cluster {
  const world = addLearner(addingMembers(5, 5), 'arc-4');
  world.reconcile();
  // The deadline of scaling would report every outcome as blocked.
  world.status = { ...world.status, waits: [] };
  return world.after(601_000);
}

const withListedMember = () =>
  scalingTo(6)
    .set('arc', { claims: ['data'] })
    .member('arc-5');

export const tables: readonly TableCase[] = [
  {
    title: 'scale up',
    table: scaleUpChecks,
    names: stepUp,
    passing: () => scalingTo(6),
    outcome: /^Scale ScalingUp/,
    by: 1,
  },
  {
    title: 'member can return',
    table: restorableChecks,
    names: ['listedNow', 'setNotDeleting', 'notDecommissioned', 'notNewLearner', 'volumeRetained'],
    passing: withListedMember,
    outcome: /^Scale ScalingUp: .*Restoring pod arc-5/,
    by: 1,
  },
  {
    title: 'restore a pod',
    table: restorePodChecks,
    names: [...permission, 'nothingInFlight', 'noLateRemoval'],
    passing: withListedMember,
    outcome: /^Scale ScalingUp: .*Restoring pod arc-5/,
    by: 1,
  },
  {
    title: 'scale down',
    table: scaleDownChecks,
    names: [...stepDown, 'notOneOfTwo', 'notJoining', 'laterStepsFit', 'minSafeReplicas', 'minSafePublished'],
    passing: () => scalingTo(4, 5, { removedMembersStayOut: false }),
    outcome: /^Scale ScalingDown/,
    by: -1,
  },
  {
    title: 'member before pod',
    table: memberFirstChecks,
    names: ['exitsWhenRemoved', 'memberLive', 'notReadded', 'knownToStayOut', 'notRejectedTwice', 'leadershipMovable'],
    passing: () => scalingTo(4),
    outcome: /^RemoveMember ScalingDown/,
    by: -1,
  },
  {
    title: 'remove a live member',
    table: removeLiveMemberChecks,
    names: [...stepDown, ...removable, 'quorumWithoutMember'],
    passing: () => scalingTo(4),
    outcome: /^RemoveMember ScalingDown/,
    by: -1,
    redundant: ['leaderVerified', 'leaderCanStop'],
  },
  {
    title: 'transfer leadership',
    table: transferLeadershipChecks,
    names: [...stepDown, ...removable, 'quorumWithoutMember', 'noTransferInFlight'],
    passing: () => scalingTo(4).leader('arc-4'),
    outcome: /^TransferLeadership ScalingDown/,
    by: -1,
    redundant: ['leaderVerified'],
  },
  {
    title: 'add a learner',
    table: addLearnerChecks,
    names: [...permission, ...stability, 'quorumAfterJoin', 'peerUrlKnown'],
    passing: () => addingMembers(5, 5).notMember('arc-4').hangs('arc-4'),
    outcome: /^AddLearner ScalingUp/,
    by: 0,
  },
  {
    title: 'add a learner for the next pod',
    table: addNextLearnerChecks,
    names: [...stepUp, 'peerUrlKnown'],
    passing: () => addingMembers(6, 5),
    outcome: /^AddLearner ScalingUp/,
    by: 1,
  },
  {
    title: 'promote a learner',
    table: promoteLearnerChecks,
    names: ['learnerLive', ...permission, ...stability, 'quorumAfterJoin'],
    passing: () => starts(addLearner(addingMembers(5, 5), 'arc-4'), 'arc-4'),
    outcome: /^PromoteLearner ScalingUp/,
    by: 0,
  },
  {
    title: 'remove a learner',
    table: removeLearnerChecks,
    names: [
      'lastPod',
      'startOverdue',
      'learnerUnprotected',
      ...permission,
      'leaderVerified',
      'nothingInFlight',
      ...removable,
      'hourlyLimit',
    ],
    passing: withOverdueLearner,
    outcome: /^RemoveMember ScalingUp/,
    by: 0,
    redundant: ['leaderVerified'],
  },
  {
    title: 'size reached',
    table: sizeReachedChecks,
    names: ['leaderVerified', 'noPendingRemoval', 'allLive'],
    passing: () => scalingTo(5),
    outcome: /^none SizeReached/,
    by: 0,
  },
];
