import { budgetNameOf } from '../../api/disruption-guard.ts';
import { setsOf } from '../cache/caches.ts';
import type { Caches } from '../cache/caches.ts';
import type { CachedCluster } from '../cache/projections.ts';
import { usesBudgets } from './budget.ts';
import type { CachedBudget } from './budget.ts';

/** The RaftClusters that a change affects: one, all in a namespace, or all. */
export interface BudgetScope {
  readonly namespace?: string;
  readonly uid?: string | undefined;
  /** Limits a namespace to the RaftClusters that have one of these pods, or whose budget has this name. */
  readonly budget?: { readonly name: string; readonly pods: readonly string[] };
  /** The budget as it is now. Absent if it was deleted, or the change is not about one budget. */
  readonly current?: CachedBudget | undefined;
  /** Only its status has changed. */
  readonly isRecounted?: boolean;
}

/** A budget in the operator's own form names its pods. Any other may select every pod of its namespace. */
export function scopeOf({ namespace, name, budget: { pods } }: CachedBudget): BudgetScope {
  return pods.size > 0 ? { namespace, budget: { name, pods: [...pods.keys()] } } : { namespace };
}

/** The RaftClusters of `scope` that use budgets. */
export function clustersIn({ namespace, uid, budget }: BudgetScope, caches: Caches): readonly CachedCluster[] {
  const sets = new Set(budget?.pods.map((pod) => caches.pod(namespace ?? '', pod)?.ownerName));
  const isAffected = (cluster: CachedCluster): boolean =>
    !budget || budget.name === budgetNameOf(cluster.name) || setsOf(cluster).some((set) => sets.has(set));
  return [...caches.clusters(namespace)].filter(
    (cluster) => usesBudgets(cluster) && (uid ?? cluster.uid) === cluster.uid && isAffected(cluster),
  );
}
