import type { PodObject, SetObject, SetStatus } from '../storage/objects-of.ts';
import { hasEveryPvc, identityOf, isHealthy, isReady, isTerminating, revisionLabel, revisionOf } from './pod-of-set.ts';

/** Kubernetes 1.37, in which `maxUnavailable` is in use and an update by `OnDelete` ends, or 1.31 to 1.36. */
export type Release = '1.36' | '1.37';

/** The result of one sync of the StatefulSet controller. */
export interface Plan {
  readonly create: readonly { readonly ordinal: number; readonly revision: string }[];
  readonly remove: readonly PodObject[];
  /** A pod that lacks a PVC. The controller tries to add it, and the sync ends with the API server's refusal. */
  readonly failsOn?: PodObject;
  readonly status: SetStatus;
}

/** A desired ordinal, with its pod if it has one. */
interface Replica {
  readonly ordinal: number;
  readonly pod: PodObject | undefined;
}

/**
 * One sync of kube-controller-manager (`updateStatefulSet` in stateful_set_control.go). It creates desired pods from
 * the lowest ordinal up. Once all are healthy, it deletes condemned pods one at a time from the highest down, and then
 * does the rolling update, highest first. With Parallel, only the rolling update waits for other pods.
 */
export function planOf(set: SetObject, pods: readonly PodObject[], release: Release): Plan {
  const status = statusOf(set, pods, release);
  const { desired, condemned } = ranged(set, pods);
  if (set.metadata.deletionTimestamp !== undefined) return { create: [], remove: [], status };
  return { ...steps(set, desired, condemned, status, release), status };
}

function steps(
  set: SetObject,
  desired: readonly Replica[],
  condemned: readonly PodObject[],
  status: SetStatus,
  release: Release,
): Omit<Plan, 'status'> {
  const isOrdered = set.spec.podManagementPolicy === 'OrderedReady';
  const { isLast, ...plan } = replicaSteps(set, desired, status);
  if (isLast) return plan;
  const { create } = plan;
  const remove = [...plan.remove];
  if (isOrdered) {
    const [last] = condemned;
    if (last !== undefined) {
      // All desired pods are healthy here, so the first unhealthy pod is the lowest unhealthy condemned one.
      const firstUnhealthy = condemned.findLast((pod) => !isHealthy(pod));
      const waits = isTerminating(last) || (!isReady(last) && last !== firstUnhealthy);
      return { create, remove: waits ? [] : [last] };
    }
  } else {
    remove.push(...condemned.filter((pod) => !isTerminating(pod)));
  }
  return { create, remove: [...remove, ...outdated(set, desired, status, release)] };
}

/** What the desired pods need (`processReplica`). `isLast`: the sync goes no further. */
function replicaSteps(
  set: SetObject,
  desired: readonly Replica[],
  status: SetStatus,
): Omit<Plan, 'status'> & { readonly isLast: boolean } {
  const isOrdered = set.spec.podManagementPolicy === 'OrderedReady';
  const create: Plan['create'][number][] = [];
  const remove: PodObject[] = [];
  // With Parallel, pods are processed in batches of 1, 2, 4 and so on, and a batch with an error is the last.
  const batches = Map.groupBy(desired, (_, index) => (isOrdered ? index : Math.floor(Math.log2(index + 1))));
  for (const batch of batches.values()) {
    for (const { ordinal, pod } of batch) {
      if (pod === undefined) create.push({ ordinal, revision: revisionAt(set, ordinal, status) });
      else if (hasEnded(pod) && !isTerminating(pod)) remove.push(pod);
    }
    if (isOrdered && batch.some(({ pod }) => !pod || !isHealthy(pod))) return { create, remove, isLast: true };
    const failsOn = batch.find(({ pod }) => pod && !hasEnded(pod) && !hasEveryPvc(pod, set))?.pod;
    if (failsOn) return { create, remove, failsOn, isLast: true };
  }
  return { create, remove, isLast: false };
}

/** The pods that a rolling update deletes now: highest first, and none below the partition. */
function outdated(
  { spec }: SetObject,
  desired: readonly Replica[],
  { updateRevision }: SetStatus,
  release: Release,
): readonly PodObject[] {
  if (spec.updateStrategy.type === 'OnDelete') return [];
  const { partition = 0, maxUnavailable = 1 } = spec.updateStrategy.rollingUpdate ?? {};
  const concerned = desired.slice(partition).toReversed();
  const isOld = (pod: PodObject): boolean =>
    pod.metadata.labels?.[revisionLabel] !== updateRevision && !isTerminating(pod);
  if (release === '1.36') return highest(concerned, isOld);
  const old = concerned.flatMap(({ pod }) => (pod && isOld(pod) ? [pod] : []));
  const down = desired.filter(({ pod }) => !pod || !isHealthy(pod)).length;
  const free = Math.max(podsOf(maxUnavailable, spec.replicas) - down, 0);
  // With Parallel, pods that are already down are deleted first and do not count against the limit.
  if (spec.podManagementPolicy === 'OrderedReady') return old.slice(0, free);
  return [...old.filter((pod) => !isHealthy(pod)), ...old.filter(isHealthy).slice(0, free)];
}

/** The highest outdated pod, once all above it are healthy. The health of the pods below it is not checked. */
function highest(concerned: readonly Replica[], isOld: (pod: PodObject) => boolean): readonly PodObject[] {
  const first = concerned.find(({ pod }) => pod === undefined || isOld(pod) || !isHealthy(pod))?.pod;
  return first && isOld(first) ? [first] : [];
}

function podsOf(most: number | string, replicas: number): number {
  const pods = typeof most === 'number' ? most : Math.floor((Number.parseInt(most, 10) * replicas) / 100);
  return Math.max(pods, 1);
}

/** Condemned pods highest first. */
function ranged(set: SetObject, pods: readonly PodObject[]): { desired: readonly Replica[]; condemned: PodObject[] } {
  const start = startOf(set);
  const byOrdinal = new Map(pods.flatMap((pod) => (identityOf(pod) ? [[ordinalOf(pod), pod] as const] : [])));
  const desired = Array.from({ length: set.spec.replicas }, (_, index) => {
    const ordinal = start + index;
    return { ordinal, pod: byOrdinal.get(ordinal) };
  });
  const condemned = [...byOrdinal].filter(([ordinal]) => ordinal < start || ordinal >= start + set.spec.replicas);
  return { desired, condemned: condemned.toSorted(([a], [b]) => b - a).map(([, pod]) => pod) };
}

function statusOf(set: SetObject, pods: readonly PodObject[], release: Release): SetStatus {
  const { generation = 0 } = set.metadata;
  const updateRevision = revisionOf(set);
  const currentRevision = set.status.currentRevision ?? updateRevision;
  const of = (revision: string): number =>
    pods.filter((pod) => !isTerminating(pod) && pod.metadata.labels?.[revisionLabel] === revision).length;
  const ready = pods.filter(isReady).length;
  const status = {
    observedGeneration: generation,
    replicas: pods.length,
    readyReplicas: ready,
    availableReplicas: ready,
    currentReplicas: of(currentRevision),
    updatedReplicas: of(updateRevision),
    currentRevision,
    updateRevision,
  };
  const { replicas } = set.spec;
  const isDone = [status.updatedReplicas, ready, pods.length].every((count) => count === replicas);
  const neverEnds = release === '1.36' && set.spec.updateStrategy.type === 'OnDelete';
  if (neverEnds || !isDone) return status;
  return { ...status, currentReplicas: status.updatedReplicas, currentRevision: updateRevision };
}

/**
 * A missing pod gets the old template below the partition. Without a `rollingUpdate` block, the stored count of current
 * replicas takes the partition's place (`newVersionedStatefulSetPod`).
 */
function revisionAt(set: SetObject, ordinal: number, { currentRevision = '', updateRevision = '' }: SetStatus): string {
  const { updateStrategy } = set.spec;
  const partition = updateStrategy.rollingUpdate?.partition ?? set.status.currentReplicas ?? 0;
  const isOld = updateStrategy.type === 'RollingUpdate' && ordinal < startOf(set) + partition;
  return isOld ? currentRevision : updateRevision;
}

function startOf({ spec }: SetObject): number {
  return spec.ordinals?.start ?? 0;
}

function ordinalOf(pod: PodObject): number {
  return identityOf(pod)?.ordinal ?? -1;
}

function hasEnded({ status }: PodObject): boolean {
  return status.phase === 'Failed' || status.phase === 'Succeeded';
}
