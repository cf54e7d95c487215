import { raftClusters } from '../../controller/cache/resource.ts';
import type { RaftClusterObject } from '../../controller/cache/resource.ts';
import { KubeError } from '../../kube/kube-error.ts';
import { Forbidden, listAt, textAt } from '../kube/api.ts';
import type { Api } from '../kube/api.ts';

/**
 * The RaftClusters of a namespace. Without permission to list them, only those named like one of the StatefulSets. Throws
 * `Forbidden` if those cannot be read either.
 */
export async function raftClustersNear(
  api: Api,
  namespace: string,
  sets: readonly string[],
): Promise<readonly RaftClusterObject[]> {
  try {
    return await api.list(raftClusters, { namespace });
  } catch (error) {
    if (error instanceof KubeError && error.code === 'unknownKind') return [];
    if (!(error instanceof Forbidden)) throw error;
    const named = await Promise.all(sets.map(async (name) => api.find(raftClusters, { namespace, name })));
    return named.filter((object) => object !== undefined);
  }
}

/** For finding siblings, which works without them too. Empty if they are not installed or may not be listed. */
export async function raftClustersIfAny(
  api: Api,
  namespace: string | undefined,
): Promise<readonly RaftClusterObject[]> {
  return api.list(raftClusters, { namespace }).catch((error: unknown) => {
    if (error instanceof Forbidden || (error instanceof KubeError && error.code === 'unknownKind')) return [];
    throw error;
  });
}

export function managesAny(raftCluster: RaftClusterObject, sets: readonly string[]): boolean {
  return listAt(raftCluster, 'spec', 'members').some((member) => sets.includes(textAt(member, 'statefulSet') ?? ''));
}
