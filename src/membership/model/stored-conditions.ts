import type { Condition, ConditionType } from '../../api/conditions.ts';
import { parseTime } from '../../ports/wall-time.ts';
import type { Facts, Moment } from './observation.ts';

// Decisions rest on facts, not on conditions. These functions are the exceptions: each reads a fact about the past that
// has no other record after an operator restart.

type Stored = Pick<Facts, 'cluster'>;

/**
 * When the operator first found no verified leader, in wall milliseconds. Infinity if the status still shows one. Unlike
 * QuorumHealthy, MembersInSync keeps one status throughout an outage.
 */
export function outageStart(facts: Stored): number | undefined {
  const sync = stored('MembersInSync', facts);
  return sync && (sync.status === 'Unknown' ? parseTime(sync.lastTransitionTime) : Infinity);
}

/** Since when the quorum of this reconcile has lasted, in wall milliseconds. -Infinity if the status has no history. */
export function quorumSince(facts: Stored, now: Moment): number {
  const health = stored('QuorumHealthy', facts);
  if (!health) return -Infinity;
  return (health.status === 'True' ? parseTime(health.lastTransitionTime) : undefined) ?? now.wall;
}

/** Whether the last reconcile reported that no pod is Ready. */
export function wasUnserved(facts: Stored): boolean {
  return stored('Ready', facts)?.reason === 'NoPodReady';
}

/** The quorum problem that the last reconcile found. A status from an older operator has no `dataCheck` to record it. */
export function lastQuorumReason(facts: Stored): string | undefined {
  return stored('QuorumHealthy', facts)?.reason;
}

/** Whether the last reconcile found scaling complete. */
export function wasScaled(facts: Stored): boolean {
  return stored('Scaled', facts)?.status === 'True';
}

/** Whether an earlier reconcile has already handled `spec.suspend`. */
export function wasSuspended(facts: Stored): boolean {
  return stored('Suspended', facts) !== undefined;
}

/** Since when the store has been verified to be down, in wall milliseconds. */
export function downSince(facts: Stored): number | undefined {
  const health = stored('QuorumHealthy', facts);
  return health?.status === 'False' ? parseTime(health.lastTransitionTime) : undefined;
}

/** Whether the last reconcile reported this stall. */
export function wasStalledBy(reason: Condition['reason'], facts: Stored): boolean {
  return stored('Stalled', facts)?.reason === reason;
}

function stored(type: ConditionType, { cluster }: Stored): Condition | undefined {
  return cluster.status.conditions?.find((condition) => condition.type === type);
}
