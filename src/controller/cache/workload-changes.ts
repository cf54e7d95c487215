import type { CachedPod, CachedSet } from './projections.ts';

// What a watch event of a StatefulSet or a pod has changed.

/** False if the update could put an ordinal out of range. */
export function isSameRange(before: CachedSet, after: CachedSet): boolean {
  return (
    before.generation === after.generation &&
    before.observedGeneration === after.observedGeneration &&
    before.deleting === after.deleting
  );
}

/** Most pod updates affect no decision. Neither does readiness, but a change in it is a good moment to poll. */
export function isSamePod(before: CachedPod, after: CachedPod): boolean {
  return (
    before.terminating === after.terminating &&
    before.isBeingReplaced === after.isBeingReplaced &&
    before.ip === after.ip &&
    before.ownerUid === after.ownerUid &&
    before.ready === after.ready &&
    before.problem === after.problem
  );
}

/** Whether the process in the pod may be the one that was a live voter. */
export function mayBeSameProcess(before: CachedPod, after: CachedPod | undefined): boolean {
  return after?.uid === before.uid && (after.ready || !before.ready);
}
