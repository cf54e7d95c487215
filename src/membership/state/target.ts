import { candidateOrdinalsOf, matchesEntry, podOrdinalOf } from '../model/identity.ts';
import type { Facts, PodOrdinal, RememberedDisk } from '../model/observation.ts';
import { isDesired, podName } from '../model/observation.ts';
import type { Settings } from '../model/settings.ts';
import { diskKey, idKey, ordinalKey } from './absence-timers.ts';
import { limits } from '../../api/limits.ts';
import type { Member } from '../model/evidence.ts';
import type { Context } from './context.ts';

/** T of the rule: a member, or what is left of one in the store's other records. */
export interface Target {
  readonly id: string;
  /** What tells whose pod it is (`Member`). */
  readonly name: string;
  readonly kind: 'voter' | 'nonvoter' | 'leftover';
  /** As configured; `''` where the store shows none. */
  readonly address: string;
  /** W and o, if the name means one place only. */
  readonly podOrdinal: PodOrdinal | undefined;
  /** `spec.decommission` names it: `honoured` once already, or not yet (`open`). */
  readonly decommission: 'none' | 'open' | 'honoured';
  /** The pod that would have to be gone; undefined if its name is not known. */
  readonly pod: string | undefined;
  /**
   * On what it was last seen alive, where its pod is wanted and is another one by now, in which nobody answers as T: only if
   * `spec.removal.lostDisks` wants to know.
   */
  readonly formerDisk?: RememberedDisk | undefined;
  /** Under which its absence timer is kept. */
  readonly absenceKey: string;
}

export function targetOf(
  { id, name, kind, address }: Pick<Target, 'id' | 'name' | 'kind' | 'address'>,
  facts: Facts,
  settings: Settings,
): Target {
  const entries = settings.decommission.filter((entry) => matchesEntry(entry, { id, name }));
  const listed = entries.length > 0;
  const honoured = entries.every((entry) => facts.cluster.status.decommissioned?.includes(entry));
  if (listed && !honoured) {
    const [podOrdinal, ...more] = candidateOrdinalsOf(name, settings);
    const only = more.length === 0 ? podOrdinal : undefined;
    const pod = decommissionedPod(name, settings);
    return { id, name, kind, address, decommission: 'open', podOrdinal: only, pod, absenceKey: idKey(id) };
  }
  const podOrdinal = podOrdinalOf(name, settings);
  const formerDisk = kind === 'leftover' ? undefined : formerDiskOf(id, podOrdinal, facts, settings);
  const pod = podOrdinal && podName(podOrdinal.set, podOrdinal.ordinal);
  return {
    id,
    name,
    kind,
    address,
    decommission: listed ? 'honoured' : 'none',
    podOrdinal,
    pod,
    formerDisk,
    absenceKey: formerDisk
      ? diskKey(id, facts.disks?.pods.get(String(pod)))
      : podOrdinal
        ? ordinalKey(podOrdinal.set, podOrdinal.ordinal)
        : idKey(id),
  };
}

function formerDiskOf(
  id: string,
  podOrdinal: PodOrdinal | undefined,
  facts: Facts,
  { removesLostDisks }: Settings,
): RememberedDisk | undefined {
  if (!removesLostDisks || !podOrdinal || !isDesired(podOrdinal, facts)) return undefined;
  const disk = facts.cluster.status.disks?.find(({ member }) => member === id);
  const pod = facts.pods.get(podName(podOrdinal.set, podOrdinal.ordinal));
  const responds = facts.readings.some(({ result }) => result.kind === 'view' && result.view.memberId === id);
  return disk && typeof pod === 'object' && pod.uid !== disk.podUid && !responds ? disk : undefined;
}

/** Of a decommissioned member: the pod that the template gives, else the one of that very name, else none. */
export function decommissionedPod(name: string, settings: Settings): string | undefined {
  const [podOrdinal] = candidateOrdinalsOf(name, settings);
  if (podOrdinal) return podName(podOrdinal.set, podOrdinal.ordinal);
  return /^[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?$/.test(name) ? name : undefined;
}

/** Every member of the configuration, in its order. */
export function memberTargets({ facts, settings, raft }: Context): readonly Target[] {
  return raft.configuration.map((member) => memberTarget(member, facts, settings));
}

export function memberTarget({ id, name, suffrage, address }: Member, facts: Facts, settings: Settings): Target {
  return targetOf({ id, name, kind: suffrage === 'Voter' ? 'voter' : 'nonvoter', address }, facts, settings);
}

/**
 * Ids in the leader's other records that are no members and were not cleaned up yet, not even a moment ago, only beside a
 * committed configuration. None once the list of those is full: one that was forgotten would be cleaned up again and again.
 */
export function leftoverTargets({ facts, settings, raft, state, removalProgress, traits }: Context): readonly Target[] {
  const { leader, committed } = state;
  const done = new Set([...raft.configuration, ...(facts.cluster.status.leftovers ?? [])].map(({ id }) => id));
  // The status that says so is written by the same pass.
  if (removalProgress.kind === 'cleanedUp') done.add(removalProgress.record.member);
  if (!traits.leavesRecords || !leader || !committed) return [];
  if ((facts.cluster.status.leftovers?.length ?? 0) >= limits.leftovers) return [];
  return [...leader.view.records.keys()]
    .filter((id) => !done.has(id))
    .map((id) => targetOf({ id, name: id, kind: 'leftover', address: '' }, facts, settings));
}

const kinds = { voter: 0, nonvoter: 1, leftover: 2 } as const;

/**
 * Who goes first (removal rule §3): voters, whom the quorum counts, then nonvoters; sets in the order of the spec, of each the highest ordinal;
 * who failed before goes to the back.
 */
export function byRemovalOrder({
  settings,
  memory,
}: Pick<Context, 'settings' | 'memory'>): (a: Target, b: Target) => number {
  const setIndex = ({ podOrdinal }: Target) => {
    const index = settings.statefulSets.findIndex(({ set }) => set === podOrdinal?.set);
    return index === -1 ? settings.statefulSets.length : index;
  };
  const failed = ({ id }: Target) => memory.failures.get(id)?.count ?? 0;
  return (a, b) =>
    Number(a.kind === 'leftover') - Number(b.kind === 'leftover') ||
    failed(a) - failed(b) ||
    kinds[a.kind] - kinds[b.kind] ||
    setIndex(a) - setIndex(b) ||
    (b.podOrdinal?.ordinal ?? -1) - (a.podOrdinal?.ordinal ?? -1) ||
    (a.id < b.id ? -1 : 1);
}
