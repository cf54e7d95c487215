import type { Action, Scale } from '../../../model/action.ts';
import type { Budget, Reservation } from '../../../model/budget.ts';
import { podName } from '../../../model/observation.ts';
import { futureQuorum } from './desired-budget.ts';
import { votingSets } from './guard-context.ts';
import type { GuardContext } from './guard-context.ts';

/** The step with what it takes from the budget. Undefined if the budget cannot afford it now. */
export function charge(step: Action, guarded: GuardContext): Action | undefined {
  const { storedBudget, desiredBudget } = guarded;
  // Without verified voters the budget allows no eviction, so none can compete with the step.
  if (!desiredBudget) return step;
  if (storedBudget?.pods.size !== desiredBudget.pods.size) return undefined;
  const reservation = reservationFor(step, storedBudget, guarded);
  if (!reservation) return step;
  return (storedBudget.healthy ?? 0) >= reservation.healthy ? { ...step, reservation } : undefined;
}

/**
 * What a scaling action takes from the budget. Undefined if it takes nothing.
 *
 * The pod that the step stops stays selected, and `minAvailable` is raised instead. Dropping it from the selector would let
 * it be evicted while it still votes, which breaks the quorum of two voters.
 */
function reservationFor(action: Action, budget: Budget, guarded: GuardContext): Reservation | undefined {
  const needed = neededFor(action, budget, guarded);
  if (needed === undefined) return undefined;
  const minAvailable = needed + guarded.guard.spareVoters;
  return {
    from: budget,
    to: { ...budget, minAvailable: Math.max(budget.minAvailable, minAvailable) },
    // All voters suffice, so that a cluster with none to spare can still be scaled.
    healthy: Math.min(minAvailable, guarded.context.raft.voters.length),
  };
}

/** How many selected pods must stay up for quorum to hold before, during and after the step. */
function neededFor(action: Action, budget: Budget, guarded: GuardContext): number | undefined {
  if (action.kind === 'PromoteLearner') return futureQuorum(guarded);
  if (action.kind === 'RemoveMember')
    return budget.pods.has(String(action.pod)) ? futureQuorum(guarded, -1) + 1 : undefined;
  if (action.kind === 'Scale') return neededToScale(action, budget, guarded);
  return undefined;
}

function neededToScale({ set: name, from, to }: Scale, { pods }: Budget, guarded: GuardContext): number | undefined {
  const set = votingSets(guarded).find((each) => each.name === name);
  if (!set) return undefined;
  if (to > from) return futureQuorum(guarded, 1);
  return pods.has(podName(name, set.start + to)) ? futureQuorum(guarded) + 1 : undefined;
}
