import type { ClusterAssessment } from './assess.ts';
import type { Memory } from '../state/memory.ts';

/** An election is over by then. Milliseconds. */
export const electionTime = 5000;
/** After this long, a failed transfer is tried again. Milliseconds. */
export const transferRetryAfter = 300_000;

/** When this member was last asked to transfer leadership, in monotonic milliseconds. */
export function transferRequestedAt(member: string, { handOver }: Memory): number {
  return handOver?.from === member ? handOver.at : -Infinity;
}

/** The other live voters whose pods are not terminating, lowest ordinal first. */
export function successorsOf(member: string, { assessments, context }: ClusterAssessment) {
  const { lasting } = context.judgement;
  return assessments
    .flatMap(({ target: { id, place } }) => (place && id !== member && lasting.has(id) ? { id, ...place } : []))
    .toSorted((a, b) => a.ordinal - b.ordinal);
}
