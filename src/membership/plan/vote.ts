import { labelOf } from '../../api/label.ts';
import { formatMilliTime } from '../../ports/wall-time.ts';
import { identity } from '../checks/identity-checks.ts';
import { backoff } from '../checks/pace-checks.ts';
import type { Refusal } from '../checks/refusal.ts';
import { led } from '../checks/store-checks.ts';
import type { Context } from '../state/context.ts';
import { hour } from '../state/remembered.ts';
import { safeMargin } from '../assess/min-safe-replicas/set-rows.ts';
import { quorum } from '../views/quorum.ts';
import type { Obstacle, Scene } from './obstacles.ts';
import type { Assessment } from '../assess/assessment.ts';

/**
 * What keeps the vote of a live member from going before its pod. The clauses of the removal rule that ask for its absence
 * cannot hold; who it is, and what the store can do, has to be as sure as for any removal.
 */
export function obstacleToVote(member: Assessment, { context }: Pick<Scene, 'context'>): Obstacle | undefined {
  for (const holds of [identity, led, backoff]) {
    const refusal = holds(member.target, context);
    if (refusal) return obstacleOf(refusal);
  }
  return spared(member, context);
}

/** A leader that is being stopped has a successor soon. */
function obstacleOf({ verdict, reason, message, until }: Refusal): Obstacle {
  return { message, until, isLasting: verdict === 'Blocked' && reason !== 'ViewsDisagree' };
}

/** The others are a quorum of those that are left, whatever else is about to join or to restart. */
function spared({ target, suffrage }: Assessment, context: Context): Obstacle | undefined {
  if (suffrage !== 'Voter') return undefined;
  const margin = safeMargin(context);
  if (margin && margin.live.size - 1 >= quorum(margin.voters.length - 1 + margin.joining) + margin.rolling)
    return undefined;
  return { message: `Too few voters are live for ${labelOf(target)} to go.` };
}

const mostTries = 2;

/** Of a member whose vote stayed each time: an operator that was stopped may have been the reason of one. */
export function wasRefused({ target }: Assessment, { facts, now }: Pick<Context, 'facts' | 'now'>): string | undefined {
  const from = formatMilliTime(now.wall - hour);
  const tries = facts.cluster.status.removals?.filter(
    ({ member, planned, result, finishedAt }) =>
      member === target.id && planned && result === 'NotRemoved' && finishedAt > from,
  );
  const last = tries?.[mostTries - 1];
  return last && `its vote stayed when it was to go; the store answered: ${last.answer}.`;
}
