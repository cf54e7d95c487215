import { knownSet } from '../../assess/min-safe-replicas/margin.ts';
import { isSameBudget } from '../../model/budget.ts';
import type { Budget, BudgetChange } from '../../model/budget.ts';
import { inRange } from '../../model/observation.ts';
import type { Facts, PodFacts } from '../../model/observation.ts';
import type { Settings } from '../../model/settings.ts';
import type { Context } from '../../state/context.ts';
import { ordinalIn } from '../../views/answers.ts';
import { isDown, runningPod } from './guard-context.ts';

interface NextBudgets {
  readonly current: Budget | undefined;
  readonly desired: Budget | undefined;
}

/**
 * `own` once it is tightened, and the budget to write after that. A pod that leaves the selector can be evicted at once, and may
 * be a live voter that missed one read. So it leaves only when the live voters that are already selected are a quorum. Until
 * then the budget is closed, and the other live voters are added first.
 */
export function nextBudgets(
  own: Budget | undefined,
  verified: Budget | undefined,
  { facts, settings, judgement }: Pick<Context, 'facts' | 'settings' | 'judgement'>,
): NextBudgets {
  if (!own) return { current: undefined, desired: verified };
  const narrowed = verified && tightened(own, verified);
  if (narrowed && narrowed.pods.size >= judgement.quorum) return { current: narrowed, desired: verified };
  const current = closed(own, facts, settings);
  return { current, desired: current && verified ? widened(current, verified) : verified };
}

/** Selects the pods of both, and allows no eviction. */
function widened(budget: Budget, verified: Budget): Budget {
  const pods = new Map([...budget.pods, ...verified.pods]);
  return { pods, minAvailable: Math.max(budget.minAvailable, verified.minAvailable, pods.size) };
}

/** `budget` moved towards `desired` as far as that allows no new eviction of a live voter. */
function tightened(budget: Budget, desired: Budget): Budget {
  const pods = new Map([...desired.pods].filter(([name]) => budget.pods.has(name)));
  return { pods, minAvailable: Math.max(budget.minAvailable, desired.minAvailable) };
}

/**
 * Without verified live voters, any selected pod may be needed, even one that is being recreated: all stay selected, and none
 * may be evicted. Only a pod that is scaled away or crash-looping is let go.
 */
function closed({ pods: selected, minAvailable }: Budget, facts: Facts, settings: Settings): Budget | undefined {
  const isBroken = (pod: PodFacts | undefined) => pod?.endsSoon === true && isDown(pod, facts);
  const pods = new Map(
    [...selected].filter(([name]) => !isScaledAway(name, facts, settings) && !isBroken(runningPod(name, facts))),
  );
  return orNone({ pods, minAvailable: Math.max(minAvailable, pods.size) });
}

/**
 * Closes the budget as soon as Kubernetes shows that a selected pod is leaving or was replaced. This does not wait for the
 * store, because a new pod of the same name counts from the moment it is Ready, caught up or not.
 */
export function closingOnChange(facts: Facts): BudgetChange | undefined {
  const { budgets, cluster } = facts;
  const { settings } = cluster;
  const own = budgets?.kind === 'known' && budgets.own;
  if (!own || 'invalid' in settings || settings.suspend) return undefined;
  const hasChanged = [...own.pods].some(
    ([name, uid]) => runningPod(name, facts)?.uid !== uid || isScaledAway(name, facts, settings),
  );
  if (!hasChanged) return undefined;
  return changeOf(own, { ...own, minAvailable: Math.max(own.minAvailable, own.pods.size) });
}

export function changeOf(from: Budget | undefined, to: Budget | undefined): BudgetChange | undefined {
  return isSameBudget(from, to) ? undefined : { from, to };
}

/** The pods of a StatefulSet that was deleted with `--cascade=orphan` keep running, and stay protected. */
function isScaledAway(pod: string, facts: Facts, { targets }: Settings): boolean {
  return targets.some((target) => {
    const set = knownSet(target, facts);
    const ordinal = ordinalIn(target.set, pod);
    return set !== undefined && ordinal !== undefined && !inRange(set, ordinal);
  });
}

/** A selector needs at least one pod. */
function orNone(budget: Budget): Budget | undefined {
  return budget.pods.size > 0 ? budget : undefined;
}
