import type { RaftClusterStatus } from '../api/raftcluster.ts';
import type { Facts } from './model/observation.ts';
import type { Context } from './state/context.ts';

/**
 * Whether the cluster is healthy, with nothing in progress that time alone could change. The caller rules out actions
 * and timers.
 */
export function isAtRest({ facts, memory }: Pick<Context, 'facts' | 'memory'>, status: RaftClusterStatus): boolean {
  const { conditions, absentees, pendingRemovals, dataCheck, waits } = status;
  const isTrue = (type: string) => conditions?.find((each) => each.type === type)?.status === 'True';
  const open = [pendingRemovals, dataCheck, memory.unsettled, waits, memory.refusedBudget];
  return (
    (facts.isSteady === true || facts.isSteady === 'samePoll') &&
    isTrue('Ready') &&
    !isTrue('Reconciling') &&
    !isTrue('Stalled') &&
    absentees?.length === 0 &&
    memory.absenceTimers.size === 0 &&
    open.every((each) => each === undefined) &&
    memory.isWritingBudget !== true &&
    !hasUnwatchedFacts(facts)
  );
}

/** These can change without a watch event, and a recheck does not read them. */
function hasUnwatchedFacts({ pvcs, disks, placement, replicaPlacement, comparison, tokenExpiresAt }: Facts): boolean {
  const unwatched = pvcs ?? disks ?? placement ?? replicaPlacement ?? tokenExpiresAt;
  return unwatched !== undefined || (comparison?.kind ?? 'skipped') !== 'skipped';
}
