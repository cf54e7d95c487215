import { inRange } from '../../model/observation.ts';
import type { Facts, SetFacts } from '../../model/observation.ts';
import { ordinalIn } from '../../views/answers.ts';
import type { Settings } from '../../model/settings.ts';

type RolloutFacts = Pick<Facts, 'cluster' | 'pods' | 'budgets'>;

/**
 * Pods that a rolling update of this set may still take down at once. Those below the partition it leaves alone, so a canary
 * that is parked there takes none, though the revisions of the set differ for as long as it is.
 */
export function rollingIn(set: SetFacts, facts: RolloutFacts, settings: Settings): number {
  const old = [...facts.pods.keys()].filter((name) => {
    const [pod, ordinal] = [facts.pods.get(name), ordinalIn(set.name, name)];
    if (typeof pod !== 'object' || ordinal === undefined || !inRange(set, ordinal)) return false;
    return ordinal >= set.start + set.partition && (set.revision === undefined || pod.revision !== set.revision);
  });
  return isRolloutHeld(old, facts, settings) ? 0 : Math.min(set.rolling, old.length);
}

/**
 * The disruption guard holds the rollout although every voter is live, so only a change of size can end the wait. Scaling
 * must not wait for it in turn. Both draw on one budget, so they cannot stop a voter each.
 */
function isRolloutHeld(pods: readonly string[], { cluster, budgets }: RolloutFacts, settings: Settings): boolean {
  const { disruptionGuard: { heldPods = [], evictionsAllowed } = {}, liveVoters, voters } = cluster.status;
  const isEnabled = settings.disruptionGuard?.rollouts === true && cluster.isGuardLifted !== true;
  const isEnforced = isEnabled && budgets?.kind === 'known' && budgets.policyProblem === undefined;
  return isEnforced && pods.every((pod) => heldPods.includes(pod)) && evictionsAllowed === 0 && liveVoters === voters;
}
