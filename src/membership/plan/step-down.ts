import { evidence, sentences, text } from '../../api/advice/text.ts';
import { formatMilliTime } from '../../ports/wall-time.ts';
import { firstFailure } from '../model/check.ts';
import type { Refusal } from '../model/check.ts';
import { symptom } from '../model/explanation.ts';
import type { Explanation } from '../model/explanation.ts';
import { podName } from '../model/observation.ts';
import { hour } from '../state/removal-history.ts';
import { planRemoveLiveMember } from './actions/remove-live-member.ts';
import { planScaleDown } from './actions/scale-down.ts';
import { leadershipMovable, planTransferLeadership } from './actions/transfer-leadership.ts';
import { blocked, lastMember } from './step/context.ts';
import type { MemberStep, ScalingOutcome, ScalingContext, StepChecks } from './step/context.ts';
import { wasReadded } from './step/record.ts';

/** When a member is removed before its pod. If one of these fails, the pod is deleted first instead. */
export const memberFirstChecks = [
  ['exitsWhenRemoved', exitsWhenRemoved],
  ['memberLive', memberLive],
  ['notReadded', notReadded],
  ['knownToStayOut', knownToStayOut],
  ['notRejectedTwice', notRejectedTwice],
  ['leadershipMovable', leadershipMovable],
] as const satisfies StepChecks<MemberStep>;

/**
 * The next action of a step down. Removing a member before its pod costs no fault tolerance on the way, and is the only way
 * from two voters to one.
 */
export function planStepDown(scaling: ScalingContext): ScalingOutcome {
  const to = scaling.set.replicas - 1;
  const member = lastMember(scaling);
  if (!member) return planScaleDown({ to }, scaling);
  const step = { to, member };
  const refusal = firstFailure(memberFirstChecks, step, scaling);
  if (refusal) return planScaleDown({ to, whyPodFirst: refusal.message }, scaling);
  const { leader } = scaling.context.raft;
  if (leader?.view.memberId === member.target.id) return planTransferLeadership(step, leader, scaling);
  return planRemoveLiveMember(step, scaling);
}

/** Why this cluster can never go from two voters to one as it is configured. Undefined if it can. */
function whyTwoVotersStay(scaling: ScalingContext): Explanation | undefined {
  const { traits, settings } = scaling.context;
  if (!traits.exitsWhenRemoved) return podFirstOnly;
  return whyReadded(scaling) ?? (settings.size?.removedMembersStayOut === true ? undefined : notConfirmed);
}

const podFirstOnly =
  'This store can remove a member only after its pod has stopped, and one of two voters has no quorum to do that.';

const notConfirmed = sentences(
  'Going from two voters to one loses quorum if a start script adds the removed member again.',
  symptom({ kind: 'MembersMayComeBack', by: 'Default' }),
);

function exitsWhenRemoved(_: MemberStep, { context: { traits } }: ScalingContext): Refusal | undefined {
  return traits.exitsWhenRemoved ? undefined : blocked(podFirstOnly);
}

function memberLive({ member }: MemberStep): Refusal | undefined {
  return member.live ? undefined : blocked('The member is not live.');
}

function notReadded(_: MemberStep, scaling: ScalingContext): Refusal | undefined {
  const cause = whyReadded(scaling);
  return cause === undefined ? undefined : blocked(cause);
}

/** Observed behaviour overrides the spec. */
function whyReadded(scaling: ScalingContext): Explanation | undefined {
  if (wasReadded(scaling))
    return sentences(
      'A removed member added itself again when its pod restarted.',
      symptom({ kind: 'MembersMayComeBack', by: 'Observation' }),
    );
  if (scaling.context.settings.size?.removedMembersStayOut !== false) return undefined;
  return sentences('spec.scaling.removedMembersStayOut is false.', symptom({ kind: 'MembersMayComeBack', by: 'Spec' }));
}

/** If the second of two voters adds itself again and then stops, quorum is lost. */
function knownToStayOut({ member }: MemberStep, { context }: ScalingContext): Refusal | undefined {
  const isOneOfTwo = member.suffrage === 'Voter' && context.raft.voters.length === 2;
  return isOneOfTwo && context.settings.size?.removedMembersStayOut !== true ? blocked(notConfirmed) : undefined;
}

/** One failure is not enough: the operator may have been stopped before it sent the request. */
function notRejectedTwice({ member }: MemberStep, { context: { facts, now } }: ScalingContext): Refusal | undefined {
  const from = formatMilliTime(now.wall - hour);
  const [, second] = (facts.cluster.status.removals ?? []).filter(
    ({ member: id, planned, result, finishedAt }) =>
      id === member.target.id && planned && result === 'NotRemoved' && finishedAt > from,
  );
  return (
    second &&
    blocked(
      text`Removing the member failed twice in the last hour. The store responded: ${evidence('the store', second.answer)}.`,
    )
  );
}

/** Where a scale-down will stop short of `spec.replicas`. */
export interface Limit {
  readonly replicas: number;
  readonly cause: Explanation;
}

/** Looks past the next step, so that the user learns of a limit before the first pod is deleted. */
export function limitOf(scaling: ScalingContext): Limit | undefined {
  const { set, desired, assessments, context } = scaling;
  const memberOf = (index: number) =>
    assessments.find(({ target }) => target.pod === podName(set.name, set.start + index));
  let voters = context.raft.voters.length;
  for (let replicas = set.replicas; replicas > desired; replicas--) {
    const member = memberOf(replicas - 1);
    if (!member) continue;
    const cause =
      whyProtected(set.start + replicas - 1, scaling) ??
      (member.suffrage === 'Voter' ? whyVoterStays(voters--, scaling) : undefined);
    // What stops the next step is reported by that step's checks.
    if (cause !== undefined) return replicas < set.replicas ? { replicas, cause } : undefined;
  }
  return undefined;
}

function whyProtected(ordinal: number, { memberSet }: ScalingContext): Explanation | undefined {
  if (!memberSet.protectedOrdinals.has(ordinal)) return undefined;
  return `Ordinal ${ordinal} is protected (spec.members[].protectedOrdinals).`;
}

function whyVoterStays(voters: number, scaling: ScalingContext): Explanation | undefined {
  const { minVoters } = scaling.context.settings;
  if (voters <= minVoters) return `spec.removal.minVoters is ${minVoters}.`;
  return voters === 2 ? whyTwoVotersStay(scaling) : undefined;
}
