import { budgetNameOf } from '../../../api/disruption-guard.ts';
import type { ClusterAssessment } from '../../assess/assess.ts';
import type { Action, UpdateBudget } from '../../model/action.ts';
import { knownMembers } from '../../model/names.ts';
import type { Memory } from '../../state/memory.ts';
import { describeGuard } from './describe.ts';
import { desiredBudget } from './desired-budget.ts';
import { desiredPodsOf, evictionsAllowed, votingSets } from './guard-context.ts';
import type { GuardContext } from './guard-context.ts';
import { guardState, unavailable, unheld } from './guard-state.ts';
import type { GuardReport } from './guard-state.ts';
import { reservationFor } from './reservation.ts';
import { planRollout } from './rollout.ts';
import { changeOf, nextBudgets } from './tighten.ts';

export interface GuardPlan extends GuardReport {
  /** The scaling step with its reservation, or else an action of the guard. */
  readonly action: Action | undefined;
  /** Why the scaling step has to wait for the budget. */
  readonly stepWaits?: string | undefined;
  /** When time alone may change the outcome, in monotonic milliseconds. */
  readonly until?: number | undefined;
  readonly rolloutOutage?: Memory['rolloutOutage'];
}

/** Maintains the budget, and charges `step` and rollouts to it. While the guard is inactive, `step` passes as it is. */
export function planGuard(cluster: ClusterAssessment, step: Action | undefined): GuardPlan {
  const { facts, settings, judgement, memory, now } = cluster.context;
  const state = guardState(knownMembers(facts, judgement.configuration), facts, settings);
  if (state.kind !== 'enabled') {
    if (state.kind === 'inactive') return { ...state.report, action: step };
    return { ...state.report, action: undefined, stepWaits: 'PodDisruptionBudgets have not been read yet.' };
  }
  const { guard, budgets } = state;
  const { own } = budgets;
  const { current, desired } = nextBudgets(own, desiredBudget(cluster, guard), cluster.context);
  const change = changeOf(own, current);
  const guarded = { ...cluster, guard, current, desired, healthy: change ? undefined : own?.healthy };
  const update = planUpdate(guarded);
  const { refusedBudget: refused } = memory;
  if (refused && (change ?? update ?? now.monotonic < refused.until)) {
    const report = { finding: unavailable(refused.message, facts, settings), status: unheld(facts) };
    if (now.monotonic < refused.until) return { ...report, action: step, until: refused.until };
    return { ...report, change, action: step ?? update };
  }
  const rollout = guard.rollouts ? planRollout(guarded) : undefined;
  const charged = step && charge(step, guarded);
  return {
    finding: describeGuard(guarded, budgets, rollout),
    status: statusOf(guarded, rollout?.released),
    change,
    action: charged ?? update ?? rollout?.action,
    stepWaits:
      step && !charged ? 'The step has to wait for the disruption budget (condition DisruptionGuarded).' : undefined,
    until: rollout?.until,
    rolloutOutage: rollout?.outage,
  };
}

/** Not during a removal: what was reserved for it must stay reserved. */
function planUpdate({ current, desired, context }: GuardContext): UpdateBudget | undefined {
  const change = desired && !context.inFlight ? changeOf(current, desired) : undefined;
  return change && { kind: 'UpdateBudget', ...change };
}

/** The step with what it takes from the budget. Undefined if the budget cannot afford it now. */
function charge(step: Action, guarded: GuardContext): Action | undefined {
  const { current, desired, healthy = 0 } = guarded;
  // Without verified voters the budget allows no eviction, so none can compete with the step.
  if (!desired) return step;
  if (current?.pods.size !== desired.pods.size) return undefined;
  const reservation = reservationFor(step, current, guarded);
  if (!reservation) return step;
  return healthy >= reservation.healthy ? { ...step, reservation } : undefined;
}

/** A pod is held from before the budget counts it, so that no eviction is granted on the strength of an unheld pod. */
function statusOf(guarded: GuardContext, released: string | undefined): GuardReport['status'] {
  const { current, desired, guard, context } = guarded;
  const budget = current ?? desired;
  if (!budget) return unheld(context.facts);
  const heldPods = votingSets(guarded)
    .filter(({ strategy }) => strategy === undefined)
    .flatMap(desiredPodsOf)
    .filter((pod) => pod !== released && (desired ?? budget).pods.has(pod));
  return {
    podDisruptionBudget: budgetNameOf(context.facts.cluster.name),
    minAvailable: budget.minAvailable,
    evictionsAllowed: current ? evictionsAllowed(current, context.facts) : 0,
    ...(guard.rollouts && { heldPods }),
  };
}
