import type { RaftClusterStatus } from '../../api/raftcluster.ts';
import type { ClusterFacts } from '../model/observation.ts';
import type { Memory } from './memory.ts';

/**
 * Whether all was well at the last look, as the status and the memory have it, every pod is as it should be since, and nobody
 * wants anything new.
 */
export function isCalm(
  { status, generation, requestedAt }: Pick<ClusterFacts, 'status' | 'generation' | 'requestedAt'>,
  { absenceTimers, unsettled }: Memory,
  pods: readonly { readonly ready: boolean; readonly terminating: boolean }[],
): boolean {
  const { removal, scaling, members = [], observedGeneration, lastHandledReconcileAt } = status;
  return (
    observedGeneration === generation &&
    (requestedAt === undefined || requestedAt === lastHandledReconcileAt) &&
    removal === undefined &&
    !isResizing(scaling) &&
    absenceTimers.size === 0 &&
    unsettled === undefined &&
    members.length === pods.length &&
    members.every(({ live, verdict }) => live && verdict === 'Keep') &&
    pods.every(({ ready, terminating }) => ready && !terminating)
  );
}

/** Whether a size is still to be reached, or a new pod is being taken in. */
function isResizing(scaling: RaftClusterStatus['scaling']): boolean {
  if (!scaling) return false;
  const { wanted, replicas, finishedAt, admission } = scaling;
  return replicas !== wanted || finishedAt === undefined || admission !== undefined;
}
