import { type ClusterView, isReady, type Pod } from './cluster-view.ts';
import type { StatefulSet } from './stateful-set.ts';

/** One StatefulSet's pods, compared with its manifest. */
export interface Workload {
  readonly isUpdated: boolean;
  /** Every pod that the stored StatefulSet desires exists and is Ready. */
  readonly isReady: boolean;
  /** The highest outdated pod, if all others are Ready. */
  readonly next: Pod | undefined;
  /** The pods that are not Ready on a template that was fixed or reverted before its rollout had finished. */
  readonly stuck: readonly Pod[];
}

export function workloadOf({ metadata: { name, namespace = '' }, spec }: StatefulSet, view: ClusterView): Workload {
  const stored = view.sets(namespace).find(({ metadata }) => metadata.name === name);
  const pods = view
    .pods(namespace)
    .filter(({ metadata }) => metadata.name.startsWith(`${name}-`) && metadata.deletionTimestamp === undefined);
  const revision = stored?.status?.updateRevision;
  const isObserved = revision !== undefined && stored?.status?.observedGeneration === stored?.metadata.generation;
  const outdated = pods.filter((pod) => revisionOf(pod) !== revision);
  const abandoned = outdated.filter((pod) => revisionOf(pod) !== stored?.status?.currentRevision);
  const isComplete = pods.length === stored?.spec.replicas;
  const highest = outdated.at(-1);
  return {
    isUpdated: isObserved && pods.length === spec.replicas && outdated.length === 0,
    isReady: isComplete && pods.every(isReady),
    next: isObserved && isComplete && pods.every((pod) => pod === highest || isReady(pod)) ? highest : undefined,
    stuck: isObserved ? abandoned.filter((pod) => !isReady(pod)) : [],
  };
}

function revisionOf({ metadata }: Pod): string | undefined {
  return metadata.labels?.['controller-revision-hash'];
}
