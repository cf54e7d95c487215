import type { Explanation } from './explanation.ts';
import type { verdicts } from '../../api/raftcluster.ts';
import type { Reason } from '../../api/reasons.ts';

/** Returns why `subject` may not be acted on now, or undefined if the check passes. */
export type Check<Subject, Context, Failure = Refusal> = (subject: Subject, context: Context) => Failure | undefined;

/** Named checks, in the order in which they run. Removals, scaling steps and rollouts each have such tables. */
export type CheckTable<Subject, Context, Failure = Refusal> = readonly (readonly [
  name: string,
  check: Check<Subject, Context, Failure>,
])[];

/** Runs the checks in order and returns the first failure. */
export function firstFailure<Subject, Context, Failure>(
  table: CheckTable<Subject, Context, Failure>,
  subject: Subject,
  context: Context,
): Failure | undefined {
  // An array pattern would allocate an iterator for each check of each member in every poll.
  for (const { 1: check } of table) {
    const failure = check(subject, context);
    if (failure) return failure;
  }
  return undefined;
}

export type Verdict = (typeof verdicts)[number];

/** Why a check failed. `until` is when time alone may change that, in monotonic milliseconds. */
export interface Refusal {
  readonly verdict: Verdict;
  readonly reason: Reason;
  readonly message: Explanation;
  readonly until?: number | undefined;
}

export function refuse(verdict: Verdict, reason: Reason, message: Explanation, until?: number): Refusal {
  return { verdict, reason, message, until };
}
