import type { verdicts } from '../../api/raftcluster.ts';
import type { Reason } from '../../api/reasons.ts';

export type Verdict = (typeof verdicts)[number];

/** A clause that does not hold: why, and when time alone may change that (monotonic milliseconds). */
export interface Refusal {
  readonly verdict: Verdict;
  readonly reason: Reason;
  readonly message: string;
  readonly until?: number | undefined;
}

export function refuse(verdict: Verdict, reason: Reason, message: string, until?: number): Refusal {
  return { verdict, reason, message, until };
}
