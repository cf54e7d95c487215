import { candidateOrdinalsOf, matchesEntry, podOrdinalOf } from '../model/identity.ts';
import type { RememberedDisk } from '../model/disks.ts';
import type { RemovalFacts, PodOrdinal } from '../model/observation.ts';
import { isDesired, podName } from '../model/observation.ts';
import type { Settings } from '../model/settings.ts';
import { diskKey, idKey, ordinalKey } from './absence-timers.ts';
import { limits } from '../../api/limits.ts';
import type { Member } from '../model/evidence.ts';
import type { Context } from './context.ts';

/** A candidate for removal: a member, or its leftover in the store's other records. */
export interface Target {
  readonly id: string;
  /** See `Member.name`. */
  readonly name: string;
  readonly kind: 'voter' | 'nonvoter' | 'leftover';
  /** As configured, or `''` if the store shows none. */
  readonly address: string;
  /** Undefined unless the name maps to exactly one ordinal. */
  readonly podOrdinal: PodOrdinal | undefined;
  /** Whether `spec.decommission` lists it, and whether that entry is still `open` or already `honoured`. */
  readonly decommission: 'none' | 'open' | 'honoured';
  /** The pod that must be absent. Undefined if its name is unknown. */
  readonly pod: string | undefined;
  /**
   * The volumes on which it was last seen live. Set only if `spec.removal.lostDisks` is Remove, its desired pod has
   * been replaced, and no pod responds as this member.
   */
  readonly formerDisk?: RememberedDisk | undefined;
  /** The key of its absence timer. */
  readonly absenceKey: string;
}

export function targetOf(
  { id, name, kind, address }: Pick<Target, 'id' | 'name' | 'kind' | 'address'>,
  facts: RemovalFacts,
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
  facts: RemovalFacts,
  { removesLostDisks }: Settings,
): RememberedDisk | undefined {
  if (!removesLostDisks || !podOrdinal || !isDesired(podOrdinal, facts)) return undefined;
  const disk = facts.cluster.status.disks?.find(({ member }) => member === id);
  const pod = facts.pods.get(podName(podOrdinal.set, podOrdinal.ordinal));
  const responds = facts.readings.some(({ result }) => result.kind === 'view' && result.view.memberId === id);
  return disk && typeof pod === 'object' && pod.uid !== disk.podUid && !responds ? disk : undefined;
}

/** A decommissioned member's pod: the one that a template gives, or else the one with the member's name. */
export function decommissionedPod(name: string, settings: Settings): string | undefined {
  const [podOrdinal] = candidateOrdinalsOf(name, settings);
  if (podOrdinal) return podName(podOrdinal.set, podOrdinal.ordinal);
  return /^[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?$/.test(name) ? name : undefined;
}

/** Every member of the configuration, in its order. */
export function memberTargets({
  facts,
  settings,
  raft,
}: Pick<Context, 'facts' | 'settings' | 'raft'>): readonly Target[] {
  return raft.configuration.map((member) => memberTarget(member, facts, settings));
}

export function memberTarget({ id, name, suffrage, address }: Member, facts: RemovalFacts, settings: Settings): Target {
  return targetOf({ id, name, kind: suffrage === 'Voter' ? 'voter' : 'nonvoter', address }, facts, settings);
}

/**
 * IDs in the leader's other records that are not in its committed configuration and have not been cleaned up. Empty
 * once `status.leftovers` is full, because an unrecorded cleanup would repeat forever.
 */
export function leftoverTargets(context: Context): readonly Target[] {
  const { facts, state, removalProgress } = context;
  if (!state.committed || (facts.cluster.status.leftovers?.length ?? 0) >= limits.leftovers) return [];
  // This reconcile has yet to write that cleanup to the status.
  const cleanedUp = removalProgress.kind === 'cleanedUp' ? removalProgress.record.member : undefined;
  return otherRecords(context).filter(({ id }) => id !== cleanedUp);
}

type Recorded = Pick<Context, 'facts' | 'settings' | 'raft' | 'state' | 'traits'>;

/** Every member and leftover that the leader shows, whether or not its configuration is committed. */
export function recordedTargets(context: Recorded): readonly Target[] {
  return [...memberTargets(context), ...otherRecords(context)];
}

function otherRecords({ facts, settings, raft, state: { leader }, traits }: Recorded): readonly Target[] {
  if (!traits.leavesRecords || !leader) return [];
  const done = new Set([...raft.configuration, ...(facts.cluster.status.leftovers ?? [])].map(({ id }) => id));
  return [...leader.view.records.keys()]
    .filter((id) => !done.has(id))
    .map((id) => targetOf({ id, name: id, kind: 'leftover', address: '' }, facts, settings));
}

const kinds = { voter: 0, nonvoter: 1, leftover: 2 } as const;

/**
 * Members come before leftovers, and those with fewer failed removals first. Then voters come before non-voters,
 * because they count toward quorum. Ties go by the order of the spec, then by highest ordinal.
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
