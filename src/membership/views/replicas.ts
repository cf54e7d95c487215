import type { Observed } from '../model/driver-fact.ts';
import type { HeldReplicas, ReplicaGroup, UnknownPlacement } from '../model/evidence.ts';
import type { Facts } from '../model/observation.ts';
import type { RaftState } from './raft-state.ts';

/** The replica groups that a member belongs to, or may belong to. */
export interface Holdings {
  readonly kind: 'known';
  readonly groups: readonly ReplicaGroup[];
  /** The names of the groups that no reporter holds, if the member is not a reporter itself. */
  readonly hidden: readonly string[];
}

export const notReadYet: UnknownPlacement = { kind: 'unknown', cause: 'it has not been read yet' };

/** Only this observation's placement counts as evidence. */
export function holdingsOf(
  id: string,
  { replicaPlacement: placement = notReadYet }: Pick<Facts, 'replicaPlacement'>,
): Holdings | UnknownPlacement {
  if (placement.kind === 'unknown') return placement;
  const groups = placement.groups.filter(({ members }) => members.includes(id));
  if (placement.reporters.includes(id)) return { kind: 'known', groups, hidden: [] };
  const { hidden } = placement;
  return hidden.kind === 'unknown' ? hidden : { kind: 'known', groups, hidden: hidden.names };
}

/** How many groups a removal of the member could affect. Infinity if that is unknown. */
export function groupCountOf(id: string, facts: Pick<Facts, 'replicaPlacement'>): number {
  const holdings = holdingsOf(id, facts);
  return holdings.kind === 'unknown' ? Infinity : holdings.groups.length + holdings.hidden.length;
}

/** What the member itself reported in this poll. */
export function replicasOf(id: string, { views }: Pick<RaftState, 'views'>): HeldReplicas | undefined {
  return views.find(({ view }) => view.memberId === id)?.view.replicas;
}

/** The live voters that do not report being current in all their groups. Only for stores with replica groups. */
export function laggingVoters(raft: RaftState): readonly string[] {
  return raft.liveVoters.filter((id) => replicasOf(id, raft)?.isCurrent !== true || isUnheard(id, raft));
}

/** The member's health check got no response in time, while the operator was short of CPU. */
export function isUncheckedForLackOfCpu(id: string, { newest }: Pick<RaftState, 'newest'>): boolean {
  return newest.values().some(({ result }) => {
    if (result.kind !== 'view' || result.view.memberId !== id || result.wasShortOfCpu !== true) return false;
    const { replicas } = result.view;
    return replicas?.isCurrent === false && replicas.problem === undefined;
  });
}

/** Longer than the gap between two responses of a working follower. Milliseconds. */
const longestGap = 3000;

/** A member that receives but cannot send reports itself as current, although it counts towards no group's quorum. */
function isUnheard(id: string, raft: RaftState): boolean {
  return silenceOf(id, raft) > longestGap;
}

/** For how many milliseconds the leader has not heard from the member, or 0 if it does not report that. */
export function silenceOf(id: string, { leader }: RaftState): number {
  const record = leader?.view.records.get(id);
  return record !== undefined && 'silentFor' in record ? record.silentFor : 0;
}

/** Why the version of a pod that responded allows no removal. */
export function cannotRemoveIn({ views }: Pick<RaftState, 'views'>): Observed | undefined {
  return views.map(({ view }) => view.cannotRemove).find((cause) => cause !== undefined);
}

/** Why no member may be removed or evacuated, according to any pod that responded. */
export function unsupportedIn(raft: Pick<RaftState, 'views' | 'newest'>): string | undefined {
  return reportedUnsupportedIn(raft) ?? unreadableIn(raft);
}

export function reportedUnsupportedIn({ views }: Pick<RaftState, 'views'>): string | undefined {
  return views.map(({ view }) => view.unsupported).find((cause) => cause !== undefined);
}

/** A pod whose version or configuration cannot even be read may still take part in replica groups. */
export function unreadableIn({ views, newest }: Pick<RaftState, 'views' | 'newest'>): string | undefined {
  if (!views.some(({ view }) => view.replicas)) return undefined;
  for (const { pod, result } of newest.values())
    if (result.kind === 'failed' && result.failure === 'unsupported') return `Pod ${pod}: ${result.message}.`;
  return undefined;
}
