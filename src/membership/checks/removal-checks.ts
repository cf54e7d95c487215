import { dataSafe } from './data-checks.ts';
import { diskGone, diskNew } from './disk-checks.ts';
import { identity, soleOwner } from './identity-checks.ts';
import {
  delayElapsed,
  isPlannedDeletion,
  notHibernating,
  outOfRange,
  podGone,
  specObserved,
  unprotected,
} from './kubernetes-checks.ts';
import { automatic, backoff, hourlyLimit, nothingInFlight } from './pace-checks.ts';
import { leaderAccepts, minVoters, noHeartbeat, notLeader, quorumKept, viewsAgree } from './store-checks.ts';
import { refuse } from './check.ts';
import type { CheckTable, Refusal } from './check.ts';
import type { Context } from '../state/context.ts';
import type { Target } from '../state/target.ts';

/**
 * The removal rule, §3, in its order; `soleOwner` is a part of `identity` that explicit intent does not replace. A
 * member's verdict and reason are those of the first clause that does not hold. The fence, the last clause, is kept by
 * whoever sends.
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
] as const satisfies CheckTable<Target, Context>;

/**
 * Out of range, seen by its controller, its pod 404, and settled: gone for good, whatever else forbids its removal. Of one
 * that a planned step took the store may notice later: until then all goes as planned.
 */
export function isDead(target: Target, context: Context): boolean {
  const isGone = [outOfRange, specObserved, podGone, notHibernating, delayElapsed].every(
    (check) => check(target, context) === undefined,
  );
  return isGone && !(isPlannedDeletion(target, context) && noHeartbeat(target, context)?.reason === 'Settling');
}

/** An invalid spec never comes so far (`status/blind.ts`). */
function notDeleting(_: Target, { facts }: Context): Refusal | undefined {
  return facts.cluster.deleting ? refuse('Blocked', 'InvalidSpec', 'The RaftCluster is being deleted.') : undefined;
}
