/** The scenarios that rows of `../stores.ts` can name. */
export { cannotJoin, turnsOnTls } from '../disruption/advice.ts';
export { largerQuota, largerQuotaInOrder, shortCrash, wrongProbe } from '../disruption/bad-templates.ts';
export { bypassWithoutOperator, hangingVoters } from '../disruption/bypass.ts';
export { caByAnnotation, caByCommand, caWithoutOutage } from '../disruption/ca-rotation.ts';
export { newClaimTemplate, newClaimTemplateOnDelete } from '../disruption/claim-templates.ts';
export { refusedThenAllowed } from '../disruption/evictions.ts';
export { drainBesideBadTemplate, lateAnnotation } from '../disruption/letting-go.ts';
export { slowWebhook, strayPod } from '../disruption/holds.ts';
export {
  emptyMajority,
  natsOnDeletedPvcs,
  natsWithoutPvcs,
  soleSurvivor,
  survivorOnDeletedPvc,
} from '../disruption/last-copies.ts';
export { conflictingWrite, lastOfTwo } from '../disruption/own-steps.ts';
export { guardedRollout, leaderEvictedLast, onDelete, separatedFollowers } from '../disruption/rollouts.ts';
export { foreignBudget } from '../disruption/setup-errors.ts';
export {
  dataOnEmptyDir,
  otherDataDirectory,
  releasedToController,
  repairedByRestart,
} from '../disruption/without-quorum.ts';
export {
  backButNeverStarts,
  decommission,
  errorAfterSuccess,
  foreignVoter,
  frozen,
  gracefulLeave,
  hangs,
  hangsAfterSuccess,
  inRangePods,
  leaderGoes,
  observeAndSuspend,
  quorumLost,
  resetAfterSuccess,
  rollingRestart,
  setDeleted,
  setOrphaned,
  survivorDown,
  survivorKeepsCrashing,
  thereAndBack,
  twoSets,
  ungracefulScaleDown,
} from './shared.ts';
export { lostNode } from './11-lost-node.ts';
export { successButNotRemoved } from './15-success-but-not-removed.ts';
export { leaderChangesBefore, leaderChangesDuring } from './18-leader-changes.ts';
export { killedBeforeFence, killedBeforeReport, killedBeforeSend, killedInFlight } from './19-operator-killed.ts';
export { addingThemselves, admitted } from './47-admitted.ts';
export { downThroughKills, upThroughKills } from './47-killed.ts';
export { leaderLast } from './47-leader-last.ts';
export { notPermitted } from './47-not-permitted.ts';
export { planned } from './47-planned.ts';
export {
  failedRestart,
  failedScaleUp,
  overruledAndRestored,
  returnsDuringLastStep,
  stuckSurplus,
} from './47-taken-back.ts';
export { memberFirst } from './47-member-first.ts';
export { lostDiskAdmitted } from './48-admitted.ts';
export { keptVolume } from './48-kept-volume.ts';
export {
  lostDiskReplaced,
  lostDisksReplaced,
  lostThreeTimes,
  lostThroughKills,
  lostWhileScaling,
} from './48-lost-disks.ts';
export {
  deletionsAfterScaleDown,
  deletionsAndEvictions,
  deletionsBesideStrayPod,
  deletionsByKubernetes,
  deletionsRefused,
} from './deletion-guard.ts';
export { alarm } from './etcd-alarm.ts';
export { atRest } from './etcd-at-rest.ts';
export { listFromReplicas, preStopHook, preUpgradeJob, readdingScript } from './etcd-charts.ts';
export { outlivesItsPod, quorumOutside } from './etcd-elsewhere.ts';
export { leftOverMember, lostDisk, lostDiskBySample, lostDiskByStatus, lostDiskFixedPeers } from './etcd-lost-disk.ts';
export { movedBetweenClusters } from './etcd-move.ts';
export { downAndUp, fixedPeerList, newerPvc, plannedDownAndUp, quickstart } from './etcd-old-data.ts';
export { orderedReady } from './etcd-ordered-ready.ts';
export { otherKeys } from './etcd-other-keys.ts';
export { peerTls } from './etcd-peer-tls.ts';
export { natsDirectoryDeleted, natsSetDeleted, scaledToOne } from './default-screen.ts';
export { etcdOnNewIps, natsAllRenamed, natsRenamed } from './changed-identities.ts';
export { recoverEtcd, recoverEtcdAlone, twinCluster } from './etcd-recovery.ts';
export { retiredSet } from './etcd-retired-set.ts';
export { secured } from './etcd-secured.ts';
export { wakesInSteps } from './etcd-wake-up.ts';
export { consumerLeaves, stayingConsumers, stayingConsumersBlock, watcherLeaves } from './nats-consumers.ts';
export { receiverFreezes, removedWhileRunning } from './nats-late-removal.ts';
export { plannedBlockers, plannedUnderWrites, stopsWhileCopying } from './nats-planned.ts';
export { deadServersEvacuated, namelessPeers, onlyEmptyServers } from './nats-scale-down.ts';
export {
  acceptedStreamLoss,
  allReplicasLeave,
  lagAndRestart,
  lagAndRestartBlocks,
  onlyCopyLeaves,
  survivorLags,
} from './nats-streams-at-risk.ts';
export { natsAuthCallout, natsMissingPermission, natsWrongUsers } from './nats-credentials.ts';
export { natsOutsideItsPvc } from './nats-data-directory.ts';
export { natsGuardedRollout, natsNeverCurrent, natsPlannedUnderGuard, natsWithoutCredentials } from './nats-guards.ts';
export { recoverNats, recoverNatsAlone } from './nats-recovery.ts';
export { movedByHand, natsUpgrade, removedByHand } from './nats-versions.ts';
export { fullServers, roomBySingleMoves, roomForData, roomForReservations } from './nats-room.ts';
export { natsSample } from './nats-sample.ts';
export { natsClientTls, natsHandshakeFirst, natsMutualTls, natsWithoutTls } from './nats-tls.ts';
export {
  natsExtendedHub,
  natsWithGateway,
  natsWithJwt,
  natsWithoutClustering,
  natsWithoutJetStream,
} from './nats-unsupported.ts';
export { loginRolledBack, logsIn } from './openbao-login.ts';
export { openBaoNonVoter } from './openbao-non-voter.ts';
export { rqliteRejoins } from './rqlite-rejoin.ts';
export { guardedWhileSealed } from './vault-guard.ts';
export { loginGuide, loginLifetime, loginWithoutQuorum } from './vault-login.ts';
export { oldData, oldDataUnderNewLeader } from './vault-old-data.ts';
export { pollCost } from './vault-poll-cost.ts';
export { recoverVault, recoverVaultAlone, recoverVaultFromTwo } from './vault-recovery.ts';
export { sealedPods, tlsReload } from './vault-settings.ts';
export { weaviateRejoins } from './weaviate-rejoin.ts';
export { acceptedLoss, dataSurvives, guardedShards, plannedWithData } from './weaviate-data.ts';
export { weaviateNonVoters } from './weaviate-non-voters.ts';
