import { dataSafe } from './data-checks.ts';
import { delayElapsed, isPlannedDeletion, noHeartbeat, notHeard, notOutlived } from './delay-checks.ts';
import { diskGone, diskNew } from './disk-checks.ts';
import { identity, soleOwner } from './identity-checks.ts';
import { notHibernating, outOfRange, podGone, specObserved, unprotected } from './kubernetes-checks.ts';
import { automatic, backoff, hourlyLimit, nothingInFlight } from './pace-checks.ts';
import { leaderAccepts, minVoters, notLeader, quorumKept, viewsAgree } from './store-checks.ts';
import { refuse } from '../model/check.ts';
import type { CheckTable, Refusal } from '../model/check.ts';
import type { RemovalContext } from '../state/context.ts';
import { silenceTimerOf } from '../state/silence-timers.ts';
import type { Target } from '../state/target.ts';

/**
 * The checks that a removal must pass, in order (docs/development/safety-rules.md). The first failure gives the member
 * its verdict and reason. `soleOwner` is separate from `identity` because `spec.decommission` does not override it. The
 * executor applies the last safeguard, the fence.
 */
export const removalChecks = [
  ['notDeleting', notDeleting],
  ['identity', identity],
  ['soleOwner', soleOwner],
  ['outOfRange', outOfRange],
  ['diskGone', diskGone],
  ['diskNew', diskNew],
  ['unprotected', unprotected],
  ['specObserved', specObserved],
  ['podGone', podGone],
  ['notHibernating', notHibernating],
  ['notOutlived', notOutlived],
  ['notHeard', notHeard],
  ['delayElapsed', delayElapsed],
  ['noHeartbeat', noHeartbeat],
  ['leaderAccepts', leaderAccepts],
  ['viewsAgree', viewsAgree],
  ['quorumKept', quorumKept],
  ['notLeader', notLeader],
  ['minVoters', minVoters],
  ['dataSafe', dataSafe],
  ['backoff', backoff],
  ['hourlyLimit', hourlyLimit],
  ['nothingInFlight', nothingInFlight],
  ['automatic', automatic],
] as const satisfies CheckTable<Target, RemovalContext>;

/**
 * Whether the member's pod is scaled away and deleted, and the removal delay has elapsed, even if another check blocks
 * the removal. After a planned step the store may take longer to notice. That is expected, so the member is not
 * reported as dead until then.
 */
export function isDead(target: Target, context: RemovalContext): boolean {
  // A member that was dead may have returned under an address in another cluster.
  if (!target.podOrdinal && target.decommission !== 'open') return false;
  const goneChecks = [outOfRange, specObserved, podGone, notHibernating, notOutlived, notHeard];
  if (goneChecks.some((check) => check(target, context))) return false;
  // A break makes the member wait again, but only a sign of life withdraws what the status shows.
  const row = context.facts.cluster.status.members?.find(({ id }) => id === target.id);
  const wasDead = row?.dead === true || row?.reason === 'ObserveOnly';
  if (wasDead && silenceTimerOf(target, context.memory)?.heardAt === undefined) return true;
  return (
    !delayElapsed(target, context) &&
    !(isPlannedDeletion(target, context) && noHeartbeat(target, context)?.reason === 'Settling')
  );
}

/** An invalid spec never reaches the checks: see `invalidSpecStatus`. */
function notDeleting(_: Target, { facts }: RemovalContext): Refusal | undefined {
  return facts.cluster.deleting ? refuse('Blocked', 'InvalidSpec', 'The RaftCluster is being deleted.') : undefined;
}
