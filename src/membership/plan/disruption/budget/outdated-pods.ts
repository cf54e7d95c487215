import { desiredPodsOf } from '../../../model/observation.ts';
import type { Facts, PodFacts, SetFacts } from '../../../model/observation.ts';
import type { Settings } from '../../../model/settings.ts';
import { knownSets, runningPod } from './guard-context.ts';
import type { GuardContext } from './guard-context.ts';

/** The replacement of one pod. */
export interface RolloutStep {
  readonly set: SetFacts;
  readonly pod: PodFacts;
}

/** Highest ordinal first, down to the partition. */
export function outdatedPods(set: SetFacts, facts: Pick<Facts, 'pods'>): readonly RolloutStep[] {
  return desiredPodsOf(set)
    .slice(set.partition)
    .flatMap((name) => runningPod(name, facts) ?? [])
    .filter((pod) => isOutdated(pod, set))
    .map((pod) => ({ set, pod }))
    .toReversed();
}

export function isOutdated({ revision }: PodFacts, set: SetFacts): boolean {
  return set.revision !== undefined && revision !== set.revision;
}

/** Kubernetes or the operator replaces outdated pods by itself, unless the strategy is OnDelete. */
export function setInRollout({ context }: Pick<GuardContext, 'context'>): SetFacts | undefined {
  return knownSets(context).find((set) => set.strategy !== 'OnDelete' && outdatedPods(set, context.facts).length > 0);
}

/** The outdated pods that the operator may be about to evict or release, or to advise replacing. */
export function guardedOutdatedPods(facts: Facts, settings: Settings): readonly RolloutStep[] {
  if (settings.disruptionGuard?.rollouts !== true) return [];
  return knownSets({ facts, settings }).flatMap((set) => outdatedPods(set, facts));
}

/** Until the controller has observed the spec, `revision` may be that of an earlier template. */
export function isObserved({ observedGeneration, generation }: SetFacts): boolean {
  return observedGeneration >= generation;
}
