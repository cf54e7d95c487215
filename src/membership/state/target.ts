import { isMeantBy, namedPlaces, placeOf } from '../model/identity.ts';
import type { Facts, Place, RememberedDisk } from '../model/observation.ts';
import { isWanted, podName } from '../model/observation.ts';
import type { Settings } from '../model/settings.ts';
import { diskKey, idKey, placeKey } from './absence-timers.ts';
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
  readonly place: Place | undefined;
  /** `spec.decommission` names it: `honoured` once already, or not yet (`open`). */
  readonly intent: 'none' | 'open' | 'honoured';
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
  const entries = settings.decommission.filter((entry) => isMeantBy(entry, { id, name }));
  const listed = entries.length > 0;
  const honoured = entries.every((entry) => facts.cluster.status.decommissioned?.includes(entry));
  if (listed && !honoured) {
    const [place, ...more] = namedPlaces(name, settings);
    const only = more.length === 0 ? place : undefined;
    const pod = podToBeGone(name, settings);
    return { id, name, kind, address, intent: 'open', place: only, pod, absenceKey: idKey(id) };
  }
  const place = placeOf(name, settings);
  const formerDisk = kind === 'leftover' ? undefined : formerDiskOf(id, place, facts, settings);
  const pod = place && podName(place.set, place.ordinal);
  return {
    id,
    name,
    kind,
    address,
    intent: listed ? 'honoured' : 'none',
    place,
    pod,
    formerDisk,
    absenceKey: formerDisk
      ? diskKey(id, facts.disks?.pods.get(String(pod)))
      : place
        ? placeKey(place.set, place.ordinal)
        : idKey(id),
  };
}

function formerDiskOf(
  id: string,
  place: Place | undefined,
  facts: Facts,
  { removesLostDisks }: Settings,
): RememberedDisk | undefined {
  if (!removesLostDisks || !place || !isWanted(place, facts)) return undefined;
  const disk = facts.cluster.status.disks?.find(({ member }) => member === id);
  const pod = facts.pods.get(podName(place.set, place.ordinal));
  const answers = facts.readings.some(({ result }) => result.kind === 'view' && result.view.memberId === id);
  return disk && typeof pod === 'object' && pod.uid !== disk.podUid && !answers ? disk : undefined;
}

/** Of a decommissioned member: the pod that the template gives, else the one of that very name, else none. */
export function podToBeGone(name: string, settings: Settings): string | undefined {
  const [place] = namedPlaces(name, settings);
  if (place) return podName(place.set, place.ordinal);
  return /^[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?$/.test(name) ? name : undefined;
}

/** Every member of the configuration, in its order. */
export function memberTargets({ facts, settings, judgement }: Context): readonly Target[] {
  return judgement.configuration.map((member) => memberTarget(member, facts, settings));
}

export function memberTarget({ id, name, suffrage, address }: Member, facts: Facts, settings: Settings): Target {
  return targetOf({ id, name, kind: suffrage === 'Voter' ? 'voter' : 'nonvoter', address }, facts, settings);
}

/**
 * Ids in the leader's other records that are no members and were not cleaned up yet, not even a moment ago, only beside a
 * committed configuration. None once the list of those is full: one that was forgotten would be cleaned up again and again.
 */
export function leftoverTargets({ facts, settings, judgement, state, life, traits }: Context): readonly Target[] {
  const { leader, committed } = state;
  const done = new Set([...judgement.configuration, ...(facts.cluster.status.leftovers ?? [])].map(({ id }) => id));
  // The status that says so is written by the same pass.
  if (life.kind === 'cleanedUp') done.add(life.record.member);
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
export function byTurn({ settings, memory }: Pick<Context, 'settings' | 'memory'>): (a: Target, b: Target) => number {
  const setIndex = ({ place }: Target) => {
    const index = settings.targets.findIndex(({ set }) => set === place?.set);
    return index === -1 ? settings.targets.length : index;
  };
  const failed = ({ id }: Target) => memory.failures.get(id)?.count ?? 0;
  return (a, b) =>
    Number(a.kind === 'leftover') - Number(b.kind === 'leftover') ||
    failed(a) - failed(b) ||
    kinds[a.kind] - kinds[b.kind] ||
    setIndex(a) - setIndex(b) ||
    (b.place?.ordinal ?? -1) - (a.place?.ordinal ?? -1) ||
    (a.id < b.id ? -1 : 1);
}
