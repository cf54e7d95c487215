import { unverified, votersIn } from '../../../model/budget.ts';
import type { Budget, BudgetChange } from '../../../model/budget.ts';
import { knownMembers } from '../../../model/identity.ts';
import type { Facts } from '../../../model/observation.ts';
import { isVoter, runningPod } from './guard-context.ts';
import type { GuardContext } from './guard-context.ts';
import { isScaledAway, podsOfMembers, protectedPods, voterPods } from './protected-pods.ts';

/**
 * Without verified live voters, any voter may be needed, even one that is being recreated: all are selected, and none may be
 * evicted. A rollout can make one pod `exempt`, but only beside a verified quorum. Undefined if no pod is left.
 */
export function closedBudget(guarded: GuardContext, exempt: string | undefined): Budget | undefined {
  const { storedBudget: own, labels, context } = guarded;
  const { facts, settings, raft, state } = context;
  const members = knownMembers(facts, raft.configuration);
  const kept = own && own.pods.size > 0 ? [...own.pods.keys()] : (facts.cluster.status.disruptionGuard?.heldPods ?? []);
  // The guard may have become active on a stray cluster. A verified one that is at least as large is protected too.
  const isTrusted = state.committed !== undefined && raft.voters.length >= Math.max(votersIn(own).length, 2);
  const before = [...kept, ...(isTrusted ? podsOfMembers(members.filter(isVoter), settings) : [])];
  const voters = voterPods(before, members, facts, settings);
  const uidOf = (name: string): string => {
    const stored = votersIn(own).includes(name) ? own?.pods.get(name) : undefined;
    return stored ?? (voters.includes(name) ? unverified.voter : unverified.joining);
  };
  const pods = new Map(
    protectedPods(before, members, facts, settings)
      .filter((name) => name !== exempt)
      .map((name) => [name, uidOf(name)]),
  );
  return pods.size > 0 ? shut({ pods, minAvailable: own?.minAvailable ?? 0, labels }) : undefined;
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
  const isSuspended = 'suspend' in settings && settings.suspend;
  if (!own || own.minAvailable >= own.pods.size || isSuspended) return undefined;
  return { from: own, to: shut(own) };
}

function shut(budget: Budget): Budget {
  return { ...budget, minAvailable: Math.max(budget.minAvailable, budget.pods.size) };
}
