import { parseTime } from '../../../ports/wall-time.ts';
import type { Facts, SetFacts } from '../../model/observation.ts';
import type { Finished } from '../../model/records.ts';
import type { Settings } from '../../model/settings.ts';
import { ordinalIn } from '../../views/answers.ts';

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

export function pvcsOf({ claims }: SetFacts, pod: string): readonly string[] {
  return claims.map((template) => `${template}-${pod}`);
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
