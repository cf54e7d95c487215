import { parseTime } from '../../../ports/wall-time.ts';
import { isCrashLooping } from '../../model/observation.ts';
import type { Facts } from '../../model/observation.ts';
import type { Finished } from '../../model/records.ts';
import type { Settings } from '../../model/settings.ts';
import { ordinalIn } from '../../views/answers.ts';
import { attendance } from '../../views/attendance.ts';
import { isSameLeader } from '../../views/data-check.ts';
import type { Judgement } from '../../views/judgement.ts';
import { isHibernating } from '../../views/no-leader.ts';
import { pvcsOf, pvcsOfMember } from '../../views/volumes.ts';

export const oldDataGuide = 'docs/guides/old-data.md';

/** The PVCs to read: those of removed members whose pods are desired again, or are the next to be created. None at rest. */
export function pvcsOfInterest(
  { cluster, sets }: Pick<Facts, 'cluster' | 'sets'>,
  { size, targets }: Pick<Settings, 'size' | 'targets'>,
): readonly string[] {
  const pods = new Set(cluster.status.removals?.map(({ pod }) => pod).filter((pod) => pod !== undefined));
  return targets.flatMap(({ set: name }) => {
    const set = sets.get(name);
    if (typeof set !== 'object') return [];
    const step = size?.set === name ? Math.sign(size.replicas - set.replicas) : 0;
    const isDesired = (ordinal = -1) => ordinal >= set.start && ordinal < set.start + set.replicas + step;
    return [...pods].filter((pod) => isDesired(ordinalIn(name, pod))).flatMap((pod) => pvcsOf(set, pod));
  });
}

/**
 * The PVCs of all voters, if they may show that quorum is lost for good, or that a new leader has another history. None
 * while a store that cannot compare data has a leader, or is merely unreachable.
 */
export function pvcsOfVoters(
  facts: Facts,
  settings: Settings,
  judgement: Judgement,
  comparesData: boolean,
): readonly string[] {
  if (isHibernating(facts, settings) && facts.readings.length === 0) return [];
  const { configuration, voters, missing } = attendance(facts, settings, judgement);
  const { status } = facts.cluster;
  const isFailing = (pod: string) =>
    isCrashLooping(pod, facts) || judgement.newest.get(pod)?.result.kind === 'notClustered';
  const isWorthIt =
    comparesData && (judgement.claims.highest !== undefined || status.leader !== undefined)
      ? status.members !== undefined && !isSameLeader(status, facts.readings)
      : !judgement.claims.highest && (missing.length > 0 || facts.pods.keys().some(isFailing));
  const members = isWorthIt ? configuration.filter(({ id }) => voters.includes(id)) : [];
  return members.flatMap((member) => pvcsOfMember(member, facts, settings));
}

/** The operator's removal of the last member that ran in this pod. */
export function removalIn(pod: string, { cluster }: Pick<Facts, 'cluster'>): Finished | undefined {
  return cluster.status.removals?.findLast((removal) => removal.pod === pod);
}

/**
 * Whether the PVCs existed before the removal began. Only then are they known to hold nothing but the removed member's data:
 * a newer one may hold writes that a second cluster acknowledged, or a restored backup.
 */
export function ageOf(
  pvcs: readonly string[],
  { startedAt }: Finished,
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
