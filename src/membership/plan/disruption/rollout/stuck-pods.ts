import { desiredPodsOf } from '../../../model/observation.ts';
import type { SetFacts } from '../../../model/observation.ts';
import type { Context } from '../../../state/context.ts';
import { failsAtStart } from '../budget/failed-starts.ts';
import { isReady, knownSets, runningPods } from '../budget/guard-context.ts';
import { isObserved, isOutdated, outdatedPods } from '../budget/outdated-pods.ts';
import type { RolloutStep } from '../budget/outdated-pods.ts';

/**
 * The pods that only a user can rid of a bad template: they block their rollout, and the guard replaces only the pods that it
 * holds. A template on which another pod is Ready is not known to be bad.
 */
export function podsStuckOnOldTemplate(context: Context): readonly RolloutStep[] {
  const { heldPods = [], releasedPods = [] } = context.facts.cluster.status.disruptionGuard ?? {};
  return knownSets(context)
    .flatMap((set) => blockerOf(set, context) ?? [])
    .filter(
      ({ set, pod }) =>
        !runningPods(set, context.facts).some(({ revision, ready }) => revision === pod.revision && ready === true),
    )
    .filter(({ pod }) => !heldPods.includes(pod.name) || releasedPods.some(({ uid }) => uid === pod.uid));
}

/**
 * The failing, outdated pod that the StatefulSet controller waits for with OrderedReady (kubernetes/kubernetes#67250). Undefined
 * unless it would be recreated at once, from a template that is not known to fail.
 */
export function blockerOf(set: SetFacts, context: Context): RolloutStep | undefined {
  const { facts } = context;
  if (set.isParallel === true || set.strategy !== undefined || !isObserved(set)) return undefined;
  if (runningPods(set, facts).some((pod) => !isOutdated(pod, set) && pod.ready !== true)) return undefined;
  const lowest = desiredPodsOf(set).find((name) => !isReady(name, facts));
  // Without a `rollingUpdate` block, only the highest outdated pod gets the current template.
  const updatable = outdatedPods(set, facts).slice(0, set.isUnpartitioned === true ? 1 : undefined);
  return updatable.find(({ pod }) => pod.name === lowest && failsAtStart(pod.name, context));
}
