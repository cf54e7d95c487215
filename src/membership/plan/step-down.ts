import { formatMilliTime } from '../../ports/wall-time.ts';
import type { Refusal } from '../checks/refusal.ts';
import { hour } from '../state/remembered.ts';
import { planRemoveLiveMember } from './actions/remove-live-member.ts';
import { planScaleDown } from './actions/scale-down.ts';
import { leadershipMovable, planTransferLeadership } from './actions/transfer-leadership.ts';
import { blocked, firstFailure } from './check.ts';
import type { CheckTable, MemberStep, Outcome } from './check.ts';
import { staysOut } from './removed-members.ts';
import { lastMember, lastPodOf } from './scaling-context.ts';
import type { ScalingContext } from './scaling-context.ts';

/** When a member is removed before its pod. If one of these fails, the pod is deleted first instead. */
export const memberFirstChecks = [
  ['exitsWhenRemoved', exitsWhenRemoved],
  ['memberLive', memberLive],
  ['notReadded', notReadded],
  ['knownToStayOut', knownToStayOut],
  ['notRejectedTwice', notRejectedTwice],
  ['leadershipMovable', leadershipMovable],
] as const satisfies CheckTable<MemberStep>;

/**
 * The next action of a step down. Removing a member before its pod costs no fault tolerance on the way, and is the only way
 * from two voters to one.
 */
export function planStepDown(scaling: ScalingContext): Outcome {
  const to = scaling.set.replicas - 1;
  const member = lastMember(scaling);
  if (!member) return planScaleDown({ to }, scaling);
  const step = { to, member };
  const refusal = firstFailure(memberFirstChecks, step, scaling);
  if (refusal) return planScaleDown({ to, whyPodFirst: refusal.message }, scaling);
  const { leader } = scaling.context.judgement;
  if (leader?.view.memberId === member.target.id) return planTransferLeadership(step, leader, scaling);
  return planRemoveLiveMember(step, scaling);
}

function exitsWhenRemoved(_: MemberStep, { context: { traits } }: ScalingContext): Refusal | undefined {
  return traits.endsWhenRemoved ? undefined : blocked('');
}

function memberLive({ member }: MemberStep): Refusal | undefined {
  return member.live ? undefined : blocked('');
}

const field = 'spec.scaling.removedMembersStayOut';

function notReadded(_: MemberStep, { set, record, context }: ScalingContext): Refusal | undefined {
  if (staysOut(lastPodOf(set), record, context) !== false) return undefined;
  return blocked(
    `a removed member is added again here when its pod starts; once that is not so any more, set ${field} to true.`,
  );
}

/** If the second of two voters adds itself again and then stops, quorum is lost. */
function knownToStayOut({ member }: MemberStep, { set, record, context }: ScalingContext): Refusal | undefined {
  const isOneOfTwo = member.suffrage === 'Voter' && context.judgement.voters.length === 2;
  if (!isOneOfTwo || staysOut(lastPodOf(set), record, context) !== undefined) return undefined;
  return blocked(
    `can go only where a removed member stays out, which is not known here; if no start script adds it again, set ${field} to true.`,
  );
}

/** One failure is not enough: the operator may have been stopped before it sent the request. */
function notRejectedTwice({ member }: MemberStep, { context: { facts, now } }: ScalingContext): Refusal | undefined {
  const from = formatMilliTime(now.wall - hour);
  const [, second] = (facts.cluster.status.removals ?? []).filter(
    ({ member: id, planned, result, finishedAt }) =>
      id === member.target.id && planned && result === 'NotRemoved' && finishedAt > from,
  );
  return second && blocked(`its vote stayed when it was to go; the store answered: ${second.answer}.`);
}
