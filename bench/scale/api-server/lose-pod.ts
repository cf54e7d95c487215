import { keyOf, podsEach, uidOf } from '../objects/numbering.ts';
import type { Kind } from './kind.ts';

/** Deletes a pod at once, as after the loss of its node. Its StatefulSet creates another, which stays Pending. */
export function losePod(sets: Kind, pods: Kind, cluster: number, ordinal: number): void {
  const key = keyOf(cluster, ordinal);
  const [set, pod] = [sets.get(keyOf(cluster)), pods.get(key)];
  if (!set || !pod) throw new Error(`no pod ${key}`);
  pods.put(key, pod, 'DELETED');
  const metadata = { ...pod.metadata, uid: uidOf(4, cluster * podsEach + ordinal) };
  pods.put(key, { ...pod, metadata, status: { phase: 'Pending' } }, 'ADDED');
  const ready = { readyReplicas: podsEach - 1, availableReplicas: podsEach - 1 };
  sets.put(keyOf(cluster), { ...set, status: { ...(set['status'] as object), ...ready } });
}
