import type { HandoverRisk } from '../../../../api/disruption-guard.ts';
import { clipped } from '../../../../api/limits.ts';
import { counted } from '../../../../api/text.ts';
import { describeOnlySeed } from '../../../assess/seeds.ts';
import { firstFailure } from '../../../model/check.ts';
import { desiredPodsOf } from '../../../model/observation.ts';
import type { PodFacts, SetFacts } from '../../../model/observation.ts';
import { lastKnownVoters } from '../../../views/leaderless-voters.ts';
import { isReady, knownSets, runningPods, votingSets } from '../budget/guard-context.ts';
import { isOutdated, outdatedPods } from '../budget/outdated-pods.ts';
import type { RolloutStep } from '../budget/outdated-pods.ts';
import { lacksPvc } from './controller-checks.ts';
import { dueReplacements } from './controller-work.ts';
import { dataChecks, describeVolatile, keepsNoData } from './data-checks.ts';
import { failedBesideQuorum, severity, severityOf } from './pod-health.ts';
import type { RolloutContext } from './pod-health.ts';
import { replicasRemain, seedRemains } from './stop-rule.ts';

// What the StatefulSet controller would do with a rollout. Only advice, confirmations and warnings depend on it.

/** Judges every way in which the guard steps aside: a bypass, its annotation, a lift and an edit of the spec. */
export function handoverRisk(set: SetFacts, rolling: RolloutContext): HandoverRisk {
  const steps = outdatedPods(set, rolling.context.facts);
  const bypassRisk = dataRiskOf(steps, rolling) ?? outageRiskOf(steps, rolling);
  if (bypassRisk !== undefined) return { bypassRisk: clipped(bypassRisk) };
  const quorumRisk = quorumRiskOf(set, rolling);
  return quorumRisk === undefined ? {} : { quorumRisk: clipped(quorumRisk) };
}

/** The controller goes by readiness, and rolls out every StatefulSet at once. */
function quorumRiskOf(set: SetFacts, rolling: RolloutContext): string | undefined {
  const { facts } = rolling.context;
  const running = (each: SetFacts) =>
    dueReplacements(each, facts).filter(({ name }) => severityOf(name, rolling) < severity.stopped);
  const [pod] = running(set);
  if (!pod) return undefined;
  const next = `Kubernetes would stop pod ${pod.name} next`;
  if (!rolling.verifiedCluster) return `${next}, which is running, and no quorum is verified without it.`;
  const { views, stayingVoters, quorum } = rolling.verifiedCluster;
  const stopped = votingSets(rolling).flatMap(running);
  const lost = views.filter(
    ({ podUid, view }) => stayingVoters.has(view.memberId) && stopped.some(({ uid }) => uid === podUid),
  );
  const left = stayingVoters.size - lost.length;
  if (left < quorum) return `${next}, which leaves ${counted(left, 'live voter')} for a quorum of ${quorum}.`;
  const hold = replicasRemain({ set, pod }, rolling);
  return hold && `${next}. ${hold.message}`;
}

/** The first data that may be lost. The controller does not wait until an empty pod has caught up. */
export function dataRiskOf(steps: readonly RolloutStep[], rolling: RolloutContext): string | undefined {
  const risks = steps.map((step) => {
    if (keepsNoData(step.pod, rolling.context)) return undefined;
    return firstFailure(dataChecks, step, rolling)?.risk ?? describeVolatile(step.pod, rolling.context);
  });
  return risks.find((risk) => risk !== undefined);
}

/** Why the store may stay down, or a member short. Another remedy is better then. */
export function outageRiskOf(steps: readonly RolloutStep[], rolling: RolloutContext): string | undefined {
  const { facts, settings, state } = rolling.context;
  if (state.problem?.reason === 'SplitBrain') return 'The pods form more than one cluster, so a restart may lose data.';
  if (votingSets(rolling).flatMap(desiredPodsOf).length < lastKnownVoters(facts, settings).quorum)
    return 'Too few pods are desired for a quorum, and a restarted pod may not respond until there is one.';
  const onlySeed = steps.find((step) => seedRemains(step, rolling));
  if (onlySeed) return describeOnlySeed(onlySeed.pod.name);
  const failed = failedNewPod(rolling);
  return failed && `Pod ${failed} has the current template and is failing, so a pod that is replaced may not return.`;
}

/**
 * A new pod that does not start shows that the next one may not either. The cause may be a ConfigMap that all StatefulSets
 * share. The controller ignores the other StatefulSets, and up to Kubernetes 1.36 also the pods below the next one.
 */
export function failedNewPod(rolling: RolloutContext): string | undefined {
  const { facts } = rolling.context;
  const updatedIn = (set: SetFacts) => runningPods(set, facts).filter((pod) => !isOutdated(pod, set));
  const failed = votingSets(rolling)
    .flatMap(updatedIn)
    .find((pod) => hasFailedToStart(pod, rolling));
  // Other pods may never be live, and may have failed long before. They count only if they stop a rollout of their own.
  const stopped = knownSets(rolling.context)
    .filter((set) => outdatedPods(set, facts).length > 0)
    .flatMap(updatedIn)
    .find(({ name }) => severityOf(name, rolling) === severity.stopped);
  return (failed ?? stopped)?.name;
}

function hasFailedToStart(pod: PodFacts, rolling: RolloutContext): boolean {
  if (severityOf(pod.name, rolling) === severity.stopped) return true;
  return pod.ready !== true && failedBesideQuorum(pod, rolling);
}

/** False if the controller of every Kubernetes version would wait too, so that a bypass cannot help. */
export function wouldContinue(set: SetFacts, { context: { facts } }: RolloutContext): boolean {
  if (set.strategy === 'Recreate') return false;
  if (runningPods(set, facts).some((pod) => lacksPvc(pod, set))) return false;
  if (desiredPodsOf(set).every((name) => isReady(name, facts))) return true;
  return set.isParallel === true && outdatedPods(set, facts).some(({ pod }) => pod.ready !== true);
}
