import { knownSet } from '../../assess/min-safe-replicas/margin.ts';
import { isSameBudget, unverified, votersIn } from '../../model/budget.ts';
import type { Budget, BudgetChange } from '../../model/budget.ts';
import { knownMembers } from '../../model/names.ts';
import type { Facts } from '../../model/observation.ts';
import { isVoter, runningPod } from './guard-context.ts';
import type { GuardContext } from './guard-context.ts';
import { isScaledAway, podsOfMembers, protectedPods, voterPods } from './protected-pods.ts';
import { isStopped } from './release-checks.ts';

/** `budget` moved towards `desired` as far as that allows no new eviction of a live voter. */
export function tightened(budget: Budget, desired: Budget): Budget {
  const pods = new Map([...desired.pods].filter(([name]) => budget.pods.has(name)));
  return { ...desired, pods, minAvailable: Math.max(budget.minAvailable, desired.minAvailable) };
}

/**
 * Without verified live voters, any voter may be needed, even one that is being recreated: all are selected, and none may be
 * evicted. The exceptions are pods that crash-loop, and the one that a rollout has `released`. Undefined if no pod is left.
 */
export function closed(guarded: GuardContext, released: string | undefined): Budget | undefined {
  const { own, labels, context } = guarded;
  const { facts, settings, judgement, state } = context;
  const members = knownMembers(facts, judgement.configuration);
  const kept = own && own.pods.size > 0 ? [...own.pods.keys()] : (facts.cluster.status.disruptionGuard?.heldPods ?? []);
  // The guard may have become active on a stray cluster. A verified one that is at least as large is protected too.
  const isTrusted = state.committed !== undefined && judgement.voters.length >= Math.max(votersIn(own).length, 2);
  const before = [...kept, ...(isTrusted ? podsOfMembers(members.filter(isVoter), settings) : [])];
  const voters = voterPods(before, members, facts, settings);
  const uidOf = (name: string): string => {
    const stored = votersIn(own).includes(name) ? own?.pods.get(name) : undefined;
    return stored ?? (voters.includes(name) ? unverified.voter : unverified.joining);
  };
  const pods = new Map(
    protectedPods(before, members, facts, settings)
      .filter((name) => name !== released && !isReplaceable(name, guarded))
      .map((name) => [name, uidOf(name)]),
  );
  return pods.size > 0 ? shut({ pods, minAvailable: own?.minAvailable ?? 0, labels }) : undefined;
}

/** It crash-loops, is stopped right now, and keeps its data if a drain evicts it. */
function isReplaceable(name: string, { context }: GuardContext): boolean {
  const pod = runningPod(name, context.facts);
  const set = knownSet({ set: name.slice(0, name.lastIndexOf('-')) }, context.facts);
  return pod?.endsSoon === true && isStopped(pod, context) && set !== undefined && set.claims.length > 0;
}

/**
 * Closes the budget as soon as Kubernetes shows that a selected pod is leaving or was replaced. This does not wait for the
 * store, because a new pod of the same name counts from the moment it is Ready, caught up or not.
 */
export function closingOnChange(facts: Facts): BudgetChange | undefined {
  const { settings } = facts.cluster;
  const change = closing(facts);
  if (!change || 'invalid' in settings) return change;
  const hasChanged = [...change.from.pods].some(
    ([name, uid]) => runningPod(name, facts)?.uid !== uid || isScaledAway(name, facts, settings),
  );
  return hasChanged ? change : undefined;
}

/** Closes the stored budget on the pods that it selects, for when the store cannot be queried at all. */
export function closing({ budgets, cluster: { settings } }: Facts): (BudgetChange & { from: Budget }) | undefined {
  const own = budgets?.kind === 'known' && budgets.own;
  if (!own || own.minAvailable >= own.pods.size || ('suspend' in settings && settings.suspend)) return undefined;
  return { from: own, to: shut(own) };
}

export function changeOf(from: Budget | undefined, to: Budget | undefined): BudgetChange | undefined {
  return isSameBudget(from, to) ? undefined : { from, to };
}

function shut(budget: Budget): Budget {
  return { ...budget, minAvailable: Math.max(budget.minAvailable, budget.pods.size) };
}
