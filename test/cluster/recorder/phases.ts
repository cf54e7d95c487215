import type * as k8s from '../../../src/kube/models.ts';
import type { Recorded } from './recordings.ts';

/** Seconds. Whether a shorter phase is ever reported depends on when the kubelet syncs. */
const lasting = 20;

export function phaseOf({ state, lastState, ready }: k8s.ContainerStatus): string {
  const now = state?.running
    ? words('running', ready === true ? 'ready' : 'unready')
    : words(state?.waiting ? 'waiting' : 'terminated', (state?.waiting ?? state?.terminated)?.reason);
  return words(now, lastState?.terminated && `after ${lastState.terminated.reason}`);
}

/**
 * How a new run of one case differs from the committed recordings, as sentences. A phase that lasted in that case must recur.
 * One that lasts now must be in some recording, or else no diagnosis was tested on it.
 */
export function differences(
  name: string,
  fresh: readonly Recorded[],
  committed: readonly Recorded[],
): readonly string[] {
  const before = committed.filter((each) => each.case === name);
  const lost = lastingPhases(before).difference(new Set(fresh.flatMap(phasesIn)));
  const added = lastingPhases(fresh).difference(new Set(committed.flatMap(phasesIn)));
  return [
    ...lost.values().map((phase) => `no longer reported: ${phase}`),
    ...added.values().map((phase) => `newly reported: ${phase}`),
  ];
}

function lastingPhases(recording: readonly Recorded[]): ReadonlySet<string> {
  const lasts = ({ at }: Recorded, index: number) => (recording[index + 1]?.at ?? Infinity) - at >= lasting;
  return new Set(recording.filter(lasts).flatMap(phasesIn));
}

/** What a status says about the pod and its containers, without names, times, messages and counts. */
function phasesIn({ status }: Recorded): readonly string[] {
  const { phase, reason, initContainerStatuses = [], containerStatuses = [] } = status;
  // The kubelet deletes the containers of an evicted pod, sometimes before it has read how they ended.
  const containers = reason === 'Evicted' ? [] : [...initContainerStatuses, ...containerStatuses];
  return [words('pod', phase, reason), ...containers.map(phaseOf)];
}

function words(...parts: readonly (string | undefined)[]): string {
  return parts.filter(Boolean).join(' ');
}
