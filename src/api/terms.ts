/** The names in a status that are neither reasons nor causes. The compiler requires an entry for each. */
import type { ConditionType } from './conditions.ts';
import type { Definition } from './definition.ts';
import type { ReplicaProblem } from './replica-problems.ts';
import type { SelfReport, verdicts } from './status-members.ts';
import type { risks } from './step-fields.ts';

/** `status.conditions[].type` */
export const conditionTerms = {
  Ready: {
    meaning: 'The summary of the other conditions. Its reason is that of the most important problem.',
    remedy: 'If it is not True, look up its reason.',
  },
  QuorumHealthy: {
    meaning: 'Whether the store has a verified leader and a quorum of live voters.',
    remedy: 'If it is not True, look up its reason.',
  },
  MembersInSync: {
    meaning: 'Whether the members of the store match the desired pods.',
    remedy: 'If it is not True, look up its reason.',
  },
  ScaleDownSafe: {
    meaning: 'Whether the store can lose a pod to a scale-down and keep quorum.',
    remedy: 'If it is not True, do not scale the StatefulSet down.',
  },
  RemovalBlocked: {
    meaning: 'Whether a safety check or a setting keeps a dead member from being removed.',
    remedy: 'If it is True, follow docs/runbooks/dead-voter-stays.md.',
  },
  Scaled: { meaning: 'Whether the store has reached spec.replicas.', remedy: 'If it stays False, look up its reason.' },
  SizeContested: {
    meaning: 'Another tool also sets the replicas of the StatefulSet.',
    remedy: 'Look up its reason, and see docs/guides/gitops.md.',
  },
  DisruptionGuarded: {
    meaning: 'Whether the disruption guard is active.',
    remedy: 'If it is not True, follow docs/runbooks/guard-inactive.md.',
  },
  Reconciling: { meaning: 'The operator has work in progress.', remedy: '' },
  Stalled: { meaning: 'The operator cannot continue without you.', remedy: 'Follow docs/runbooks/stalled.md.' },
  Suspended: { meaning: 'spec.suspend is true.', remedy: 'Follow docs/runbooks/suspended.md.' },
} as const satisfies Record<ConditionType, Definition>;

/** `status.members[].verdict` */
export const verdictTerms = {
  Keep: { meaning: 'The member stays.', remedy: '' },
  Waiting: { meaning: 'The member will be removed unless something changes.', remedy: '' },
  Blocked: {
    meaning: 'A safety check prevents the removal of the member, or its state is unknown.',
    remedy: 'Look up the reason of the member.',
  },
  Removing: { meaning: 'The removal of the member is next, or in flight.', remedy: '' },
  Unmanaged: {
    meaning: 'The member does not belong to a StatefulSet in spec.members.',
    remedy: 'Look up the reason of the member.',
  },
} as const satisfies Record<(typeof verdicts)[number], Definition>;

/** `selfReport` of a member or an absentee */
export const selfReportTerms = {
  Sealed: { meaning: 'The pod responds that it is sealed.', remedy: 'Unseal it.' },
  Removed: {
    meaning: 'The pod responds that its member was removed.',
    remedy: 'Follow the steps that kubectl raft status prints for the pod.',
  },
  Leaderless: {
    meaning: 'The pod responds that it has no leader.',
    remedy: 'Check the QuorumHealthy condition, and that the pod can reach its peers.',
  },
  NotClustered: {
    meaning: 'The pod responds that it is not part of a Raft cluster.',
    remedy: 'Check its cluster settings.',
  },
} as const satisfies Record<SelfReport, Definition>;

/** `status.members[].replicaProblem`. `MessagesMissing` is a cause. */
export const replicaProblemTerms = {
  NotCurrent: {
    meaning: 'A NATS server is not current in all its streams.',
    remedy: 'Its /healthz and its log give the cause (docs/runbooks/replicas-behind.md).',
  },
  StorageFull: {
    meaning: 'A NATS server is over a storage limit, so its streams refuse writes.',
    remedy: 'Raise the limit, or free some space (docs/runbooks/writes-refused.md).',
  },
  StreamOffline: {
    meaning: 'A NATS server is too old for the settings of a stream, which stays offline.',
    remedy: 'Return to the newer version (docs/runbooks/writes-refused.md).',
  },
} as const satisfies Record<ReplicaProblem, Definition>;

/** `risk` of a step */
export const riskTerms = {
  Reads: { meaning: 'The step changes nothing.', remedy: '' },
  Changes: {
    meaning: 'The step changes something, and is not expected to cost quorum or data.',
    remedy: 'Check its condition first, if it has one.',
  },
  MayLoseQuorum: {
    meaning: 'The step can make the store unavailable.',
    remedy: 'Read its condition and its warning before you run it.',
  },
  MayLoseData: {
    meaning: 'The step can destroy data.',
    remedy: 'Read its warning, and take a backup before you run it.',
  },
} as const satisfies Record<(typeof risks)[number], Definition>;
