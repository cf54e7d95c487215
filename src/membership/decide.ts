import type { RaftClusterStatus } from '../api/raftcluster.ts';
import { timersWhileSuspended } from './assess/absences.ts';
import { assess } from './assess/assess.ts';
import { buildContext } from './assess/build-context.ts';
import type { DecisionOptions } from './assess/build-context.ts';
import { confirm } from './model/action.ts';
import type { Action, Confirmed } from './model/action.ts';
import type { CachedObservation, FreshObservation, Moment, Observation } from './model/observation.ts';
import { timeLeft } from './model/wait.ts';
import { plan } from './plan/plan.ts';
import { hasTimer, predictRemoval, requeueAt } from './requeue.ts';
import { isAtRest } from './rest.ts';
import type { Context } from './state/context.ts';
import { afterFailover, newMemory } from './state/memory.ts';
import type { Memory } from './state/memory.ts';
import { fenceWindow } from './state/verify-removal.ts';
import { invalidSpecStatus, suspendedStatus } from './status/unpolled.ts';
import { recordsAfter, renderStatus } from './status/status.ts';
import type { BudgetChange } from './model/budget.ts';
import { knownMembers } from './model/identity.ts';
import { closing } from './plan/disruption/budget/closed-budget.ts';
import { suspendedGuard } from './plan/disruption/guard-state.ts';

/** The result of one reconcile: the whole new status, at most one action, and when to reconcile again. */
export interface Decision<A extends Action = Action> {
  readonly status: RaftClusterStatus;
  readonly action: A | undefined;
  /** Tightens or withdraws the PodDisruptionBudget, before the status is written or the action is executed. */
  readonly budgetChange?: BudgetChange | undefined;
  /** `status` describes the stored budget. This one takes its place if `budgetChange` has been stored. */
  readonly statusOnceWritten?: RaftClusterStatus | undefined;
  readonly memory: Memory;
  /** When something may change without an event, in monotonic milliseconds. Infinity means never. */
  readonly requeueAt: number;
  /** Nothing is to be done, and nothing will be until the observation changes. */
  readonly isAtRest?: boolean;
}

/**
 * Assesses the cluster, plans one action and renders the status. Only an uncached observation yields a `Confirmed` action.
 * Pure: it reads no clock and no network, and knows neither Kubernetes nor any store.
 */
export function decide(
  observation: FreshObservation,
  memory: Memory,
  now: Moment,
  options: DecisionOptions,
): Decision<Confirmed>;
export function decide(observation: CachedObservation, memory: Memory, now: Moment, options: DecisionOptions): Decision;
export function decide(observation: Observation, known: Memory, now: Moment, options: DecisionOptions): Decision {
  const { uid, settings, status: published } = observation.cluster;
  const before =
    known.uid === uid ? known : newMemory(uid, now.monotonic, fenceWindow + options.traits.maxRequestLifetime);
  if ('invalid' in settings) return invalidSpec(settings.invalid, { facts: observation, now, memory: before });
  if (settings.suspend && !published.removal)
    return suspended({ facts: observation, settings, now, memory: before, traits: options.traits });
  const context = buildContext(observation, settings, before, now, options);
  if (settings.suspend) return verifyWhileSuspended(context);

  const cluster = assess(context);
  const { action, scaling, guard, waits } = plan(cluster, options.holder);
  const status = renderStatus(context, cluster, { scaling, guard, waits });

  const { assessments, unsettled, next } = cluster;
  const memory = {
    ...context.memory,
    unsettled,
    failingSince: guard.failingSince,
    exemptPod: guard.exemptPod,
    rolloutWait: guard.rolloutWait,
    refusedBudget: guard.refusedBudget,
    awaitsBudget: guard.isRollingOut === true || waits.length > 0 || undefined,
    predictedRemoval: predictRemoval(next, context),
  };
  const planned = [scaling?.until, guard.until, ...waits.map((wait) => now.monotonic + Math.ceil(timeLeft(wait, now)))];
  const after = { ...context, memory };
  const isIdle = !action && !guard.change && guard.isRollingOut !== true;
  return {
    status,
    action: action && observation.freshness === 'fresh' ? confirm(action, observation) : action,
    budgetChange: guard.change,
    statusOnceWritten:
      guard.onceWritten && renderStatus(context, cluster, { scaling, guard: guard.onceWritten, waits }),
    memory,
    requeueAt: requeueAt(after, assessments, planned),
    isAtRest: isIdle && isAtRest(after, status) && !hasTimer(after, assessments, planned),
  };
}

/** Nothing changes before the next event. */
function idle(status: RaftClusterStatus, memory: Memory): Decision<never> {
  const unobserved = {
    awake: undefined,
    predictedRemoval: undefined,
    failingSince: undefined,
    exemptPod: undefined,
    rolloutWait: undefined,
    replicaProblems: undefined,
    copies: undefined,
  };
  return { status, action: undefined, memory: { ...memory, ...unobserved }, requeueAt: Infinity };
}

/** The store cannot be queried, so a budget that exists is closed, and held pods stay held. */
function invalidSpec(cause: string, context: Pick<Context, 'facts' | 'now' | 'memory'>): Decision<never> {
  const { facts, memory } = context;
  // Nothing shows a hibernation meanwhile. The stored silence does, because it is bound to generations.
  const { silenceTimers } = afterFailover(memory);
  return { ...idle(invalidSpecStatus(cause, context), { ...memory, silenceTimers }), budgetChange: closing(facts) };
}

function suspended(context: Pick<Context, 'facts' | 'settings' | 'now' | 'memory' | 'traits'>): Decision<never> {
  const { facts, memory } = context;
  const guard = suspendedGuard(knownMembers(facts, []), context);
  const absenceTimers = timersWhileSuspended(context);
  return { ...idle(suspendedStatus(context, guard), { ...memory, absenceTimers }), budgetChange: guard.change };
}

/** A suspended RaftCluster still verifies the removal that is in flight. */
function verifyWhileSuspended(context: Context): Decision<never> {
  const memory = { ...context.memory, unsettled: undefined };
  const idleDecision = suspended({ ...context, memory });
  const { removal: _, pendingRemovals: _pending, ...status } = idleDecision.status;
  const decision = { ...idleDecision, status: { ...status, ...recordsAfter(context) } };
  return context.inFlight ? { ...decision, requeueAt: requeueAt({ ...context, memory }, []) } : decision;
}
