import { podName } from '../model/observation.ts';
import type { RemovalFacts, RemovalSetFacts } from '../model/observation.ts';
import type { DesiredSize, Settings } from '../model/settings.ts';
import type { FinishedRemoval, ScalingRecord } from '../model/records.ts';

/**
 * The last pod of a StatefulSet, if the operator removed its member first. It is deleted next, and is not expected to
 * rejoin. This holds while fewer replicas are desired, or if only the operator adds members.
 */
export function leavingPod(
  facts: Pick<RemovalFacts, 'cluster' | 'sets' | 'pods'>,
  settings: Pick<Settings, 'size'>,
): string | undefined {
  return plannedRemoval(facts, settings)?.pod;
}

/** The removal of that pod's member. It says nothing about a pod that a later scale-up created under the same name. */
export function plannedRemoval(
  { cluster: { status }, sets, pods }: Pick<RemovalFacts, 'cluster' | 'sets' | 'pods'>,
  { size }: Pick<Settings, 'size'>,
): FinishedRemoval | undefined {
  const set = size && sets.get(size.set);
  if (!size || typeof set !== 'object') return undefined;
  const name = podName(set.name, set.start + set.replicas - 1);
  const removal = status.removals?.findLast(({ planned, pod }) => planned && pod === name);
  if (!removal) return undefined;
  const pod = pods.get(name);
  const isSamePod = typeof pod === 'object' && pod.uid === removal.podUid;
  if (size.replicas >= set.replicas) return size.addsMembers === true && isSamePod ? removal : undefined;
  // An eviction or a rolling update may replace the pod before the step down deletes it.
  const { scaling } = status;
  const isNotScaledSince = scaling !== undefined && scaling.startedAt <= removal.startedAt;
  const isStepOpen = scaling?.from === set.replicas && scaling.finishedAt === undefined;
  return isSamePod || isNotScaledSince || isStepOpen ? removal : undefined;
}

/** The StatefulSets as they will be once a scale-down to `spec.replicas` is complete. */
export function setsAfterScaleDown(
  { sets }: Pick<RemovalFacts, 'sets'>,
  { size }: Pick<Settings, 'size'>,
): RemovalFacts['sets'] {
  const set = size && sets.get(size.set);
  if (!size || typeof set !== 'object') return sets;
  return new Map([...sets, [set.name, { ...set, replicas: Math.min(set.replicas, size.replicas) }]]);
}

/**
 * Whether the operator's last step deleted this pod, and `spec.replicas` still excludes it. No other client made that
 * change, so none will revert it.
 */
export function isDeletedByLastStep(
  set: RemovalSetFacts,
  ordinal: number | undefined,
  size: DesiredSize | undefined,
  record?: ScalingRecord,
): boolean {
  return (
    record?.from === set.replicas + 1 &&
    size?.set === set.name &&
    record.uid === set.uid &&
    record.replicas === set.replicas &&
    size.replicas <= set.replicas &&
    ordinal === set.start + set.replicas
  );
}

/** Whether Kubernetes or the spec shows that a member may be about to leave. */
export function mayMemberLeave(facts: RemovalFacts, settings: Settings): boolean {
  return (
    isScalingDown(facts, settings) || settings.decommission.length > 0 || [...facts.pods.values()].includes('absent')
  );
}

export function isScalingDown({ sets }: RemovalFacts, { size }: Settings): boolean {
  const set = size && sets.get(size.set);
  return size !== undefined && typeof set === 'object' && size.replicas < set.replicas;
}
