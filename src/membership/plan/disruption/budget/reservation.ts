import { knownSet } from '../../../assess/min-safe-replicas.ts';
import type { Action } from '../../../model/action.ts';
import type { Budget, Reservation } from '../../../model/budget.ts';
import { podName } from '../../../model/observation.ts';
import { quorumOf } from '../../../views/quorum.ts';
import { futureQuorum, joiningPods } from './desired-budget.ts';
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
  if (!needed) return undefined;
  const minAvailable = needed.voters + guarded.guard.spareVoters;
  return {
    from: budget,
    to: { ...budget, minAvailable: Math.max(budget.minAvailable, minAvailable) },
    healthy: Math.min(minAvailable, needed.orAll),
  };
}

interface Needed {
  /** The selected pods that must stay up for quorum to hold before, during and after the step. */
  readonly voters: number;
  /** This many suffice if that is fewer, so that a cluster with no voter to spare can still be scaled. */
  readonly orAll: number;
}

function neededFor(action: Action, { pods }: Budget, guarded: GuardContext): Needed | undefined {
  const { facts, raft } = guarded.context;
  const voters = raft.voters.length;
  if (action.kind === 'PromoteLearner') return { voters: futureQuorum(guarded), orAll: voters };
  if (action.kind === 'RemoveMember' && pods.has(String(action.pod))) {
    const afterwards = quorumOf(voters + joiningPods(guarded).length - 1);
    return { voters: afterwards + 1, orAll: voters };
  }
  const set = action.kind === 'Scale' && knownSet(action, facts);
  if (!set) return undefined;
  if (action.to > action.from)
    return votingSets(guarded).includes(set) ? { voters: futureQuorum(guarded, 1), orAll: voters } : undefined;
  const isSelected = pods.has(podName(set.name, set.start + action.to));
  return isSelected ? { voters: futureQuorum(guarded) + 1, orAll: voters } : undefined;
}
