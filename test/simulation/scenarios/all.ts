import { errorAfterSuccess, hangs, leftover } from '../../scenarios/failed-requests.ts';
import { backInFlightRemoved, backInFlightTooEarly, backInFlightUndone } from '../../scenarios/in-flight.ts';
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
import { controllerAway } from './operator-and-api-server/01-controller-away.ts';
import { minVoters } from './scale-downs/01-min-voters.ts';
import { survivorLeaves } from './scale-downs/09-survivor-leaves.ts';
import { hibernation, oneSetAtZero } from './scale-downs/10-hibernation.ts';
import { fallingAsleep } from './scale-downs/10-falling-asleep.ts';
import {
  lostNode,
  forcedAwayUnlisted,
  forcedAwayUnseen,
  stuckTerminating,
  withoutMetrics,
} from './pods-and-sets/11-lost-node.ts';
import { startRaised } from './scale-downs/13-start-raised.ts';
import { setDeleted, setOrphaned } from './pods-and-sets/14-set-deleted.ts';
import { answeredButStays } from './answers-to-a-removal/15-answered-but-stays.ts';
import { hangsAfterSuccess, notJson, resetAfterSuccess, truncated } from './answers-to-a-removal/17-unknown-outcome.ts';
import {
  leaderChangesBefore,
  leaderChangesDuring,
  leaderStepsDown,
  leaderStepsDownAfter,
} from './answers-to-a-removal/18-leader-changes.ts';
import { leaderKilled, operatorKilled } from './operator-and-api-server/19-operator-killed.ts';
import { asleepBeforeSend, asleepOverFence, bothAwake } from './operator-and-api-server/20-two-operators.ts';
import { asleepForSeconds, lateRecord, lostRecord } from './operator-and-api-server/20-fence.ts';
import { lateDelete } from './answers-to-a-removal/20-late-delete.ts';
import { tokenMayOnlyRead, tokenNotEverywhere, tokenRotated } from './views/21-tokens.ts';
import { exLeaderShowsRemoval, followerLags, removedRunsOn } from './views/22-views-disagree.ts';
import { followsAnother } from './views/22-one-follows-another.ts';
import { readBitByBit } from './views/22-read-bit-by-bit.ts';
import { foundedAnew, laterTerm, newHistory, onlySecondCluster, secondCluster } from './views/23-second-cluster.ts';
import { notClusteredPod } from './views/24-not-clustered.ts';
import { foreignNamesake, foreignVoter } from './views/25-foreign-voter.ts';
import { decommission } from './pods-and-sets/26-decommission.ts';
import { podOfTheLeader } from './pods-and-sets/26-pod-of-the-leader.ts';
import { stoppedForAnUpgrade } from './operator-and-api-server/27-stopped-for-an-upgrade.ts';
import { flapping } from './scale-downs/28-flapping.ts';
import { frozenCache, frozenPods, frozenSets } from './operator-and-api-server/29-frozen-cache.ts';
import { backWithinOnePass, notReadable, presentUnseen, wantedUnseen } from './operator-and-api-server/29-unseen.ts';
import { skippedGeneration } from './operator-and-api-server/29-skipped-generation.ts';
import { apiServerDown, apiServerDownInFlight } from './operator-and-api-server/30-api-server-down.ts';
import { budgetSpent } from './answers-to-a-removal/31-budget.ts';
import { budgetOutlives } from './answers-to-a-removal/31-budget-outlives.ts';
import { nonvoterGone } from './answers-to-a-removal/32-nonvoter-gone.ts';
import { deletedForGood, deletedInFlight } from './operator-and-api-server/34-deleted-in-flight.ts';
import { heldByFinalizer } from './operator-and-api-server/34-held-by-a-finalizer.ts';
import { noRegistry, notUnderstood, oddId } from './views/35-not-understood.ts';
import { frozen } from './pods-and-sets/36-frozen.ts';
import { commitsByItself } from './answers-to-a-removal/37-commits-by-itself.ts';
import { neverCommitted } from './answers-to-a-removal/38-never-committed.ts';
import { twoRaftClusters } from './operator-and-api-server/39-two-raftclusters.ts';
import { idsWrongByOne } from './pods-and-sets/40-ids-wrong-by-one.ts';
import { neverConfirmed, oneTemplateWrong } from './pods-and-sets/40-one-template.ts';
import { stepByStep } from './scale-downs/41-step-by-step.ts';
import { backButNeverStarts } from './pods-and-sets/42-back-but-never-starts.ts';
import { disturbed } from './operator-and-api-server/43-disturbed.ts';
import { asked, askedAgainAndAgain } from './operator-and-api-server/43-asked.ts';
import { clockJumps } from './views/44-clock-jumps.ts';
import { wrongClock } from './views/44-wrong-clock.ts';
import * as atRest from './views/45-at-rest.ts';
import { cutOff } from './views/45-cut-off.ts';
import { fullDisk } from './views/45-full-disk.ts';
import { logBehind } from './views/45-log-behind.ts';
import { answersPassedOn } from './views/46-passed-on.ts';
import { plannedAgainstOthers, planned, plannedTooDeep, plannedUp, plannedWithVoterDown } from './sizes/47-planned.ts';
import {
  plannedAddedAgain,
  plannedBackAgain,
  plannedLastOfTwo,
  plannedThereAndBack,
  voteFirst,
} from './sizes/47-vote-first.ts';
import {
  admitted,
  plannedDiesEarly,
  plannedLateVote,
  plannedNeverStarts,
  plannedVoteWaits,
  plannedPlaceAgain,
  plannedClockJumps,
} from './sizes/47-admitted.ts';
import { plannedBesidePipeline, plannedBySleeper } from './sizes/47-others.ts';
import { takenBack } from './sizes/47-taken-back.ts';
import {
  keptVolume,
  lostDiskReplaced,
  lostDiskAdmitted,
  livesOn,
  lostDisksReplaced,
  lostWithPod,
  movedByHand,
  oldDiskAgain,
  remadeVolume,
  restoredDisk,
  restoredMeanwhile,
  takenInAgain,
} from './etcd/48-lost-disks.ts';
import { dataAtRisk } from './scale-downs/49-data-at-risk.ts';
import type { Scenario } from './scenario.ts';
import { simulated } from './simulated-backend.ts';

/** All rows of the removal rule (§6), in their order. */
export const scenarios: readonly Scenario[] = [
  simulated(ungracefulScaleDown),
  controllerAway,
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
  fallingAsleep,
  stuckTerminating,
  lostNode,
  forcedAwayUnseen,
  withoutMetrics,
  forcedAwayUnlisted,
  simulated(twoSets),
  startRaised,
  setDeleted,
  setOrphaned,
  answeredButStays,
  simulated(errorAfterSuccess),
  simulated(hangs),
  hangsAfterSuccess,
  resetAfterSuccess,
  truncated,
  notJson,
  leaderChangesBefore,
  leaderChangesDuring,
  leaderStepsDown,
  leaderStepsDownAfter,
  ...Object.values(operatorKilled),
  leaderKilled,
  asleepBeforeSend,
  asleepOverFence,
  bothAwake,
  asleepForSeconds,
  lateRecord,
  lostRecord,
  lateDelete,
  tokenRotated,
  tokenNotEverywhere,
  tokenMayOnlyRead,
  followerLags,
  exLeaderShowsRemoval,
  removedRunsOn,
  followsAnother,
  readBitByBit,
  secondCluster,
  onlySecondCluster,
  newHistory,
  foundedAnew,
  laterTerm,
  notClusteredPod,
  foreignVoter,
  foreignNamesake,
  decommission,
  podOfTheLeader,
  simulated(observeAndSuspend),
  stoppedForAnUpgrade,
  flapping,
  frozenCache,
  frozenSets,
  frozenPods,
  skippedGeneration,
  backWithinOnePass,
  wantedUnseen,
  presentUnseen,
  notReadable,
  apiServerDown,
  apiServerDownInFlight,
  budgetSpent,
  budgetOutlives,
  nonvoterGone,
  simulated(leftover),
  deletedInFlight,
  deletedForGood,
  heldByFinalizer,
  notUnderstood,
  oddId,
  noRegistry,
  frozen,
  commitsByItself,
  neverCommitted,
  twoRaftClusters,
  idsWrongByOne,
  oneTemplateWrong,
  neverConfirmed,
  stepByStep,
  backButNeverStarts,
  disturbed,
  askedAgainAndAgain,
  asked,
  wrongClock,
  clockJumps,
  fullDisk,
  cutOff,
  logBehind,
  ...Object.values(atRest),
  answersPassedOn,
  planned,
  plannedUp,
  plannedTooDeep,
  plannedAgainstOthers,
  plannedWithVoterDown,
  voteFirst,
  plannedAddedAgain,
  plannedLastOfTwo,
  plannedBackAgain,
  plannedThereAndBack,
  admitted,
  plannedNeverStarts,
  plannedDiesEarly,
  plannedLateVote,
  plannedVoteWaits,
  plannedPlaceAgain,
  plannedClockJumps,
  plannedBySleeper,
  plannedBesidePipeline,
  ...Object.values(takenBack),
  lostDiskReplaced,
  lostDisksReplaced,
  keptVolume,
  remadeVolume,
  restoredDisk,
  livesOn,
  lostWithPod,
  takenInAgain,
  oldDiskAgain,
  lostDiskAdmitted,
  restoredMeanwhile,
  movedByHand,
  dataAtRisk,
];
