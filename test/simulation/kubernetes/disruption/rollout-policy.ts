import { disruptionGuardKey, liftedValue, rolloutPolicyName as name } from '../../../../src/api/disruption-guard.ts';
import type { CachedView } from '../storage/cached-view.ts';
import type { Objects } from '../storage/objects.ts';
import type { ClusterObject, PodObject } from '../storage/objects-of.ts';
import { isStopped, isTerminating } from '../sets/pod-of-set.ts';

const parts = ['validatingadmissionpolicies', 'validatingadmissionpolicybindings'] as const;

/** A model of the admission policy that stops the StatefulSet controller from deleting held pods (`src/policies`). */
export class RolloutPolicy {
  readonly #objects: Objects;
  readonly #parameters: () => CachedView<'raftclusters'>;

  /** `parameters` is the API server's cache of RaftClusters, which may lag. */
  constructor(objects: Objects, parameters: () => CachedView<'raftclusters'>) {
    this.#objects = objects;
    this.#parameters = parameters;
  }

  get isInstalled(): boolean {
    return parts.every((kind) => this.#objects.get(kind, '', name) !== undefined);
  }

  install(): void {
    for (const kind of parts)
      this.#objects.create(kind, { metadata: { name }, spec: { validationActions: ['Deny'] } }, 'user');
  }

  uninstall(): void {
    for (const kind of parts) this.#objects.delete(kind, { namespace: '', name }, 'user');
  }

  denies(pod: PodObject): boolean {
    return this.#holders(pod).some((cluster) => !releases(cluster, pod));
  }

  /** Whether the pod is held, even if it is released for now. */
  covers(pod: PodObject): boolean {
    return this.#holders(pod).length > 0;
  }

  #holders(pod: PodObject): readonly ClusterObject[] {
    if (!this.isInstalled || pod.status.phase !== 'Running' || isTerminating(pod)) return [];
    return this.#parameters()
      .list(pod.metadata.namespace)
      .filter(
        (cluster) => holdsRollouts(cluster) && cluster.status?.disruptionGuard?.heldPods?.includes(pod.metadata.name),
      );
  }
}

function releases({ status }: ClusterObject, pod: PodObject): boolean {
  const { releasedPods = [] } = status?.disruptionGuard ?? {};
  return releasedPods.some(({ uid, whileStopped }) => uid === pod.metadata.uid && (!whileStopped || isStopped(pod)));
}

export function holdsRollouts(cluster: ClusterObject): boolean {
  return guardsEvictions(cluster) && cluster.spec.disruptionGuard?.rollouts === true;
}

/** Whether the RaftCluster enables the guard, and is neither lifted nor being deleted. */
export function guardsEvictions({ metadata, spec }: ClusterObject): boolean {
  const isLifted = metadata.annotations?.[disruptionGuardKey] === liftedValue;
  return spec.disruptionGuard?.evictions === true && !isLifted && metadata.deletionTimestamp === undefined;
}
