import { group, plural, version } from '../../api/raftcluster.ts';
import type { Identified } from '../../kube/kube-object.ts';
import type { Resource } from '../../kube/resource.ts';

export const raftClusters: Resource = { group, version, plural, namespaced: true };

/** The key of a RaftCluster in queues and logs. */
export function keyOf({ namespace, name }: Pick<Identified, 'namespace' | 'name'>): string {
  return `${namespace}/${name}`;
}
