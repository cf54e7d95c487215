import type { ClusterAssessment } from './assess.ts';
import type { Memory } from '../state/memory.ts';

/** The time within which an election completes. Milliseconds. */
export const electionTime = 5000;
/** After this long, a failed transfer is tried again. Milliseconds. */
export const transferRetryAfter = 300_000;

/** When the operator last requested a leadership transfer from this member, in monotonic milliseconds. */
export function transferRequestedAt(member: string, { leadershipTransfer }: Memory): number {
  return leadershipTransfer?.from === member ? leadershipTransfer.at : -Infinity;
}

/** The other live voters whose pods are not terminating, lowest ordinal first. */
export function successorsOf(member: string, { assessments, context }: ClusterAssessment) {
  const { stayingVoters } = context.raft;
  return assessments
    .flatMap(({ target: { id, podOrdinal } }) =>
      podOrdinal && id !== member && stayingVoters.has(id) ? { id, ...podOrdinal } : [],
    )
    .toSorted((a, b) => a.ordinal - b.ordinal);
}
