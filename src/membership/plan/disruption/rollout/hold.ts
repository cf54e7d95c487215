import type { CheckTable } from '../../../model/check.ts';
import type { Explanation } from '../../../model/explanation.ts';
import type { RolloutStep } from '../budget/outdated-pods.ts';
import type { RolloutContext } from './pod-health.ts';

/** Why a pod must not be stopped now. */
export interface Hold<Words = Explanation> {
  readonly kind:
    /** Stopping the pod loses data, or leaves the store a member short. Only a user can change that. */
    | 'lasting'
    /** The budget cannot spare the pod. The description of the budget has the cause. */
    | 'budget'
    /** The pod is failing, but not yet for long. */
    | 'recentFailure'
    /** Anything else that may pass. */
    | 'wait';
  readonly message: Words;
  /** It is a loss of data that a user can accept. */
  readonly isAcceptable?: boolean | undefined;
  /** Another pod that has to recover first. */
  readonly failingPod?: string;
  /** When time alone may change the outcome, in monotonic milliseconds. */
  readonly until?: number;
}

/** Each check has one reason to hold a pod, and returns undefined if that does not apply. */
export type PodChecks<Words = Explanation> = CheckTable<RolloutStep, RolloutContext, Hold<Words>>;

export function wait(message: Explanation): Hold {
  return { kind: 'wait', message };
}
