import { field } from '../../kube/kube-object.ts';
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
  return ['containerStatuses', 'initContainerStatuses'].some((name) => {
    const containers = field(podStatus, name);
    return Array.isArray(containers) && containers.some(endedSoon);
  });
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
