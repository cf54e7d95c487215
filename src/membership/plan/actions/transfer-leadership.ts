import { labelOf } from '../../../api/text.ts';
import { firstFailure } from '../../model/check.ts';
import type { Refusal } from '../../model/check.ts';
import type { TransferLeadership } from '../../model/action.ts';
import { recipient } from '../../views/leadership.ts';
import type { PodView } from '../../views/leadership.ts';
import { blocked, lastPodOf, waiting } from '../step/context.ts';
import type { MemberStep, ScalingOutcome, ScalingContext, StepChecks } from '../step/context.ts';
import { removeLiveMemberChecks } from './remove-live-member.ts';
import { electionTime, successorsOf, transferRequestedAt, transferRetryAfter } from '../../assess/successors.ts';

/** Leadership moves only if the removal that follows would be allowed. */
export const transferLeadershipChecks = [
  ...removeLiveMemberChecks,
  ['noTransferInFlight', noTransferInFlight],
] as const satisfies StepChecks<MemberStep>;

/** Moves leadership away from the last pod, so that its member can be removed. */
export function planTransferLeadership(step: MemberStep, leader: PodView, scaling: ScalingContext): ScalingOutcome {
  const refusal = firstFailure(transferLeadershipChecks, step, scaling);
  if (refusal) return refusal;
  const preflight = { set: scaling.set.name, to: step.to };
  const [action] = successorsOf(step.member.target.id, scaling).map(({ id: to }): TransferLeadership => ({
    kind: 'TransferLeadership',
    leader: recipient(leader),
    to,
    preflight,
  }));
  return { action, message: `Transferring leadership away from ${lastPodOf(scaling.set)}.` };
}

/** The member is not the leader, or another voter can take over and no recent transfer has failed. */
export function leadershipMovable(step: MemberStep, scaling: ScalingContext): Refusal | undefined {
  const { raft, memory, now } = scaling.context;
  const { id } = step.member.target;
  const age = now.monotonic - transferRequestedAt(id, memory);
  if (raft.leader?.view.memberId !== id || age < electionTime) return undefined;
  if (age >= transferRetryAfter && successorsOf(id, scaling).length > 0) return undefined;
  return blocked('The member is the leader, and transferring leadership failed. The operator retries every 5 minutes.');
}

function noTransferInFlight(step: MemberStep, scaling: ScalingContext): Refusal | undefined {
  const until = transferRequestedAt(step.member.target.id, scaling.context.memory) + electionTime;
  if (scaling.context.now.monotonic >= until) return undefined;
  return waiting(`A leadership transfer from ${labelOf(step.member.target)} is in progress.`, until);
}
