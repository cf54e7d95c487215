import { dataPolicyOf } from '../data/policies.ts';
import type { Refusal } from '../model/check.ts';
import type { RemovalContext } from '../state/context.ts';
import type { Target } from '../state/target.ts';
import { backoff, hourlyLimit, nothingInFlight } from './pace-checks.ts';

/** Passes if the removal cannot destroy data, or a user accepted the loss for this departure of the member. */
export function dataSafe(target: Target, context: RemovalContext): Refusal | undefined {
  const pace = () => backoff(target, context) ?? hourlyLimit(target, context) ?? nothingInFlight(target, context);
  return dataPolicyOf(context).refuseRemoval(target, context, pace);
}
