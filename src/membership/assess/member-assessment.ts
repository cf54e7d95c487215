import { sentences, text } from '../../api/advice/text.ts';
import type { Reason } from '../../api/reasons.ts';
import { formatTime, parseTime } from '../../ports/wall-time.ts';
import { withPause } from '../checks/delay-checks.ts';
import { isDead, removalChecks } from '../checks/removal-checks.ts';
import { dataPolicyOf } from '../data/policies.ts';
import { firstFailure, refuse } from '../model/check.ts';
import type { Refusal } from '../model/check.ts';
import type { Member } from '../model/evidence.ts';
import type { Explanation } from '../model/explanation.ts';
import { viewLabel } from '../model/identity.ts';
import { isDesired } from '../model/observation.ts';
import type { Moment } from '../model/observation.ts';
import type { Context } from '../state/context.ts';
import { isBeingRemoved } from '../state/removal-progress.ts';
import { memberTarget } from '../state/target.ts';
import type { Target } from '../state/target.ts';
import type { Assessment } from './assessment.ts';
import { describePending, lateRemovalRisk } from './late-removal.ts';
import { mayHaveLostDisk } from './lost-disk.ts';
import { liveMembers } from './member-liveness.ts';

/** `chosen` is the next member to remove. The others queue behind it. */
export function assessMember(member: Member, context: Context, chosen: Target | undefined): Assessment {
  const target = memberTarget(member, context.facts, context.settings);
  const isNext = chosen !== undefined && chosen.id === target.id;
  const others = { ...context, inFlight: context.inFlight || chosen !== undefined };
  const found =
    inFlight(target, context) ??
    withPending(firstFailure(removalChecks, target, isNext ? context : others) ?? next, target, context);
  const refusal =
    found.reason === 'InRange' && mayHaveLostDisk(target, context)
      ? { ...found, reason: lostDisk }
      : withWarning(withPause(found, target, context), target, context);
  const { facts, now } = context;
  const before = facts.cluster.status.members?.find(({ id }) => id === target.id);
  const live = liveMembers(context).has(target.id);
  const isSame = before?.verdict === refusal.verdict && before.reason === refusal.reason && before.live === live;
  return {
    target,
    suffrage: member.suffrage,
    refusal,
    isDead: isDead(target, context),
    live,
    since: isSame ? before.since : formatTime(now.wall),
    removableAt: endOfWait(refusal, now, before?.removableAt),
  };
}

/** The verdict's message, with the end of the wait if that is known. */
export function describeVerdict({ refusal: { message }, removableAt }: Assessment): Explanation {
  return removableAt === undefined ? message : text`${message} The wait ends at ${removableAt}.`;
}

/** The member is kept because its pod is desired, although the pod may never recover. */
const lostDisk: Reason = 'MayHaveLostDisk';

/** The verdict if every check passes. */
const next = refuse('Removing', 'RemovingVoter', 'All safety checks passed. This member is removed next.');

/** While a member's removal is in flight, its verdict is `Removing` regardless of the checks. */
function inFlight({ id, pod }: Target, context: Context): Refusal | undefined {
  const { removalProgress, facts } = context;
  if (removalProgress.kind !== 'inFlight' || !isBeingRemoved(id, removalProgress)) return undefined;
  const { startedAt, planned = false, lostDisk: hasLostDisk = false } = removalProgress.record;
  const found = pod === undefined || planned || hasLostDisk ? undefined : facts.pods.get(pod);
  if (found !== undefined && found !== 'absent') {
    const message = `Pod ${pod} is back, but the removal request sent at ${startedAt} may still take effect.`;
    return refuse('Removing', 'RemovalUnconfirmed', message);
  }
  if (!removalProgress.overdue)
    return refuse('Removing', 'RemovingVoter', `Removal started at ${startedAt} and is being verified.`);
  const message = text`The removal request sent at ${startedAt} cannot be verified yet: ${whyUnverified(id, context)}`;
  return refuse('Removing', 'RemovalUnconfirmed', sentences(message, lateRemovalRisk(removalProgress.record, context)));
}

/** Adds what the removal risks, while a user can still prevent it. */
function withWarning(refusal: Refusal, target: Target, context: Context): Refusal {
  if (refusal.verdict === 'Removing' || isDesired(target.podOrdinal, context.facts)) return refusal;
  const warning = dataPolicyOf(context).removalWarning(target, context);
  return warning === undefined ? refusal : { ...refusal, message: sentences(refusal.message, warning) };
}

/** Adds that an earlier request may still remove the member. */
function withPending(refusal: Refusal, { id }: Target, context: Context): Refusal {
  const request = context.pendingRemovals.findLast(({ member }) => member === id);
  if (!request) return refusal;
  const message = describePending(request, context);
  return refusal.verdict === 'Keep'
    ? refuse('Removing', 'RemovalUnconfirmed', message)
    : { ...refusal, message: sentences(refusal.message, message) };
}

/** Why an overdue removal is verified neither as done nor as failed. */
function whyUnverified(id: string, { state, raft }: Context): Explanation {
  if (state.problem) return state.problem.message;
  if (state.disagreement) return state.disagreement.message;
  if (raft.configuration.some((member) => member.id === id)) return 'the leader must be queried again.';
  return (
    `the leader ${viewLabel(state.leader.view)} is behind the one that received the request, so it belongs to a ` +
    'different cluster.'
  );
}

/**
 * When a wait expires. Undefined if time alone does not end it. `before` is the published time, which is kept if it is
 * close: two clocks never agree to the millisecond, and a small difference is not worth a write.
 */
function endOfWait(
  { verdict, until }: Refusal,
  { wall, monotonic }: Moment,
  before: string | undefined,
): string | undefined {
  if (verdict !== 'Waiting' || until === undefined) return undefined;
  const end = wall + until - monotonic;
  const known = before === undefined ? undefined : parseTime(before);
  return known !== undefined && Math.abs(known - end) <= 2000 ? before : formatTime(end);
}
