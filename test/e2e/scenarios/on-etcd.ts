import type { EtcdVersion } from '../../testbed/build/etcd.ts';
import { disruptionsOnEtcd } from '../disruption/all.ts';
import { refusedThenAllowed } from '../disruption/evictions.ts';
import { playsAll, playsEveryStore } from '../harness/plays-all.ts';
import type { Scenario } from '../harness/scenario.ts';
import { ungracefulScaleDown } from './01-ungraceful-scale-down.ts';
import { gracefulLeave } from './02-graceful-leave.ts';
import { leaderGoes } from './03-leader-goes.ts';
import { inRangePods } from './04-in-range-pods.ts';
import { rollingRestart } from './05-rolling-restart.ts';
import { quorumLost } from './06-quorum-lost.ts';
import { thereAndBack } from './07-there-and-back.ts';
import { survivorDown } from './09-survivor-down.ts';
import { lostNode } from './11-lost-node.ts';
import { twoSets } from './12-two-sets.ts';
import { setDeleted, setOrphaned } from './14-set-deleted.ts';
import { errorAfterSuccess } from './16-error-after-success.ts';
import { hangs, hangsAfterSuccess, resetAfterSuccess } from './17-unknown-outcome.ts';
import { leaderChangesBefore, leaderChangesDuring } from './18-leader-changes.ts';
import { killedBeforeFence, killedBeforeReport, killedBeforeSend, killedInFlight } from './19-operator-killed.ts';
import { foreignVoter } from './25-foreign-voter.ts';
import { decommission } from './26-decommission.ts';
import { observeAndSuspend } from './27-observe-and-suspend.ts';
import { frozen } from './36-frozen.ts';
import { backButNeverStarts } from './42-back-but-never-starts.ts';
import { addingThemselves, admitted } from './47-admitted.ts';
import { downThroughKills, upThroughKills } from './47-killed.ts';
import { leaderLast } from './47-leader-last.ts';
import { notPermitted } from './47-not-permitted.ts';
import { planned } from './47-planned.ts';
import { failedRestart, failedScaleUp, overruledAndRestored, returnsDuringLastStep } from './47-taken-back.ts';
import { voteFirst } from './47-vote-first.ts';
import { lostDiskAdmitted } from './48-admitted.ts';
import { keptVolume } from './48-kept-volume.ts';
import {
  lostDiskReplaced,
  lostDisksReplaced,
  lostThreeTimes,
  lostThroughKills,
  lostWhileScaling,
} from './48-lost-disks.ts';
import { alarm } from './etcd-alarm.ts';
import { otherKeys } from './etcd-other-keys.ts';
import { peerTls } from './etcd-peer-tls.ts';
import { recoverEtcd, twinCluster } from './etcd-recovery.ts';
import { secured } from './etcd-secured.ts';
import { listFromReplicas, preStopHook, preUpgradeJob, readdingScript } from './etcd-charts.ts';
import { fixByHand } from './etcd-fix-by-hand.ts';
import { leftOverMember, lostDisk, lostDiskBySample, lostDiskByStatus, lostDiskFixedPeers } from './etcd-lost-disk.ts';
import { downAndUp, fixedPeerList, newerPvc, plannedDownAndUp, quickstart } from './etcd-old-data.ts';

const first = [leaderGoes, quorumLost, downAndUp];
const siblings = [ungracefulScaleDown, gracefulLeave, inRangePods, rollingRestart, thereAndBack, refusedThenAllowed];

const own = [twinCluster, fixedPeerList, lostDisk, lostDiskReplaced, secured, voteFirst, ...disruptionsOnEtcd];
const ownSiblings = [alarm, otherKeys, admitted, addingThemselves, leaderLast, notPermitted, lostDiskAdmitted];

/** Every version has a start of its own for a pod without data. */
const ofDisks = [lostDisksReplaced, lostThreeTimes, plannedDownAndUp];

/** These take a few minutes: `make e2e-etcd`. */
const more = [
  fixByHand,
  recoverEtcd,
  listFromReplicas,
  readdingScript,
  preStopHook,
  preUpgradeJob,
  newerPvc,
  quickstart,
  lostDiskByStatus,
  lostDiskBySample,
  lostDiskFixedPeers,
  leftOverMember,
  overruledAndRestored,
  failedRestart,
  returnsDuringLastStep,
  failedScaleUp,
  keptVolume,
  lostWhileScaling,
  lostThroughKills,
  downThroughKills,
  upThroughKills,
  peerTls,
  survivorDown,
  lostNode,
  twoSets,
  setDeleted,
  setOrphaned,
  errorAfterSuccess,
  hangs,
  hangsAfterSuccess,
  resetAfterSuccess,
  leaderChangesBefore,
  leaderChangesDuring,
  killedBeforeFence,
  killedBeforeSend,
  killedInFlight,
  killedBeforeReport,
  foreignVoter,
  decommission,
  observeAndSuspend,
  frozen,
  backButNeverStarts,
  planned,
];

/** Arc's stories with real etcd servers, and what only etcd does; the older versions play the core. */
export function onEtcd(version: EtcdVersion): readonly Scenario[] {
  const scenarios = [
    ...first,
    ...(playsAll ? siblings : []),
    ...(version === '3.7' ? own : []),
    ...(version === '3.7' && playsAll ? ownSiblings : []),
    ...(playsEveryStore ? ofDisks : []),
    ...(version === '3.7' && playsEveryStore ? more : []),
  ];
  return scenarios.map((scenario) => ({
    ...scenario,
    title: `etcd ${version}, ${scenario.title}`,
    etcd: version,
    isSeenElsewhere: true,
  }));
}
