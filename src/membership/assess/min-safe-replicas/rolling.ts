import { inRange } from '../../model/observation.ts';
import type { ClusterFacts, Facts, SetFacts } from '../../model/observation.ts';
import { ordinalIn } from '../../views/answers.ts';
import type { Settings } from '../../model/settings.ts';

/**
 * Pods that a rolling update of this set may still take down at once. Those below the partition it leaves alone, so a canary
 * that is parked there takes none, though the revisions of the set differ for as long as it is.
 */
export function rollingIn(set: SetFacts, facts: Pick<Facts, 'cluster' | 'pods'>, settings: Settings): number {
  if (isRolloutHeld(facts.cluster, settings)) return 0;
  const old = [...facts.pods].filter(([name, pod]) => {
    const ordinal = ordinalIn(set.name, name);
    if (pod === 'absent' || ordinal === undefined || !inRange(set, ordinal)) return false;
    return ordinal >= set.start + set.partition && (set.revision === undefined || pod.revision !== set.revision);
  });
  return Math.min(set.rolling, old.length);
}

/**
 * The disruption guard holds the rollout although every voter is live, so only a change of size can end the wait. Scaling
 * must not wait for it in turn. Both draw on one budget, so they cannot stop a voter each.
 */
function isRolloutHeld({ status, isGuardLifted }: ClusterFacts, { disruptionGuard }: Settings): boolean {
  if (disruptionGuard?.rollouts !== true || isGuardLifted === true) return false;
  const isWaiting = status.conditions?.some(({ reason }) => reason === 'RolloutWaiting') === true;
  return isWaiting && status.disruptionGuard?.evictionsAllowed === 0 && status.liveVoters === status.voters;
}
