import type * as k8s from '../../../src/kube/models.ts';
import type { Recorded } from './recordings.ts';

/** Seconds. Whether a shorter phase is ever reported depends on when the kubelet syncs. */
const lasting = 8;

/** What a status says about the pod and each of its containers, without times, messages and counts. */
export function phasesIn({ status }: Pick<Recorded, 'status'>): readonly string[] {
  const containers = [...(status.initContainerStatuses ?? []), ...(status.containerStatuses ?? [])];
  return [words('pod', status.phase, status.reason), ...containers.map((each) => words(each.name, phaseOf(each)))];
}

export function phaseOf({ state, lastState, ready }: k8s.ContainerStatus): string {
  const now = state?.running
    ? words('running', ready === true ? 'ready' : 'unready')
    : words(state?.waiting ? 'waiting' : 'terminated', (state?.waiting ?? state?.terminated)?.reason);
  return words(now, lastState?.terminated && `after ${lastState.terminated.reason}`);
}

/** The phases of one case that a run lacks although they last in the other, as sentences. */
export function differences(committed: readonly Recorded[], fresh: readonly Recorded[]): readonly string[] {
  const lacking = (phases: readonly Recorded[], other: readonly Recorded[]) => [
    ...lastingPhases(phases).difference(new Set(other.flatMap(phasesIn))),
  ];
  return [
    ...lacking(committed, fresh).map((phase) => `no longer reported: ${phase}`),
    ...lacking(fresh, committed).map((phase) => `newly reported: ${phase}`),
  ];
}

/** A busy machine draws out the start of a pod, so its phases do not count. */
function lastingPhases(recording: readonly Recorded[]): ReadonlySet<string> {
  const phases = recording.flatMap((each, index) =>
    (recording[index + 1]?.at ?? Infinity) - each.at >= lasting ? phasesIn(each) : [],
  );
  return new Set(phases.filter((phase) => !/ (Pending|ContainerCreating|PodInitializing|unready)$/.test(phase)));
}

function words(...parts: readonly (string | undefined)[]): string {
  return parts.filter(Boolean).join(' ');
}
