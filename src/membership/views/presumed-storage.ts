import { desiredPodsOf } from '../model/observation.ts';
import type { Facts, PodFacts, SetFacts } from '../model/observation.ts';
import type { PodStorage } from '../model/storage.ts';
import { deletingPvcsOf, pvcsOf } from './volumes.ts';

/** What a restart does to a pod whose storage was not read, as far as the other facts show. Only advice depends on it. */
export function presumedStorage(pod: PodFacts, set: SetFacts, facts: Facts): PodStorage {
  const pvcs = pvcsOf(set, pod.name);
  if (pod.pvcVolumes === '') return { kind: 'volatile', cause: 'it has no PVC' };
  if (pod.hasDataOutsidePvcs === true) return { kind: 'volatile', cause: 'its data directory is not on a PVC' };
  if (pvcs.length === 0) return { kind: 'unknown', cause: 'its StatefulSet has no volumeClaimTemplates' };
  const watched = deletingPvcsOf(pod.name, facts);
  const deleting = watched?.[0] ?? pvcs.find((name) => isGoing(name, facts));
  if (deleting !== undefined) return { kind: 'deleting', cause: `PVC ${deleting} is being deleted` };
  if (set.deletesClaims === true && !desiredPodsOf(set).includes(pod.name))
    return { kind: 'deleting', cause: 'its StatefulSet has whenScaled: Delete' };
  if (pod.hasEmptyDir === true) return { kind: 'unknown', cause: 'its data directory may be on an emptyDir' };
  if (pod.revision !== set.revision) return { kind: 'unknown', cause: 'the new template may keep it in another place' };
  const unread = watched ? undefined : pvcs.find((name) => typeof facts.pvcs?.get(name) !== 'object');
  return unread === undefined
    ? { kind: 'kept' }
    : { kind: 'unknown', cause: `PVC ${unread} was not read, and may be Terminating` };
}

function isGoing(name: string, { pvcs }: Facts): boolean {
  const pvc = pvcs?.get(name);
  return typeof pvc === 'object' ? pvc.isDeleting === true : pvc === 'absent';
}
