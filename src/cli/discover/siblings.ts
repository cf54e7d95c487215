/** Finds the StatefulSets that form one Raft cluster, such as one for each zone. */
import type { RaftClusterObject } from '../../controller/cache/resource.ts';
import type { Hints } from './hints.ts';
import { managesAny } from './raft-clusters.ts';

interface Workload {
  readonly set: { readonly namespace: string; readonly name: string };
  readonly type: string;
  readonly hints: Pick<Hints, 'cluster' | 'peerHosts'>;
}

/** `start` with the `candidates` that belong to it, directly or through another sibling. */
export function withSiblings<T extends Workload>(
  start: readonly T[],
  candidates: readonly T[],
  raftClusters: readonly RaftClusterObject[],
): readonly T[] {
  const found = new Set(start);
  // A set's iterator also visits what is added.
  for (const known of found)
    for (const other of candidates) if (areSiblings(known, other, raftClusters)) found.add(other);
  return [...start, ...candidates.filter((each) => found.has(each) && !start.includes(each))];
}

function areSiblings(a: Workload, b: Workload, raftClusters: readonly RaftClusterObject[]): boolean {
  if (a.set.namespace !== b.set.namespace || a.type !== b.type) return false;
  const listsBoth = (raftCluster: RaftClusterObject) =>
    raftCluster.metadata.namespace === a.set.namespace &&
    [a, b].every(({ set }) => managesAny(raftCluster, [set.name]));
  const hasSameSeeds = a.hints.cluster !== undefined && a.hints.cluster === b.hints.cluster;
  return hasSameSeeds || hasPeerIn(a, b) || hasPeerIn(b, a) || raftClusters.some(listsBoth);
}

/** A peer's host starts with the name of its pod, or of a Service that is named like its StatefulSet. */
function hasPeerIn({ hints: { peerHosts = [] } }: Workload, { set }: Workload): boolean {
  return peerHosts.some((host) => {
    const [first = ''] = host.split('.');
    const namespace = /\.([-a-z0-9]+)\.svc\b/.exec(host)?.[1] ?? set.namespace;
    return namespace === set.namespace && [first, first.replace(/-\d+$/, '')].includes(set.name);
  });
}
