import type { Reason } from '../reasons.ts';

/** Causes in the members and their pods, more specific than any reason. */
const memberCauses = [
  'Starting',
  'PodNotRunning',
  'OutOfMemory',
  'InitContainerFails',
  'SidecarFails',
  'PodNotStarted',
  'PodSilent',
  'PodsNotCreated',
  'VolumesLost',
  'MarkedRemoved',
  'LeftOverMember',
  'ReplicaNotCurrent',
  'MessagesMissing',
  'DataNotCompared',
  'TooFewPods',
  'ReplacementUnfinished',
] as const;

/** The same for the disruption guard. */
const guardCauses = ['ControllerAsleep', 'OnlySeed'] as const;

/** Causes that only the plugin can see. */
const reportCauses = [
  'StatusOutdated',
  'PvcDeleting',
  'PvcNotMounted',
  'PodIpsChanged',
  'PodDown',
  'PodUnread',
  'PodStaysOutside',
  'MemberNotLive',
  'MemberElsewhere',
  'QuorumUncertain',
  'VaultSealed',
  'VaultUninitialized',
  'StreamsUnhealthy',
  'StreamsOffline',
  'QueryFailed',
  'EvidenceUnread',
  'ServiceMissing',
  'ServiceMissesPods',
  'ServiceHidesPods',
  'ServiceNotHeadless',
  'PolicyBlocksPeers',
  'PoliciesSelectPods',
  'CertificateDue',
  'PodsOutdated',
  'SharedFailureDomain',
  'ToleranceReduced',
  'DeletionGuardInactive',
  'CauseUnknown',
] as const;

/** Causes that the plugin finds in a store's log. */
const logCauses = [
  'BadSetting',
  'DiskFull',
  'VolumeUnwritable',
  'StartScriptFails',
  'MemberRemoved',
  'VolumeDamaged',
  'VolumeEmpty',
  'OtherCluster',
  'OtherNamespace',
  'DuplicateName',
  'PeerUnreachable',
  'PeerUnresolved',
] as const;

/** Why a finding exists: one of these, or else the reason of its condition, member or pod. */
export type Cause =
  | Reason
  | (typeof logCauses)[number]
  | (typeof memberCauses | typeof guardCauses | typeof reportCauses)[number];
