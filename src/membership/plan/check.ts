import type { Assessment } from '../assess/assessment.ts';
import { refuse } from '../checks/refusal.ts';
import type { Refusal } from '../checks/refusal.ts';
import type { Action } from '../model/action.ts';
import type { ScalingContext } from './scaling-context.ts';

/** The replicas of the StatefulSet once the step that an action belongs to is complete. */
export interface Step {
  readonly to: number;
}

/** A step that acts on one member. */
export interface MemberStep extends Step {
  readonly member: Assessment;
}

/** Returns why an action may not be taken now, or nothing if this check passes. */
export type Check<S extends Step = Step> = (step: S, scaling: ScalingContext) => Refusal | undefined;

/** Named checks in order. The first one that fails determines the `Scaled` condition. */
export type CheckTable<S extends Step = Step> = readonly (readonly [name: string, check: Check<S>])[];

/** An action that has passed its checks. */
export interface Approved {
  readonly action: Action | undefined;
  /** What is being done, for the `Scaled` condition. */
  readonly message: string;
}

export type Outcome = Approved | Refusal;

export function firstFailure<S extends Step>(
  table: CheckTable<S>,
  step: S,
  scaling: ScalingContext,
): Refusal | undefined {
  for (const [, check] of table) {
    const refusal = check(step, scaling);
    if (refusal) return refusal;
  }
  return undefined;
}

/** A refusal that ends without the user. `until` is when time alone may end it, in monotonic milliseconds. */
export function waiting(message: string, until?: number): Refusal {
  return refuse('Waiting', 'ScalingWaits', message, until);
}

/** A refusal that lasts until the user changes something. */
export function blocked(message: string, until?: number): Refusal {
  return refuse('Blocked', 'ScalingBlocked', message, until);
}

/** The refusal of a removal check, as a refusal to scale. A leader that is terminating will soon have a successor. */
export function fromRemoval(refusal: Refusal | undefined): Refusal | undefined {
  if (!refusal) return undefined;
  const { verdict, reason, message, until } = refusal;
  return verdict === 'Blocked' && reason !== 'ViewsDisagree' ? blocked(message, until) : waiting(message, until);
}
