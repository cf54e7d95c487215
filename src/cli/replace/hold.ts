/** Keeps a deleted pod Terminating, so that neither its container nor its successor starts too early. */
import { allowDeletionKey } from '../../api/deletion-guard.ts';
import { podNameLabel } from '../../controller/cache/labels.ts';
import type * as k8s from '../../kube/models.ts';
import { persistentVolumeClaims, pods } from '../../kube/resource.ts';
import type { Api } from '../kube/api.ts';
import { removeOverride } from '../restart/guarded-deletion.ts';

export const holdFinalizer = 'raftcluster.dev/replacement';

export function isHeld(pod: k8s.Pod): boolean {
  return pod.metadata.finalizers?.includes(holdFinalizer) === true;
}

/** Fails with a conflict if the pod has changed since it was read. */
export async function setHold(api: Api, pod: k8s.Pod, holds: boolean): Promise<void> {
  const { namespace = '', name, resourceVersion, finalizers: present = [] } = pod.metadata;
  const finalizers = [...present.filter((each) => each !== holdFinalizer), ...(holds ? [holdFinalizer] : [])];
  await api.patch(pods, { namespace, name }, { metadata: { resourceVersion, finalizers } });
}

/** Lists instead of getting, which needs no further permission. */
export async function findPod(api: Api, namespace: string, name: string): Promise<k8s.Pod | undefined> {
  const found = await api.list(pods, { namespace, labelSelector: `${podNameLabel}=${name}` });
  return found.find(({ metadata }) => metadata.name === name);
}

interface Unfinished {
  readonly namespace: string;
  readonly pod: string;
  /** All its PVCs by name, and those with the data by UID. */
  readonly pvcs: readonly string[];
  readonly dataUids: readonly string[];
  /** Its member is known to be removed, or a deletion of its PVC may still take effect. */
  readonly cannotReturn: boolean;
}

/**
 * Removes what an unfinished replacement has left on a pod and its PVCs. A stopped pod is released only if it can return with
 * its data and its vote, because an empty pod must not start unless a quorum is verified.
 */
export async function undo(api: Api, unfinished: Unfinished): Promise<'untouched' | 'released' | 'stopped'> {
  const { namespace, dataUids, cannotReturn } = unfinished;
  const all = await Promise.all(
    unfinished.pvcs.map(async (name) => api.find(persistentVolumeClaims, { namespace, name })),
  );
  const intact = all
    .filter((pvc) => pvc !== undefined)
    .filter(({ metadata }) => dataUids.includes(metadata.uid) && metadata.deletionTimestamp === undefined);
  for (const { metadata } of intact.filter(hasOverride)) await removeOverride(api, 'pvc', { ...metadata, namespace });
  const pod = await findPod(api, namespace, unfinished.pod);
  if (!pod || !isHeld(pod)) return 'untouched';
  if (pod.metadata.deletionTimestamp === undefined) {
    // The finalizer marks the override as ours, so it is removed last.
    if (hasOverride(pod)) await removeOverride(api, 'pod', { ...pod.metadata, namespace });
    await setHold(api, (await findPod(api, namespace, unfinished.pod)) ?? pod, false);
    return 'untouched';
  }
  if (cannotReturn || intact.length === 0 || intact.length < dataUids.length) return 'stopped';
  await setHold(api, pod, false);
  return 'released';
}

function hasOverride({ metadata }: { readonly metadata: k8s.Metadata }): boolean {
  return metadata.annotations?.[allowDeletionKey] !== undefined;
}
