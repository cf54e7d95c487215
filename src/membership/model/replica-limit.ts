import { limits } from '../../api/limits.ts';
import type { InvalidSettings, SetFacts } from './observation.ts';
import type { Settings } from './settings.ts';

/**
 * Refuses replica counts above `limits.replicas`. Decisions list the desired pods, so one huge count would exhaust the memory
 * that all RaftClusters share.
 */
export function exceededReplicaLimit(
  { statefulSets, size }: Settings,
  setOf: (name: string) => SetFacts | undefined,
): InvalidSettings | undefined {
  const supported = `and the operator supports at most ${limits.replicas}`;
  if (size && size.replicas > limits.replicas)
    return { invalid: `spec.replicas is ${size.replicas}, ${supported}. Lower it.` };
  for (const { set: name } of statefulSets) {
    const replicas = setOf(name)?.replicas ?? 0;
    if (replicas > limits.replicas)
      return { invalid: `StatefulSet ${name} has ${replicas} replicas, ${supported}. Scale it back down.` };
  }
  return undefined;
}
