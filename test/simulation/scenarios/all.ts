import {
  errorAfterSuccess,
  hangs,
  leftover,
  hangsAfterSuccess,
  notJson,
  resetAfterSuccess,
  truncated,
} from '../../scenarios/failed-requests.ts';
import {
  backInFlightRemoved,
  backInFlightTooEarly,
  backInFlightUndone,
  backButNeverStarts,
  deletedInFlight,
} from '../../scenarios/in-flight.ts';
import { observeAndSuspend } from '../../scenarios/observe-and-suspend.ts';
import { inRangePods, rollingRestart } from '../../scenarios/restarts.ts';
import {
  gracefulLeave,
  leaderGoes,
  quorumLost,
  survivorDown,
  thereAndBack,
  twoSets,
  ungracefulScaleDown,
} from '../../scenarios/scale-downs.ts';
import { decommission, foreignVoter, notClusteredPod, oddId } from '../../scenarios/foreign-members.ts';
import { nonvoterGone, setDeleted, setOrphaned, startRaised, stepByStep } from '../../scenarios/statefulsets.ts';
import { commitsByItself, exLeaderShowsRemoval, neverCommitted } from '../../scenarios/uncommitted.ts';
import { disturbed, frozen, fullDisk } from '../../scenarios/unhealthy-voters.ts';
import { followerLags, notUnderstood, removedRunsOn, wrongClock } from '../../scenarios/views.ts';
import { controllerStopped } from './operator-and-api-server/01-controller-stopped.ts';
import { minVoters } from './scale-downs/01-min-voters.ts';
import { survivorLeaves } from './scale-downs/09-survivor-leaves.ts';
import { hibernation, oneSetAtZero } from './scale-downs/10-hibernation.ts';
import { gradualHibernation } from './scale-downs/10-gradual-hibernation.ts';
import {
  lostNode,
  forceDeletedUnlisted,
  forceDeletedWithoutMetrics,
  stuckTerminating,
  withoutMetrics,
} from './pods-and-sets/11-lost-node.ts';
import { successButNotRemoved } from './removal-responses/15-success-but-not-removed.ts';
import {
  leaderChangesBefore,
  leaderChangesDuring,
  leaderStepsDown,
  leaderStepsDownAfter,
} from './removal-responses/18-leader-changes.ts';
import { leaderKilled, operatorKilled } from './operator-and-api-server/19-operator-killed.ts';
import { pausedBeforeSend, pausedDuringRecord, neitherPaused } from './operator-and-api-server/20-two-operators.ts';
import { pausedForSeconds, lateRecord, lostRecord } from './operator-and-api-server/20-fence.ts';
import { lateDelete } from './removal-responses/20-late-delete.ts';
import { tokenMayOnlyRead, tokenNotEverywhere, tokenRotated } from './views/21-tokens.ts';
import { followsAnother } from './views/22-one-follows-another.ts';
import { tornRead } from './views/22-torn-read.ts';
import {
  bootstrappedAgain,
  laterTerm,
  laterTermWithoutLeaderPod,
  newHistory,
  onlySecondCluster,
  secondCluster,
} from './views/23-second-cluster.ts';
import { foreignNamesake } from './views/25-foreign-namesake.ts';
import { podOfTheLeader } from './pods-and-sets/26-pod-of-the-leader.ts';
import { stoppedForAnUpgrade } from './operator-and-api-server/27-stopped-for-an-upgrade.ts';
import { flapping } from './scale-downs/28-flapping.ts';
import { frozenCache, frozenPods, frozenSets } from './operator-and-api-server/29-frozen-cache.ts';
import {
  backWithinOneReconcile,
  notReadable,
  presentUnseen,
  desiredUnseen,
} from './operator-and-api-server/29-unseen.ts';
import { skippedGeneration } from './operator-and-api-server/29-skipped-generation.ts';
import { apiServerDown, apiServerDownInFlight } from './operator-and-api-server/30-api-server-down.ts';
import { budgetSpent } from './removal-responses/31-budget.ts';
import { budgetOutlives } from './removal-responses/31-budget-outlives.ts';
import { deletedPermanently } from './operator-and-api-server/34-deleted-permanently.ts';
import { heldByFinalizer } from './operator-and-api-server/34-held-by-a-finalizer.ts';
import { noRegistry } from './views/35-no-registry.ts';
import { twoRaftClusters } from './operator-and-api-server/39-two-raftclusters.ts';
import { idsWrongByOne } from './pods-and-sets/40-ids-wrong-by-one.ts';
import { neverConfirmed, oneTemplateWrong } from './pods-and-sets/40-one-template.ts';
import { reconcileRequested, reconcileBurst } from './operator-and-api-server/43-reconcile-requests.ts';
import { clockJumps } from './views/44-clock-jumps.ts';
import * as atRest from './views/45-at-rest.ts';
import { cutOff } from './views/45-cut-off.ts';
import { logBehind } from './views/45-log-behind.ts';
import { forwardedResponses } from './views/46-forwarded.ts';
import { plannedAgainstOthers, planned, plannedTooDeep, plannedUp, plannedWithVoterDown } from './sizes/47-planned.ts';
import {
  plannedAddedAgain,
  plannedBackAgain,
  plannedLastOfTwo,
  plannedThereAndBack,
  memberFirst,
} from './sizes/47-member-first.ts';
import {
  admitted,
  plannedDiesEarly,
  plannedLatePromotion,
  plannedNeverStarts,
  plannedPromotionWaits,
  plannedLearnerAgain,
  plannedClockJumps,
} from './sizes/47-admitted.ts';
import { plannedBesidePipeline, plannedByPausedOperator } from './sizes/47-others.ts';
import { takenBack } from './sizes/47-taken-back.ts';
import {
  keptVolume,
  lostDiskReplaced,
  lostDiskAdmitted,
  keepsRunning,
  lostDisksReplaced,
  lostWithPod,
  movedByHand,
  oldDiskAgain,
  remadeVolume,
  restoredDisk,
  restoredMeanwhile,
  rejoinsEmpty,
} from './etcd/48-lost-disks.ts';
import { dataAtRisk } from './scale-downs/49-data-at-risk.ts';
import type { Scenario } from './scenario.ts';
import { simulated } from './simulated-backend.ts';

/** The scenarios for dead voters and scaling, in the order of the scenario table. */
export const scenarios: readonly Scenario[] = [
  simulated(ungracefulScaleDown),
  controllerStopped,
  minVoters,
  simulated(gracefulLeave),
  simulated(leaderGoes),
  simulated(inRangePods),
  simulated(rollingRestart),
  simulated(quorumLost),
  simulated(thereAndBack),
  simulated(backInFlightUndone),
  simulated(backInFlightRemoved),
  simulated(backInFlightTooEarly),
  simulated(survivorDown),
  survivorLeaves,
  hibernation,
  oneSetAtZero,
  gradualHibernation,
  stuckTerminating,
  lostNode,
  forceDeletedWithoutMetrics,
  withoutMetrics,
  forceDeletedUnlisted,
  simulated(twoSets),
  simulated(startRaised),
  simulated(setDeleted),
  simulated(setOrphaned),
  successButNotRemoved,
  simulated(errorAfterSuccess),
  simulated(hangs),
  simulated(hangsAfterSuccess),
  simulated(resetAfterSuccess),
  simulated(truncated),
  simulated(notJson),
  leaderChangesBefore,
  leaderChangesDuring,
  leaderStepsDown,
  leaderStepsDownAfter,
  ...Object.values(operatorKilled),
  leaderKilled,
  pausedBeforeSend,
  pausedDuringRecord,
  neitherPaused,
  pausedForSeconds,
  lateRecord,
  lostRecord,
  lateDelete,
  tokenRotated,
  tokenNotEverywhere,
  tokenMayOnlyRead,
  simulated(followerLags),
  simulated(exLeaderShowsRemoval),
  simulated(removedRunsOn),
  followsAnother,
  tornRead,
  secondCluster,
  onlySecondCluster,
  newHistory,
  bootstrappedAgain,
  laterTerm,
  laterTermWithoutLeaderPod,
  simulated(notClusteredPod),
  simulated(foreignVoter),
  foreignNamesake,
  simulated(decommission),
  podOfTheLeader,
  simulated(observeAndSuspend),
  stoppedForAnUpgrade,
  flapping,
  frozenCache,
  frozenSets,
  frozenPods,
  skippedGeneration,
  backWithinOneReconcile,
  desiredUnseen,
  presentUnseen,
  notReadable,
  apiServerDown,
  apiServerDownInFlight,
  budgetSpent,
  budgetOutlives,
  simulated(nonvoterGone),
  simulated(leftover),
  simulated(deletedInFlight),
  deletedPermanently,
  heldByFinalizer,
  simulated(notUnderstood),
  simulated(oddId),
  noRegistry,
  simulated(frozen),
  simulated(commitsByItself),
  simulated(neverCommitted),
  twoRaftClusters,
  idsWrongByOne,
  oneTemplateWrong,
  neverConfirmed,
  simulated(stepByStep),
  simulated(backButNeverStarts),
  simulated(disturbed),
  reconcileBurst,
  reconcileRequested,
  simulated(wrongClock),
  clockJumps,
  simulated(fullDisk),
  cutOff,
  logBehind,
  ...Object.values(atRest),
  forwardedResponses,
  planned,
  plannedUp,
  plannedTooDeep,
  plannedAgainstOthers,
  plannedWithVoterDown,
  memberFirst,
  plannedAddedAgain,
  plannedLastOfTwo,
  plannedBackAgain,
  plannedThereAndBack,
  admitted,
  plannedNeverStarts,
  plannedDiesEarly,
  plannedLatePromotion,
  plannedPromotionWaits,
  plannedLearnerAgain,
  plannedClockJumps,
  plannedByPausedOperator,
  plannedBesidePipeline,
  ...Object.values(takenBack),
  lostDiskReplaced,
  lostDisksReplaced,
  keptVolume,
  remadeVolume,
  restoredDisk,
  keepsRunning,
  lostWithPod,
  rejoinsEmpty,
  oldDiskAgain,
  lostDiskAdmitted,
  restoredMeanwhile,
  movedByHand,
  dataAtRisk,
];
