import type { ClusterAssessment } from '../../assess/assess.ts';
import type { Action, UpdateBudget } from '../../model/action.ts';
import { changeOf } from '../../model/budget.ts';
import type { Budget, BudgetChange } from '../../model/budget.ts';
import { knownMembers } from '../../model/identity.ts';
import { desiredPodsOf } from '../../model/observation.ts';
import type { Memory } from '../../state/memory.ts';
import { closedBudget } from './budget/closed-budget.ts';
import { desiredBudgetOf, sharedLabels, tightened, without } from './budget/desired-budget.ts';
import { runningPod, votingSets } from './budget/guard-context.ts';
import type { GuardContext } from './budget/guard-context.ts';
import { isInKnownSet } from './budget/protected-pods.ts';
import { charge } from './budget/reservation.ts';
import { guardState, heldPods, statusOf } from './guard-state.ts';
import type { Enabled, GuardReport } from './guard-state.ts';
import { planRollout } from './rollout/rollout.ts';
import type { RolloutPlan } from './rollout/rollout.ts';

export interface GuardPlan extends GuardReport {
  /** What to report instead once `change` is stored. */
  readonly onceWritten?: GuardReport | undefined;
  /** The scaling step with its reservation, or else an action of the guard. */
  readonly action: Action | undefined;
  /** Why the scaling step has to wait for the budget. */
  readonly stepWaits?: string | undefined;
  /** When time alone may change the outcome, in monotonic milliseconds. */
  readonly until?: number | undefined;
  readonly isRollingOut?: boolean;
  readonly failingSince?: Memory['failingSince'];
  readonly exemptPod?: Memory['exemptPod'];
  readonly rolloutWait?: Memory['rolloutWait'];
  /** The last failed write, while it matters. */
  readonly refusedBudget?: Memory['refusedBudget'];
}

const waitsForBudget = 'The step has to wait for the disruption budget (condition DisruptionGuarded).';

/** Maintains the budget, and charges `step` and rollouts to it. While the guard is inactive, `step` passes as it is. */
export function planGuard(cluster: ClusterAssessment, step: Action | undefined): GuardPlan {
  const { facts, raft } = cluster.context;
  const canTakeOver = (state: Enabled) => contextOf(cluster, state).desiredBudget !== undefined;
  const state = guardState(knownMembers(facts, raft.configuration), cluster.context, canTakeOver);
  if (state.kind === 'enabled') return maintain(contextOf(cluster, state), state, step);
  if (state.kind === 'inactive') return { ...state.report, action: step };
  return { ...state.report, action: undefined, stepWaits: facts.budgets ? waitsForBudget : notRead };
}

const notRead = 'PodDisruptionBudgets have not been read yet.';

function contextOf(cluster: ClusterAssessment, { guard, budgets, isActive }: Enabled): GuardContext {
  const { facts, settings, raft } = cluster.context;
  const labels = sharedLabels(budgets, facts, settings);
  const base = { ...cluster, guard, storedBudget: budgets.own, labels, isActive };
  const desiredBudget = desiredBudgetOf(base);
  const candidates = heldPods(knownMembers(facts, raft.configuration), facts, settings);
  if (desiredBudget === undefined) return { ...base, desiredBudget, held: isActive ? candidates : [] };
  // A StatefulSet that is verified to have only non-voters rolls out by itself.
  const voting = new Set(votingSets(cluster).flatMap(desiredPodsOf));
  const held = candidates.filter((pod) => voting.has(pod) || !isInKnownSet(pod, facts, settings));
  return { ...base, desiredBudget, held };
}

function maintain(observed: GuardContext, { budgets, conflict }: Enabled, step: Action | undefined): GuardPlan {
  const { guard, storedBudget, held, isActive, context } = observed;
  const { memory, now } = context;
  const rollout = guard.rollouts && isActive ? planRollout(observed) : undefined;
  const guarded = exempting(rollout?.exemptPod?.name, observed);
  const writes = planWrites(guarded, rollout?.exemptPod?.name);
  const isPaused = now.monotonic < (memory.refusedBudget?.until ?? -Infinity);
  const refusedBudget = isPaused || writes.change || writes.update ? memory.refusedBudget : undefined;
  const report = (stored: Budget | undefined, failure?: string): GuardReport => ({
    outcome: { kind: 'maintained', guarded, budgets, conflict, stored, safe: writes.safe, failure, rollout },
    status: stored || held.length > 0 ? statusOf(stored, held, context, rollout) : undefined,
  });
  const current = {
    ...report(storedBudget, refusedBudget?.message),
    refusedBudget,
    failingSince: rollout?.rolling.failingSince,
    exemptPod: rollout?.exemptPod?.uid,
    rolloutWait: rollout?.wait,
  };
  if (isPaused || memory.isWritingBudget === true)
    return { ...current, action: undefined, stepWaits: waitsForBudget, until: refusedBudget?.until };
  return {
    ...current,
    ...chooseAction(step, writes, rollout, guarded),
    change: writes.change,
    onceWritten: writes.change && report(writes.safe),
    until: rollout?.until,
    isRollingOut: rollout?.next !== undefined,
  };
}

function exempting(pod: string | undefined, guarded: GuardContext): GuardContext {
  const { desiredBudget } = guarded;
  if (desiredBudget === undefined) return guarded;
  return { ...guarded, desiredBudget: { ...desiredBudget, pods: without(pod, desiredBudget.pods) } };
}

interface Writes {
  /** The budget that protects quorum now, and allows no eviction that the stored one does not. */
  readonly safe: Budget | undefined;
  /** Stores `safe`. It needs no confirmation. */
  readonly change: BudgetChange | undefined;
  /** Stores the desired budget, which may allow more. */
  readonly update?: UpdateBudget;
}

function planWrites(guarded: GuardContext, exempt: string | undefined): Writes {
  const { storedBudget, desiredBudget, isActive, context } = guarded;
  if (desiredBudget === undefined) {
    const safe = isActive ? closedBudget(guarded, exempt) : undefined;
    return { safe, change: changeOf(storedBudget, safe) };
  }
  const safe = storedBudget && tightened(storedBudget, desiredBudget);
  const isQuorumRequired = safe !== undefined && dropsRunningPod(safe, guarded);
  const tightening = changeOf(storedBudget, safe);
  const change = tightening && { ...tightening, ...(isQuorumRequired && { requiredPods: safe.pods }) };
  // What was reserved for a removal must stay reserved until it ends.
  if (context.inFlight || !changeOf(safe, desiredBudget)) return { safe, change };
  // A pod could be evicted freely until it is selected, and the disruption controller may not have seen that either.
  const required = [...desiredBudget.pods].filter(([pod]) => isQuorumRequired || safe?.pods.has(pod) === false);
  const update = {
    kind: 'UpdateBudget',
    from: storedBudget,
    to: desiredBudget,
    requiredPods: new Map(required),
  } as const;
  return { safe, change, update };
}

/** Such a pod may be a live voter that the operator cannot read, and can be evicted as soon as it is not selected. */
function dropsRunningPod({ pods }: Budget, { storedBudget, context }: GuardContext): boolean {
  return storedBudget?.pods.keys().some((pod) => !pods.has(pod) && runningPod(pod, context.facts)) === true;
}

/** The scaling step, else the update of the budget, else the rollout. No pod is stopped under a budget that is too loose. */
function chooseAction(
  step: Action | undefined,
  { change, update }: Writes,
  rollout: RolloutPlan | undefined,
  guarded: GuardContext,
): Pick<GuardPlan, 'action' | 'stepWaits'> {
  const { storedBudget } = guarded;
  const charged = step && !change ? charge(step, guarded) : undefined;
  if (charged) return { action: charged };
  // Loosening would take back the reservation of a step that only waits for the budget's status.
  const awaitsStatus = step !== undefined && storedBudget !== undefined && storedBudget.healthy === undefined;
  if (update && !awaitsStatus) return { action: update, stepWaits: waitsForBudget };
  return { action: change ? undefined : rollout?.action, stepWaits: waitsForBudget };
}
