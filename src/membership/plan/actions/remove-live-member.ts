import { labelOf } from '../../../api/text.ts';
import { safeMargin } from '../../assess/min-safe-replicas.ts';
import { firstFailure } from '../../model/check.ts';
import { identity } from '../../checks/identity-checks.ts';
import { backoff } from '../../checks/pace-checks.ts';
import type { Check, Refusal } from '../../model/check.ts';
import { leaderAccepts } from '../../checks/store-checks.ts';
import type { RemoveMember } from '../../model/action.ts';
import type { Context } from '../../state/context.ts';
import type { Target } from '../../state/target.ts';
import { quorumOf } from '../../views/quorum.ts';
import { fromRemoval, lastPodOf, waiting } from '../step/context.ts';
import type { MemberStep, ScalingOutcome, ScalingContext, StepChecks } from '../step/context.ts';
import { stepDownChecks } from '../step/checks.ts';
import { planRemoval } from './remove-member.ts';

/** The removal checks that do not require the pod to be gone. They apply to every removal. */
export const removableChecks = [
  ['identity', ofMember(identity)],
  ['leaderAccepts', ofMember(leaderAccepts)],
  ['backoff', ofMember(backoff)],
] as const satisfies StepChecks<MemberStep>;

export const removeLiveMemberChecks = [
  ...stepDownChecks,
  ...removableChecks,
  ['quorumWithoutMember', quorumWithoutMember],
] as const satisfies StepChecks<MemberStep>;

/** Removes the member of the last pod while that pod still runs. */
export function planRemoveLiveMember(step: MemberStep, scaling: ScalingContext): ScalingOutcome {
  return (
    firstFailure(removeLiveMemberChecks, step, scaling) ?? {
      action: removalIn(step, scaling),
      message: `Removing member ${lastPodOf(scaling.set)} before its pod is deleted.`,
    }
  );
}

export function removalIn(
  { member, to }: MemberStep,
  { set, context, holder }: ScalingContext,
): RemoveMember | undefined {
  const removal = planRemoval(member.target, context, holder);
  return removal && { ...removal, preflight: { set: set.name, to } };
}

export function ofMember(check: Check<Target, Context>): Check<MemberStep, ScalingContext> {
  return ({ member }, { context }) => fromRemoval(check(member.target, context));
}

/** The other live voters are a quorum of those that remain, counting pods that are about to join or restart. */
function quorumWithoutMember({ member }: MemberStep, { context }: ScalingContext): Refusal | undefined {
  if (member.suffrage !== 'Voter') return undefined;
  const margin = safeMargin(context);
  if (margin && margin.live.size - 1 >= quorumOf(margin.voters.length - 1 + margin.joining) + margin.rolling)
    return undefined;
  return waiting(`Too few voters are live to remove ${labelOf(member.target)} safely.`);
}
