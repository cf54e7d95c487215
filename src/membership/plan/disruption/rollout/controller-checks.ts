import { text } from '../../../../api/advice/text.ts';
import { isShrinking } from '../../../assess/min-safe-replicas.ts';
import { symptom } from '../../../model/explanation.ts';
import { desiredPodsOf } from '../../../model/observation.ts';
import type { PodFacts, SetFacts } from '../../../model/observation.ts';
import { isReady, runningPod } from '../budget/guard-context.ts';
import { isObserved } from '../budget/outdated-pods.ts';
import type { RolloutStep } from '../budget/outdated-pods.ts';
import { wait } from './hold.ts';
import type { Hold, PodChecks } from './hold.ts';
import { isBroken, severity, severityOf } from './pod-health.ts';
import type { RolloutContext } from './pod-health.ts';

/** The StatefulSet controller will recreate the pod at once, and the StatefulSet's own pace is kept. */
export const controllerChecks = [
  ['rollsOnePod', rollsOnePod],
  ['specObserved', specObserved],
  ['lowerPodsReady', lowerPodsReady],
  ['lowerPodsHavePvcs', lowerPodsHavePvcs],
  ['notShrinking', notShrinking],
  ['minReadyElapsed', minReadyElapsed],
] as const satisfies PodChecks;

function rollsOnePod({ set }: RolloutStep): Hold | undefined {
  if (set.strategy !== 'Recreate') return undefined;
  return wait(
    text`The Recreate strategy would stop every voter at once. ${symptom({ kind: 'RecreateStrategy', statefulSet: set.name })}`,
  );
}

const unsettled = wait('The StatefulSet is still being scaled or updated.');

function specObserved({ set }: RolloutStep): Hold | undefined {
  return isObserved(set) ? undefined : unsettled;
}

function lowerPodsReady(step: RolloutStep, rolling: RolloutContext): Hold | undefined {
  const unready = lowerPods(step).find((name) => !isReady(name, rolling.context.facts));
  if (step.set.isParallel === true || unready === undefined) return undefined;
  const cause = `Pod ${unready} is not Ready. With OrderedReady, no later pod is recreated until it is.`;
  if (severityOf(unready, rolling) !== severity.impaired) return wait(cause);
  return wait(text`${cause} ${symptom({ kind: 'ProbeTooStrict', statefulSet: step.set.name })}`);
}

/**
 * The controller tries to add a missing PVC to a running pod, which the API server refuses. That ends each sync before any
 * higher pod is created (kubernetes/kubernetes#141876).
 */
function lowerPodsHavePvcs(step: RolloutStep, { context: { facts } }: RolloutContext): Hold | undefined {
  const blocking = lowerPods(step)
    .flatMap((name) => runningPod(name, facts) ?? [])
    .find((pod) => lacksPvc(pod, step.set));
  if (!blocking) return undefined;
  const unreplaced = symptom({ kind: 'PodsPredatePvc', statefulSet: step.set.name });
  const cause = `Pod ${blocking.name} lacks a PVC of volumeClaimTemplates, so Kubernetes recreates no later pod until it is replaced.`;
  return wait(blocking.revision === step.set.revision ? text`${cause} ${unreplaced}` : cause);
}

/** The pod predates one of the volumeClaimTemplates, as after the StatefulSet was orphaned and created again. */
export function lacksPvc({ pvcVolumes }: PodFacts, { claims }: SetFacts): boolean {
  return claims.some((claim) => pvcVolumes?.split(',').includes(claim) === false);
}

export function lowerPods({ set, pod }: RolloutStep): readonly string[] {
  const names = desiredPodsOf(set);
  return names.slice(0, names.indexOf(pod.name));
}

/** The controller scales down before it updates, but may need a broken pod to be fixed for that. */
function notShrinking({ set, pod }: RolloutStep, rolling: RolloutContext): Hold | undefined {
  return !isBroken(pod, rolling) && isShrinking(set, rolling.context.facts.pods) ? unsettled : undefined;
}

function minReadyElapsed({ set, pod }: RolloutStep, rolling: RolloutContext): Hold | undefined {
  const ready = desiredPodsOf(set).filter((name) => isReady(name, rolling.context.facts));
  if (isBroken(pod, rolling) || (set.available ?? Infinity) >= ready.length) return undefined;
  return wait('A pod has not been Ready for minReadySeconds yet.');
}
