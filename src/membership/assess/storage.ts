import type { Member } from '../model/evidence.ts';
import { knownMembers } from '../model/identity.ts';
import { parseTime } from '../../ports/wall-time.ts';
import { isCrashLooping } from '../model/observation.ts';
import type { RememberedDisk, Volume } from '../model/disks.ts';
import type { Facts, PodFacts } from '../model/observation.ts';
import type { FinishedRemoval } from '../model/records.ts';
import type { Settings } from '../model/settings.ts';
import type { Context } from '../state/context.ts';
import { memberTarget } from '../state/target.ts';
import { isSameLeader } from '../views/history.ts';
import type { PodView } from '../views/leadership.ts';
import { isHibernating } from '../views/hibernation.ts';
import { leaderlessVoters } from '../views/leaderless-voters.ts';
import type { RaftState } from '../views/raft-state.ts';
import { ordinalIn } from '../views/responses.ts';
import { pvcsOf, pvcsOfMember } from '../views/volumes.ts';

/** The storage to read before a decision. */
export interface DisksOfInterest {
  readonly pods: readonly string[];
  /** Volumes to check for existence. */
  readonly volumes: readonly Volume[];
}

/** The disks of members in new pods, and the volumes that may be lost. Empty in a steady state. */
export function disksOfInterest(
  facts: Facts,
  settings: Settings,
  { leader, configuration, views }: RaftState,
): DisksOfInterest {
  if (!settings.removesLostDisks) return { pods: [], volumes: [] };
  const moved = views.filter(({ view, podUid }) => {
    const isMember = configuration.some(({ id }) => id === view.memberId);
    return leader !== undefined && isMember && podUid !== knownDisk(view.memberId, facts)?.podUid;
  });
  // An outage must not restart the removal delay of a disk that is known to be lost.
  const isLeaving = ({ id }: Member) =>
    facts.cluster.status.members?.some((row) => row.id === id && row.verdict !== 'Keep');
  const members = leader ? configuration : knownMembers(facts, configuration).filter(isLeaving);
  const maybeLost = members.flatMap((member) => {
    const { formerDisk, pod } = memberTarget(member, facts, settings);
    return formerDisk ? [{ pod: String(pod), volumes: formerDisk.volumes }] : [];
  });
  return {
    pods: [...moved, ...maybeLost].map(({ pod }) => pod),
    volumes: maybeLost.flatMap(({ volumes }) => volumes),
  };
}

/**
 * `status.disks`: the volumes on which each member was last seen live. An entry is written only while its member is
 * live, and is dropped if the member responds from a pod whose disk is unknown.
 */
export function disksAfter({
  facts,
  settings: { removesLostDisks },
  raft: { configuration, live, views },
  state,
}: Context): { readonly disks?: RememberedDisk[] } {
  if (!removesLostDisks) return {};
  const { disks = [] } = facts.cluster.status;
  if (!state.committed) return { disks };
  const ids = configuration.map(({ id }) => id).toSorted();
  return {
    disks: ids.flatMap((id) => {
      const known = knownDisk(id, facts);
      const view = viewOf(id, views);
      if (!view || view.podUid === known?.podUid) return known ?? [];
      const disk = facts.disks?.pods.get(view.pod);
      if (!live.has(id) || !disk || 'unknown' in disk || disk.podUid !== view.podUid) return [];
      return { member: id, podUid: disk.podUid, volumes: [...disk.volumes] };
    }),
  };
}

function viewOf(id: string, views: readonly PodView[]): PodView | undefined {
  return views.find(({ view }) => view.memberId === id);
}

function knownDisk(id: string, { cluster }: Facts): RememberedDisk | undefined {
  return cluster.status.disks?.find(({ member }) => member === id);
}

export const oldDataGuide = 'docs/guides/replace-member.md';

/** The PVCs of removed members whose pods are desired again, or are created next. Empty in a steady state. */
export function pvcsOfInterest(
  { cluster, sets }: Pick<Facts, 'cluster' | 'sets'>,
  { size, statefulSets }: Pick<Settings, 'size' | 'statefulSets'>,
): readonly string[] {
  const pods = new Set(cluster.status.removals?.map(({ pod }) => pod).filter((pod) => pod !== undefined));
  return statefulSets.flatMap(({ set: name }) => {
    const set = sets.get(name);
    if (typeof set !== 'object') return [];
    const step = size?.set === name ? Math.sign(size.replicas - set.replicas) : 0;
    const isDesired = (ordinal = -1) => ordinal >= set.start && ordinal < set.start + set.replicas + step;
    return [...pods].filter((pod) => isDesired(ordinalIn(name, pod))).flatMap((pod) => pvcsOf(set, pod));
  });
}

/**
 * The PVCs of all voters, if they may show that quorum is permanently lost, or that a new leader has another history.
 * Empty while a store that cannot compare data has a leader, or is unreachable although its pods are Ready.
 */
export function pvcsOfVoters(
  facts: Facts,
  settings: Settings,
  raft: RaftState,
  comparesData: boolean,
): readonly string[] {
  if (isHibernating(facts, settings) && facts.readings.length === 0) return [];
  const { configuration, voters, missing } = leaderlessVoters(facts, settings, raft);
  const { status } = facts.cluster;
  // A pod on an empty volume crashes, waits without becoming Ready, or reports that it has no cluster.
  const isFailing = ([name, pod]: readonly [string, PodFacts | 'absent']) =>
    isCrashLooping(name, facts) ||
    (pod !== 'absent' && pod.ready === false) ||
    raft.newest.get(name)?.result.kind === 'notClustered';
  const isWorthIt =
    comparesData && (raft.claims.highest !== undefined || status.leader !== undefined)
      ? status.members !== undefined && !isSameLeader(status, facts.readings)
      : !raft.claims.highest && (missing.length > 0 || facts.pods.entries().some(isFailing));
  const members = isWorthIt ? configuration.filter(({ id }) => voters.includes(id)) : [];
  return members.flatMap((member) => pvcsOfMember(member, facts, settings));
}

/** The operator's removal of the last member that ran in this pod. */
export function lastRemovalIn(pod: string, { cluster }: Pick<Facts, 'cluster'>): FinishedRemoval | undefined {
  return cluster.status.removals?.findLast((removal) => removal.pod === pod);
}

/**
 * Whether the PVCs existed before the removal began. Only then are they known to hold nothing but the removed member's data:
 * a newer one may hold writes that a second cluster acknowledged, or a restored backup.
 */
export function ageOf(
  pvcs: readonly string[],
  { startedAt }: FinishedRemoval,
  facts: Pick<Facts, 'pvcs'>,
): 'older' | 'newer' | 'unreadable' | 'unread' {
  const removedAt = Number(parseTime(startedAt));
  for (const name of pvcs) {
    const pvc = facts.pvcs?.get(name) ?? 'unread';
    if (pvc === 'unread' || pvc === 'unreadable') return pvc;
    if (pvc === 'absent' || !(pvc.createdAt < removedAt)) return 'newer';
  }
  return 'older';
}
