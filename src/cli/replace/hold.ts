/** Keeps a deleted pod Terminating, so that neither its container nor its successor starts too early. */
import { allowDeletionKey } from '../../api/deletion-guard.ts';
import { holdFinalizer } from '../../api/advice/replacement.ts';
import { podNameLabel } from '../../controller/cache/labels.ts';
import type * as k8s from '../../kube/models.ts';
import { pods } from '../../kube/resource.ts';
import type { Api } from '../kube/api.ts';

export { holdFinalizer };

export function isHeld(pod: k8s.Pod): boolean {
  return pod.metadata.finalizers?.includes(holdFinalizer) === true;
}

/**
 * Fails with a conflict if the pod has changed since it was read. The finalizer marks an override of the deletion guard as
 * ours, so one write removes both.
 */
export async function setHold(api: Api, pod: k8s.Pod, holds: boolean): Promise<void> {
  const { namespace = '', name, resourceVersion, finalizers: present = [] } = pod.metadata;
  const finalizers = [...present.filter((each) => each !== holdFinalizer), ...(holds ? [holdFinalizer] : [])];
  const annotations = holds ? {} : { [allowDeletionKey]: null };
  await api.patch(pods, { namespace, name }, { metadata: { resourceVersion, finalizers, annotations } });
}

/** Lists instead of getting, which needs no further permission. */
export async function findPod(api: Api, namespace: string, name: string): Promise<k8s.Pod | undefined> {
  const found = await api.list(pods, { namespace, labelSelector: `${podNameLabel}=${name}` });
  return found.find(({ metadata }) => metadata.name === name);
}
