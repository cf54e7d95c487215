import type { CheckTable } from '../../../model/check.ts';
import type { RolloutStep } from '../budget/outdated-pods.ts';
import type { RolloutContext } from './pod-health.ts';

/** Why a pod must not be stopped now. */
export interface Hold {
  readonly kind:
    /** Stopping the pod loses data, or leaves the store a member short. Only a user can change that. */
    | 'lasting'
    /** The budget cannot spare the pod. The description of the budget has the cause. */
    | 'budget'
    /** The pod is failing, but not yet for long. */
    | 'recentFailure'
    /** Anything else that may pass. */
    | 'wait';
  readonly message: string;
  /** Another pod that has to recover first. */
  readonly failingPod?: string;
  /** When time alone may change the outcome, in monotonic milliseconds. */
  readonly until?: number;
}

/** Each check has one reason to hold a pod, and returns undefined if that does not apply. */
export type PodChecks = CheckTable<RolloutStep, RolloutContext, Hold>;

export function wait(message: string): Hold {
  return { kind: 'wait', message };
}
