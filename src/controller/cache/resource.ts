import { group, plural, version } from '../../api/raftcluster.ts';
import type { RaftClusterSpec, RaftClusterStatus } from '../../api/raftcluster.ts';
import type { Identified } from '../../kube/kube-object.ts';
import type * as k8s from '../../kube/models.ts';
import type { Resource } from '../../kube/resource.ts';

/** A RaftCluster as received, before `decodeRaftCluster` has validated it. */
export type RaftClusterObject = {
  readonly apiVersion?: string | undefined;
  readonly kind?: string | undefined;
  readonly metadata: k8s.StoredMetadata;
  readonly spec?: k8s.Wire<RaftClusterSpec> | undefined;
  readonly status?: k8s.Wire<RaftClusterStatus> | undefined;
};

export const raftClusters: Resource<RaftClusterObject> = { group, version, plural, namespaced: true };

/** The key of a RaftCluster in queues and logs. */
export function keyOf({ namespace, name }: Pick<Identified, 'namespace' | 'name'>): string {
  return `${namespace}/${name}`;
}
