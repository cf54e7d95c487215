import { firstFailure } from '../../../model/check.ts';
import { desiredPodsOf } from '../../../model/observation.ts';
import type { SetFacts } from '../../../model/observation.ts';
import { lastKnownVoters } from '../../../views/no-leader.ts';
import { isReady, runningPod, runningPods, votingSets } from '../budget/guard-context.ts';
import { isOutdated, outdatedPods } from '../budget/outdated-pods.ts';
import type { RolloutStep } from '../budget/outdated-pods.ts';
import { lacksPvc, lowerPods } from './controller-checks.ts';
import { dataChecks, describeVolatile, keepsNoData } from './data-checks.ts';
import { failedBesideQuorum } from './pod-health.ts';
import type { RolloutContext } from './pod-health.ts';
import { seedRemains } from './stop-rule.ts';

// What the StatefulSet controller would do with a rollout. Only advice and confirmations depend on it.

/** The first data that may be lost. The controller does not wait until an empty pod has caught up. */
export function dataRiskOf(steps: readonly RolloutStep[], rolling: RolloutContext): string | undefined {
  const risks = steps.map((step) => {
    if (keepsNoData(step.pod, rolling.context)) return undefined;
    return firstFailure(dataChecks, step, rolling)?.message ?? describeVolatile(step.pod, rolling.context);
  });
  return risks.find((risk) => risk !== undefined);
}

/** Why the store may stay down, or a member short. Another remedy is better then. */
export function outageRiskOf(steps: readonly RolloutStep[], rolling: RolloutContext): string | undefined {
  const { facts, settings, state } = rolling.context;
  if (state.problem?.reason === 'SplitBrain') return 'The pods form more than one cluster, so a restart may lose data.';
  if (votingSets(rolling).flatMap(desiredPodsOf).length < lastKnownVoters(facts, settings).quorum)
    return 'Too few pods are desired for a quorum, and a restarted pod may not respond until there is one.';
  const risks = steps.map((step) => seedRemains(step, rolling)?.message ?? spreadsFailure(step, rolling));
  return risks.find((risk) => risk !== undefined);
}

/** Up to Kubernetes 1.36, the controller stops only at a failed pod above the next one. The guard may have begun lower. */
function spreadsFailure(step: RolloutStep, rolling: RolloutContext): string | undefined {
  const failed = lowerPods(step)
    .flatMap((name) => runningPod(name, rolling.context.facts) ?? [])
    .find((pod) => !isOutdated(pod, step.set) && pod.ready !== true && failedBesideQuorum(pod, rolling));
  return (
    failed && `The template has failed on pod ${failed.name}, and Kubernetes may give it to pod ${step.pod.name} too.`
  );
}

/** False if the controller of every Kubernetes version would wait too, so that a bypass cannot help. */
export function wouldContinue(set: SetFacts, { context: { facts } }: RolloutContext): boolean {
  if (set.strategy === 'Recreate') return false;
  if (runningPods(set, facts).some((pod) => lacksPvc(pod, set))) return false;
  if (desiredPodsOf(set).every((name) => isReady(name, facts))) return true;
  return set.isParallel === true && outdatedPods(set, facts).some(({ pod }) => pod.ready !== true);
}
