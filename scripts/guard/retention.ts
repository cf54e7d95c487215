import { manualManager } from '../../src/api/manual-change.ts';

/** CEL: whether Kubernetes deletes the PVCs of this StatefulSet on that event. */
export function deletesPvcs(set: 'object' | 'oldObject', event: 'whenScaled' | 'whenDeleted'): string {
  return `${set}.spec.?persistentVolumeClaimRetentionPolicy.?${event}.orValue('') == 'Delete'`;
}

const retain = JSON.stringify({ spec: { persistentVolumeClaimRetentionPolicy: { whenScaled: 'Retain' } } });

/** CEL: what `whenScaled: Delete` does, and the command that changes it. */
export const retentionAdvice = [
  "' With persistentVolumeClaimRetentionPolicy.whenScaled: Delete, a scale-down deletes the PVCs of the dropped pods. ' +",
  "'To keep them, first run ' +",
  `'\`kubectl patch statefulset ' + oldObject.metadata.name + ' -n ' + request.namespace + ' --field-manager=${manualManager} -p \\'${retain}\\'\`.'`,
].join('\n');
