import { budgetNameOf } from '../../api/disruption-guard.ts';
import type { BudgetFacts, KnownBudgets } from '../../membership/model/budget.ts';
import { matchesSelector, unpackLabels } from '../observe/pod-labels.ts';
import type { CachedCluster, CachedPod } from '../observe/projections.ts';
import type { CachedBudget } from './budget-object.ts';

/** Where observations get their PodDisruptionBudgets from. */
export interface BudgetSource {
  /** Undefined while they have not been read. */
  factsOf(cluster: CachedCluster, pods: readonly CachedPod[]): BudgetFacts | undefined;
  /** Takes a version that is newer than the watch has delivered. */
  put(budget: CachedBudget): void;
}

/** Whether the RaftCluster asks for a budget, or may still have one. */
export function usesBudgets({ spec, status }: CachedCluster): boolean {
  const isAsked = !('invalid' in spec) && spec.disruptionGuard?.evictions === true;
  return isAsked || (!('invalid' in status) && status.disruptionGuard !== undefined);
}

/** Sorts the budgets of a namespace into the RaftCluster's own and those that are in its way. */
export function knownBudgets(
  cluster: CachedCluster,
  pods: readonly CachedPod[],
  budgets: readonly CachedBudget[],
): KnownBudgets {
  const ownName = budgetNameOf(cluster.name);
  const own = budgets.find(({ name, ownerUid }) => name === ownName && ownerUid === cluster.uid);
  const labelled = pods.map(({ name, labels }) => ({ name, labels: unpackLabels(name, labels) }));
  const others = budgets
    .filter((budget) => budget !== own)
    .map(({ name, selector, expectedPods, desiredHealthy }) => {
      const selected = labelled.filter(({ labels }) => matchesSelector(selector, labels));
      return { name, pods: selected.map((pod) => pod.name), expectedPods, desiredHealthy };
    })
    .filter((other) => other.name === ownName || other.pods.length > 0)
    .toSorted((a, b) => (a.name < b.name ? -1 : 1));
  const podLabels = labelled.map(({ labels }) => [...labels].map((label) => label.join('=')));
  const problem = own?.evictsUnready === true ? evictsUnready(ownName) : undefined;
  return { kind: 'known', own: own?.budget, others, podLabels, problem };
}

/** The operator does not write the field back, because a cluster-wide policy may set it on every write. */
function evictsUnready(name: string): string {
  return (
    `PodDisruptionBudget ${name} has unhealthyPodEvictionPolicy AlwaysAllow, so a voter that is not Ready can be ` +
    'evicted even if quorum needs it. Set IfHealthyBudget, and exempt the budget from any policy that changes it.'
  );
}
