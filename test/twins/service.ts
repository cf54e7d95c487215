import type { RunningPod } from '../testbed/node-agent/agent.ts';
import { isReady, type Pod } from './cluster-view.ts';

/** The processes to which a Service sends clients: those whose pods Kubernetes holds to be Ready. */
export function endpointsAmong(running: readonly RunningPod[], pods: readonly Pod[]): readonly RunningPod[] {
  return running.filter(({ uid }) => pods.some((pod) => pod.metadata.uid === uid && isReady(pod)));
}
