import { suggestion } from './suggestion.ts';

/** CEL: whether Kubernetes deletes the PVCs of this StatefulSet on that event. */
export function deletesPvcs(set: 'object' | 'oldObject', event: 'whenScaled' | 'whenDeleted'): string {
  return `${set}.spec.?persistentVolumeClaimRetentionPolicy.?${event}.orValue('') == 'Delete'`;
}

/** CEL: what `whenScaled: Delete` does, and the command that changes it. */
export const retentionAdvice = [
  "' With persistentVolumeClaimRetentionPolicy.whenScaled: Delete, a scale-down deletes the PVCs of the dropped pods. ' +",
  "'To keep them, first run ' +",
  `'${suggestion('RetainPvcs', { statefulSet: 'oldObject.metadata.name' })}. If your chart sets it, change it there too.'`,
].join('\n');
