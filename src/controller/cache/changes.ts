import { isDeepStrictEqual } from 'node:util';

import type { RaftClusterStatus } from '../../api/raftcluster.ts';
import { isSameRequest } from '../../api/annotations.ts';
import { isReadable } from './projections.ts';
import type { CachedCluster, ReadableCluster, ReportableCluster } from './projections.ts';

// Whether a RaftCluster has changed. Each caller tolerates different changes:
//
//                        UID  generation  deletion  request annotations  status
//   isSameIntent         -    yes         yes       yes                  -
//   isSameRemovalRecord  -    -           -         -                    the identity of the removal record
//   isSameSpec           yes  yes         -         -                    -
//   isSameAfterPoll      yes  yes         -         yes                  removal, removals, scaling
//   isSameFence          yes  yes         yes       -                    every field that a decision reads
//   isSameExceptLabels   yes  yes         yes       -                    all of it

/** For watch events: false if a user changed something that needs a reconcile. */
export function isSameIntent(before: CachedCluster, after: CachedCluster): boolean {
  return (
    before.metadata.generation === after.metadata.generation &&
    isSameDeletion(before, after) &&
    isSameRequest(before.metadata.annotations, after.metadata.annotations)
  );
}

/** For watch events: a record that another replica writes or closes changes what a reconcile would do. */
export function isSameRemovalRecord(before: CachedCluster, after: CachedCluster): boolean {
  return removalIdOf(before) === removalIdOf(after);
}

/** For uncached reads: whether `after` is the same object, with the spec that the reconcile began with. */
export function isSameSpec(before: CachedCluster, after: CachedCluster): boolean {
  return before.uid === after.uid && before.metadata.generation === after.metadata.generation;
}

/** Whether a reconcile may continue with the version that the watch delivered while the store was being polled. */
export function isSameAfterPoll(before: ReadableCluster, after: CachedCluster): after is ReadableCluster {
  return (
    isSameSpec(before, after) &&
    isSameRequest(after.metadata.annotations, before.metadata.annotations) &&
    isReadable(after) &&
    isDeepStrictEqual(recordsOf(before.status), recordsOf(after.status))
  );
}

/** Whether a record may be written again after a conflict. Labels, annotations and informational status may differ. */
export function isSameFence(before: ReadableCluster, after: CachedCluster): after is ReportableCluster {
  return (
    !('invalid' in after.status) &&
    isSameSpec(before, after) &&
    isSameDeletion(before, after) &&
    isDeepStrictEqual(decisionInputsOf(before.status), decisionInputsOf(after.status))
  );
}

/** Whether a status may be written again after a conflict. Only labels and annotations may differ. */
export function isSameExceptLabels(before: ReportableCluster, after: CachedCluster): boolean {
  return isSameSpec(before, after) && isSameDeletion(before, after) && isDeepStrictEqual(before.status, after.status);
}

/** Something that a reconcile read has changed since. Nothing was sent and nothing failed: the key is requeued. */
export class StaleReadError extends Error {
  override readonly name = 'StaleReadError';
}

function isSameDeletion(before: CachedCluster, after: CachedCluster): boolean {
  return before.metadata.deletionTimestamp === after.metadata.deletionTimestamp;
}

function removalIdOf({ status }: CachedCluster): string {
  return 'invalid' in status ? 'invalid' : `${status.removal?.holder} ${status.removal?.startedAt}`;
}

function recordsOf({ removal, removals, scaling }: RaftClusterStatus): readonly unknown[] {
  return [removal, removals, scaling];
}

/** The cache may have lagged for long, so another replica may have recorded a later leader or other StatefulSets. */
function decisionInputsOf({ statefulSets = [], deletionGuard, ...status }: RaftClusterStatus): readonly unknown[] {
  const { removal, removals, pendingRemovals, scaling, leftovers, decommissioned, term, leaderPodUid, disks } = status;
  const sets = statefulSets.map(({ name, uid, confirmedMemberId }) => [name, uid, confirmedMemberId]);
  const records = [removal, removals, pendingRemovals, scaling, leftovers, decommissioned];
  const outlived = (status.members ?? []).filter(({ outlivedPod }) => outlivedPod === true).map(({ id }) => id);
  return [records, term, leaderPodUid, disks, sets, deletionGuard, outlived];
}
