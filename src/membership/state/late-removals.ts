import { formatTime, parseTime } from '../../ports/wall-time.ts';
import type { Finished } from '../model/records.ts';
import type { Context } from './context.ts';
import { finish, whereIn } from './record.ts';
import { recentStart } from './remembered.ts';

/**
 * `status.removals`, with `NotRemoved` corrected where the member has since left the committed configuration. That applies to
 * a member's last attempt, for an hour or for as long as its request is pending.
 */
export function withLateRemovals(context: Context): readonly Finished[] {
  const { facts, judgement, state, now } = context;
  const { removal: open, removals = [], pendingRemovals = [] } = facts.cluster.status;
  const { committed } = state;
  if (!committed) return removals;
  return removals.map((removal) => {
    const { member, startedAt, finishedAt, result } = removal;
    if (result === 'Removed' || judgement.configuration.some(({ id }) => id === member)) return removal;
    const isLast = open?.member !== member && removals.findLast((each) => each.member === member) === removal;
    const isPending = pendingRemovals.some((request) => request.startedAt === startedAt);
    if (!isLast || !(isPending || recentStart(removal, now.wall) !== undefined)) return removal;
    const evidence = `absent from ${whereIn(committed)}, although it was still listed at ${finishedAt}`;
    return { ...finish(context, removal, removal, 'Removed', evidence), ...dataExpiry(removal, context) };
  });
}

/** The store no longer says whether this member was a writer, so any voter counts if the remaining ones do. */
function dataExpiry({ suffrage, finishedAt }: Finished, { traits: { data }, state, now }: Context) {
  const isAtRisk =
    data.kind === 'files' && suffrage === undefined && state.leader?.view.mayHoldUnpublished !== undefined;
  return isAtRisk && { dataExpiresAt: formatTime((parseTime(finishedAt) ?? now.wall) + data.retention) };
}
