import { allowDeletionKey } from '../../../api/deletion-guard.ts';
import type * as k8s from '../../../kube/models.ts';
import { persistentVolumeClaims } from '../../../kube/resource.ts';
import type { Api } from '../../kube/api.ts';
import { retryConflicts } from '../../operation/conflicts.ts';
import { removeOverride } from '../../operation/guarded-deletion.ts';
import { findPod, isHeld, setHold } from '../hold.ts';
import type { ReplacementRecord } from '../record.ts';

export interface Unfinished {
  readonly namespace: string;
  readonly pod: string;
  /** The names of all its PVCs. */
  readonly pvcs: readonly string[];
  /** Those with the old data. */
  readonly pvcUids: ReplacementRecord['pvcUids'];
  /** Its member is removed, or a deletion of its PVC may still take effect. */
  readonly cannotReturn: boolean;
}

export const hookEffect = 'If its preStop hook has removed its member, it cannot rejoin with that data.';

type Result = 'untouched' | 'released' | 'stopped';

/**
 * Removes what an unfinished replacement has left on a pod and its PVCs. A stopped pod is released only if it can return with
 * its data and its vote, because an empty pod must not start unless a quorum is verified.
 */
export async function rollBack(api: Api, unfinished: Unfinished): Promise<Result> {
  return retryConflicts(async () => tryRollBack(api, unfinished));
}

async function tryRollBack(
  api: Api,
  { namespace, pod: name, pvcs, pvcUids, cannotReturn }: Unfinished,
): Promise<Result> {
  const all = await Promise.all(pvcs.map(async (pvc) => api.find(persistentVolumeClaims, { namespace, name: pvc })));
  const intact = all
    .filter((pvc) => pvc !== undefined)
    .filter(({ metadata }) => pvcUids.includes(metadata.uid) && metadata.deletionTimestamp === undefined);
  for (const { metadata } of intact.filter(hasOverride)) await removeOverride(api, 'pvc', { ...metadata, namespace });
  const pod = await findPod(api, namespace, name);
  if (!pod || !isHeld(pod)) return 'untouched';
  const isTerminating = pod.metadata.deletionTimestamp !== undefined;
  if (isTerminating && (cannotReturn || intact.length === 0 || intact.length < pvcUids.length)) return 'stopped';
  await setHold(api, pod, false);
  return isTerminating ? 'released' : 'untouched';
}

function hasOverride({ metadata }: { readonly metadata: k8s.Metadata }): boolean {
  return metadata.annotations?.[allowDeletionKey] !== undefined;
}
