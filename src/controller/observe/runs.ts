import { field } from '../../kube/kube-object.ts';
import type { PodFacts } from '../../membership/model/observation.ts';
import { parseTime } from '../../ports/wall-time.ts';

/**
 * The kubelet resets its restart backoff after a run this long. A start script that hangs until a probe kills it runs for
 * minutes. Milliseconds.
 */
const shortRun = 600_000;
/** The kubelet starts a container again at once: a single early end is nothing yet. */
const fewestRestarts = 2;

/** Whether a container of the pod has been started again and again, and its last run was over soon. */
export function endsSoon(podStatus: unknown): boolean {
  return ['containerStatuses', 'initContainerStatuses'].some((name) => listIn(podStatus, name).some(endedSoon));
}

/** Whether the pod is Failed or Succeeded, and so will not run again. */
export function hasEnded(podStatus: unknown): boolean {
  const phase = field(podStatus, 'phase');
  return phase === 'Failed' || phase === 'Succeeded';
}

/** See `PodFacts.stopped`. A container without a reported state may be running. */
export function stoppedContainers(pod: unknown): PodFacts['stopped'] {
  const status = field(pod, 'status');
  const statuses = listIn(status, 'containerStatuses');
  if (statuses.length === 0) return field(status, 'phase') === 'Pending' || hasEnded(status) ? 'all' : undefined;
  const stopped = statuses
    .filter((container) => ['waiting', 'terminated'].some((state) => field(field(container, 'state'), state)))
    .map((container) => field(container, 'name'));
  if (stopped.length === 0) return undefined;
  if (stopped.length === statuses.length) return 'all';
  return listIn(field(pod, 'spec'), 'containers')
    .filter((container) => stopped.includes(field(container, 'name')))
    .flatMap((container) => listIn(container, 'ports').map((port) => Number(field(port, 'containerPort'))));
}

function listIn(value: unknown, name: string): readonly unknown[] {
  const list = field(value, name);
  return Array.isArray(list) ? list : [];
}

function endedSoon(container: unknown): boolean {
  const restarts = field(container, 'restartCount');
  if (typeof restarts !== 'number' || restarts < fewestRestarts) return false;
  const last = field(field(container, 'lastState'), 'terminated');
  const [start, end] = [timeIn(last, 'startedAt'), timeIn(last, 'finishedAt')];
  return start !== undefined && end !== undefined && end - start <= shortRun;
}

function timeIn(state: unknown, name: string): number | undefined {
  const time = field(state, name);
  return typeof time === 'string' ? parseTime(time) : undefined;
}
