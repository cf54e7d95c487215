import type { Reason } from './reasons.ts';

/** Every reason of the Stalled condition, with the work that it stops. The Stalled runbook is generated from it. */
export const stalledReasons = {
  InvalidSpec: 'All actions',
  TargetConflict: 'All actions',
  AdminForbidden: 'Removals',
  StoreUnsupported: 'Removals',
  IdentityMismatch: 'Removals from that StatefulSet',
  PodPresent: 'That removal or replacement',
  PodTerminating: 'That removal or replacement',
  MemberMissing: 'That replacement',
  DeadVoterPending: 'That removal',
  DataAtRisk: 'That removal',
  RemovalUnconfirmed: 'That removal, between retries',
  StoreAlarm: 'Nothing in the operator. The store rejects client requests',
  ScalingBlocked: 'Planned scaling',
  ScalingOverruled: 'Planned scaling',
  RolloutWaiting: 'That rolling update',
  DisksUnseen: 'Lost-disk replacement',
} as const satisfies Partial<Record<Reason, string>>;

export type StalledReason = keyof typeof stalledReasons;
