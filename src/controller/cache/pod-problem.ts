import { field } from '../../kube/kube-object.ts';
import type * as k8s from '../../kube/models.ts';
import type { PodFacts } from '../../membership/model/observation.ts';
import { crashLoop, nodeLost, unschedulable } from '../../membership/model/pod-problem.ts';
import { listIn } from './pod-template.ts';

/** See `PodFacts.problem`. */
export function problemIn(podStatus: k8s.PodStatus | undefined): string | undefined {
  const phase = field(podStatus, 'phase');
  if (phase === 'Failed' || phase === 'Succeeded') return reasonIn(podStatus) ?? phase;
  const scheduled = conditionIn(podStatus, 'PodScheduled');
  if (field(scheduled, 'status') === 'False') return reasonIn(scheduled) ?? unschedulable;
  if (isOnLostNode(podStatus)) return nodeLost;
  return (['initContainerStatuses', 'containerStatuses'] as const)
    .flatMap((name) => listIn(field(podStatus, name)))
    .map(containerProblem)
    .find((problem) => problem !== undefined);
}

/** The container whose crashes have a cause other than the store's own failure. */
export function crashIn(
  podStatus: k8s.PodStatus | undefined,
): Pick<PodFacts, 'outOfMemory' | 'failingInit'> | undefined {
  const init = listIn(field(podStatus, 'initContainerStatuses')).find(lastCrashOf);
  const crashed = init ? [init] : listIn(field(podStatus, 'containerStatuses')).filter(lastCrashOf);
  const name = field(crashed[0], 'name');
  if (typeof name !== 'string') return undefined;
  // A sidecar that lacks memory does not explain why the store exits too.
  if (crashed.every((each) => reasonIn(lastCrashOf(each)) === 'OOMKilled')) return { outOfMemory: name };
  return init && { failingInit: name };
}

/** The same while the container is terminated, waits, and runs for a moment, so that the status does not change with that. */
function lastCrashOf(container: k8s.ContainerStatus) {
  if (field(container, 'ready') === true) return undefined;
  const exit = field(field(container, 'state'), 'terminated') ?? field(field(container, 'lastState'), 'terminated');
  return field(exit, 'exitCode') === 0 ? undefined : exit;
}

/**
 * The node controller marks the pods of a node that is not Ready by their Ready condition alone. The kubelet leaves
 * ContainersReady True only for a readiness gate, and says so.
 */
function isOnLostNode(podStatus: k8s.PodStatus | undefined): boolean {
  if (reasonIn(podStatus) === nodeLost) return true;
  const ready = conditionIn(podStatus, 'Ready');
  return (
    field(ready, 'status') === 'False' &&
    reasonIn(ready) !== 'ReadinessGatesNotReady' &&
    field(conditionIn(podStatus, 'ContainersReady'), 'status') === 'True'
  );
}

/** The kubelet alternates between the reasons for one problem. A single name keeps the status from changing with it. */
function containerProblem(container: k8s.ContainerStatus): string | undefined {
  const state = field(container, 'state');
  const exit = field(state, 'terminated');
  if (exit !== undefined && field(exit, 'exitCode') !== 0) return crashLoop;
  const reason = reasonIn(field(state, 'waiting'));
  if (reason === 'ContainerCreating' || reason === 'PodInitializing') return undefined;
  return reason === 'ErrImagePull' ? 'ImagePullBackOff' : reason;
}

function conditionIn(podStatus: k8s.PodStatus | undefined, type: string): k8s.PodCondition | undefined {
  return listIn(field(podStatus, 'conditions')).find((condition) => field(condition, 'type') === type);
}

/** Only a single word enters messages. */
function reasonIn(state: Pick<k8s.PodCondition, 'reason'> | undefined): string | undefined {
  const reason = field(state, 'reason');
  return typeof reason === 'string' && /^[A-Za-z]{1,64}$/.test(reason) ? reason : undefined;
}
