import { inRange } from '../../model/observation.ts';
import type { PodFacts, SetFacts } from '../../model/observation.ts';
import { ordinalIn } from '../../views/answers.ts';

/**
 * Pods that a rolling update of this set may still take down at once. Those below the partition it leaves alone, so a canary
 * that is parked there takes none, though the revisions of the set differ for as long as it is.
 */
export function rollingIn(set: SetFacts, pods: ReadonlyMap<string, PodFacts | 'absent'>): number {
  const old = [...pods].filter(([name, pod]) => {
    const ordinal = ordinalIn(set.name, name);
    if (pod === 'absent' || ordinal === undefined || !inRange(set, ordinal)) return false;
    return ordinal >= set.start + set.partition && (set.revision === undefined || pod.revision !== set.revision);
  });
  return Math.min(set.rolling, old.length);
}
