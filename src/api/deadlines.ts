import type { Reason } from './reasons.ts';

const minute = 60_000;

/** The work that `status.waits` times. `after` is how long it may make no progress, in milliseconds. */
export const waitKinds = {
  Start: { after: 30 * minute, from: 'the first desired pod', result: '`QuorumLost`' },
  PodCreation: { after: 2 * minute, from: 'the StatefulSet could create the pod', result: '`MemberMissing`' },
  Join: { after: 30 * minute, from: 'the creation of the pod, or of one before it', result: '`MemberMissing`' },
  PodDeletion: { after: 10 * minute, from: 'the scale-down, or the end of the grace period', result: '`Stalled`' },
  Removal: { after: 15 * minute, from: 'the end of the removal delay or of the hourly limit', result: '`Stalled`' },
  Request: { after: 10 * minute, from: 'the removal request', result: '`Stalled`' },
  Evacuation: { after: 10 * minute, from: 'the last stream that moved', result: '`Stalled`' },
  Scaling: { after: 10 * minute, from: 'the last step, or the progress of what it waits for', result: '`Stalled`' },
  Rollout: { after: 10 * minute, from: 'the last replaced pod, or the end of its grace period', result: '`Stalled`' },
  Replacement: {
    after: 10 * minute,
    from: 'the last hold or release of a pod, or the end of its grace period',
    result: '`Stalled`',
  },
} as const;

export type WaitKind = keyof typeof waitKinds;

/** The states that Prometheus times, with the `for` of their alerts in milliseconds. */
export const alertDeadlines = {
  RaftClusterQuorumLost: minute,
  RaftClusterSplitBrain: minute,
  RaftClusterMayHaveLostDisk: 3 * minute,
  RaftClusterStalled: 5 * minute,
  RaftClusterStateUnknown: 10 * minute,
  RaftClusterNoPodReady: 10 * minute,
  RaftClusterMemberMissing: 10 * minute,
  RaftClusterRemovalUnconfirmed: 10 * minute,
  RaftClusterDisruptionBlocked: 10 * minute,
  RaftClusterGuardInactive: 15 * minute,
  RaftClusterVoterNotLive: 30 * minute,
  RaftClusterSuspended: 24 * 60 * minute,
} as const;

type Deadline = WaitKind | keyof typeof alertDeadlines;

/** An event, or a state in which the operator waits for nothing. */
const noWait = [] as const;

/** What bounds each reason. A deadline belongs to the work, so a change from one reason to another does not restart it. */
export const deadlines: Readonly<Record<Reason, readonly Deadline[]>> = {
  SetNotObserved: ['PodDeletion', 'Removal'],
  PodPresent: ['PodDeletion', 'Replacement'],
  PodTerminating: ['PodDeletion', 'Replacement'],
  Settling: ['Removal'],
  Queued: ['Removal'],
  BudgetSpent: ['Removal'],
  DeadVoterPending: ['Removal'],
  RemovingVoter: ['Removal', 'Request'],
  RemovalUnconfirmed: ['Removal', 'Request', 'RaftClusterRemovalUnconfirmed'],
  DataAtRisk: ['Removal', 'Evacuation'],
  QuorumGuard: ['Removal'],
  TargetIsLeader: ['Removal'],
  TargetReplaced: ['Removal'],
  ScalingUp: ['Start', 'PodCreation', 'Join', 'Scaling', 'RaftClusterStateUnknown'],
  ScalingDown: ['Scaling', 'Evacuation'],
  ScalingWaits: ['Scaling'],
  RolloutWaiting: ['Rollout', 'RaftClusterDisruptionBlocked'],
  EvictionsBlocked: ['RaftClusterDisruptionBlocked'],
  RolloutsUnprotected: ['RaftClusterGuardInactive'],
  BudgetPending: ['RaftClusterGuardInactive'],
  BudgetConflict: ['RaftClusterGuardInactive'],
  BudgetUnavailable: ['RaftClusterGuardInactive'],
  GuardLifted: ['RaftClusterGuardInactive'],
  NoLeader: ['RaftClusterQuorumLost'],
  QuorumLost: ['RaftClusterQuorumLost'],
  SplitBrain: ['RaftClusterSplitBrain'],
  ViewsDisagree: ['Removal', 'RaftClusterStateUnknown'],
  AdminUnreachable: ['Removal', 'RaftClusterStateUnknown'],
  AdminUnauthorized: ['RaftClusterStateUnknown'],
  NotClustered: ['RaftClusterStateUnknown'],
  StoreAnswerInvalid: ['RaftClusterStateUnknown'],
  LeaderUnmanaged: ['RaftClusterStateUnknown'],
  TargetMissing: ['RaftClusterStateUnknown'],
  NoPodReady: ['RaftClusterNoPodReady'],
  MemberMissing: ['Replacement', 'RaftClusterMemberMissing'],
  MayHaveLostDisk: ['RaftClusterMayHaveLostDisk'],
  VoterNotLive: ['RaftClusterVoterNotLive'],
  Suspended: ['RaftClusterSuspended'],
  InvalidSpec: ['RaftClusterStalled'],
  TargetConflict: ['RaftClusterStalled'],
  AdminForbidden: ['RaftClusterStalled'],
  StoreUnsupported: ['RaftClusterStalled'],
  IdentityMismatch: ['RaftClusterStalled'],
  StoreAlarm: ['RaftClusterStalled'],
  ScalingBlocked: ['RaftClusterStalled'],
  ScalingOverruled: ['RaftClusterStalled'],
  DisksUnseen: ['RaftClusterStalled'],

  // The member stays until a user decides. RemovalBlocked says so at once, and RaftClusterDeadVoterNotRemoved later.
  ObserveOnly: noWait,
  Protected: noWait,
  MinVoters: noWait,
  StillAlive: noWait,
  IdentityAmbiguous: noWait,
  DecommissionSpent: noWait,

  InRange: noWait,
  Unmanaged: noWait,
  Hibernating: noWait,
  Healthy: noWait,
  InSync: noWait,
  NoMargin: noWait,
  ScaleDownPossible: noWait,
  NotBlocked: noWait,
  SizeReached: noWait,
  SizeOwnedElsewhere: noWait,
  EvictionsAllowed: noWait,
  Removed: noWait,
  NotRemoved: noWait,
  CleaningUp: noWait,
  Absent: noWait,
  DataMayExpire: noWait,
  ScaleDownOneWay: noWait,
  CRDOutdated: noWait,
  TokenExpiring: noWait,
  CertificateExpiring: noWait,
  CertificateExpired: noWait,
};
