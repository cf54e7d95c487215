import { budgetNameOf } from '../../api/disruption-guard.ts';
import type { ObjectKey } from '../../kube/kube-client.ts';
import type * as k8s from '../../kube/models.ts';
import type { OwnBudget } from '../../membership/model/budget.ts';
import { knownBudgets, projectBudget, usesBudgets } from '../budgets/budget.ts';
import type { CachedCluster } from '../cache/projections.ts';

/** Reads the budget that a RaftCluster owns, without a cache. `find` returns undefined only if the budget does not exist. */
export async function readOwnBudget(
  cluster: CachedCluster,
  find: (key: ObjectKey) => Promise<k8s.PodDisruptionBudget | undefined>,
): Promise<OwnBudget | undefined> {
  if (!usesBudgets(cluster)) return undefined;
  const object = await find({ namespace: cluster.namespace, name: budgetNameOf(cluster.name) });
  return object && knownBudgets(cluster, [], [projectBudget(object)]).own;
}
