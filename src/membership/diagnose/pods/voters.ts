import { labelIn, nameOf, podOrdinalOf } from '../../model/identity.ts';
import { desiredPodsOf, inRange, isCrashLooping, podName } from '../../model/observation.ts';
import type { Facts, PodOrdinal } from '../../model/observation.ts';
import type { Settings } from '../../model/settings.ts';
import { outageStart } from '../../model/stored-conditions.ts';
import type { LeaderlessVoters } from '../../views/leaderless-voters.ts';
import type { Blocker } from '../../views/presumed-voters.ts';
import { volumeOf } from '../../views/volumes.ts';

/** What it would take for a voter to count again after a loss of quorum. */
export interface Voter {
  /** Its name, or else its ID. */
  readonly name: string;
  readonly label: string;
  /** Whether it still has its data. */
  readonly data: 'kept' | 'lost' | 'unknown';
  /** Its pod reports that it has no data, whatever became of its PVC. */
  readonly isEmpty: boolean;
  readonly isMissing: boolean;
  /** The StatefulSet and the replica count that would restore its pod. */
  readonly size: { readonly set: string; readonly replicas: number } | undefined;
  /** The earlier pod that must be Ready before the StatefulSet creates this voter's pod. */
  readonly blocker: Blocker | undefined;
}

export function votersOf(present: LeaderlessVoters, facts: Facts, settings: Settings): readonly Voter[] {
  const { configuration, responding, sealed, empty, missing, absentVoters, isShown } = present;
  // A loss that the operator did not witness has no date. A store without terms lists its voters only while it has a leader.
  const isWitnessed =
    facts.cluster.status.term !== undefined || (!isShown && !settings.store.capabilities.idBoundToVolume);
  const lostAt = isWitnessed ? outageStart(facts) : undefined;
  return present.voters.map((id): Voter => {
    const name = nameOf(id, configuration);
    const podOrdinal = podOrdinalOf(name, settings);
    const volume = responding.includes(id) ? 'kept' : volumeOf({ id, name }, lostAt, facts, settings);
    // The volume of a crash-looping pod may have been replaced before the operator saw the loss.
    const isCrashing =
      podOrdinal !== undefined &&
      !responding.includes(id) &&
      isCrashLooping(podName(podOrdinal.set, podOrdinal.ordinal), facts);
    const hasData = sealed.includes(id) || (volume === 'kept' && !isCrashing);
    const isEmpty = empty.includes(id);
    const isLost = volume === 'deleted' || volume === 'replaced';
    return {
      name: name || id,
      label: labelIn(configuration, id),
      data: isEmpty ? 'lost' : hasData ? 'kept' : isLost ? 'lost' : 'unknown',
      isEmpty,
      isMissing: missing.includes(id),
      size: absentVoters.has(id) ? sizeFor(podOrdinal, facts) : undefined,
      blocker: absentVoters.has(id) ? blockerOf(podOrdinal, facts) : undefined,
    };
  });
}

/** Undefined if no replica count restores the pod, or it is desired already. */
function sizeFor(podOrdinal: PodOrdinal | undefined, facts: Facts): Voter['size'] {
  const set = podOrdinal && facts.sets.get(podOrdinal.set);
  if (!podOrdinal || set === undefined || set === 'absent' || set.deleting) return undefined;
  if (inRange(set, podOrdinal.ordinal) || podOrdinal.ordinal < set.start) return undefined;
  return { set: set.name, replicas: podOrdinal.ordinal - set.start + 1 };
}

function blockerOf(podOrdinal: PodOrdinal | undefined, { sets, pods }: Facts): Voter['blocker'] {
  const set = podOrdinal && sets.get(podOrdinal.set);
  if (!podOrdinal || typeof set !== 'object' || set.isParallel === true) return undefined;
  const pod = desiredPodsOf(set).find((name, index) => {
    const found = pods.get(name);
    return set.start + index < podOrdinal.ordinal && typeof found === 'object' && found.ready === false;
  });
  return pod === undefined ? undefined : { set: set.name, pod };
}
