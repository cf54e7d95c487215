import { labelOf } from '../../../api/label.ts';
import type { Refusal } from '../../checks/refusal.ts';
import type { TransferLeadership } from '../../model/action.ts';
import { recipient } from '../../views/leadership.ts';
import type { CountedView } from '../../views/leadership.ts';
import { blocked, firstFailure, waiting } from '../check.ts';
import type { CheckTable, MemberStep, Outcome } from '../check.ts';
import { lastPodOf } from '../scaling-context.ts';
import type { ScalingContext } from '../scaling-context.ts';
import { removeLiveMemberChecks } from './remove-live-member.ts';

/** An election is over by then. Milliseconds. */
const electionTime = 5000;
/** After this long, a failed transfer is tried again. Milliseconds. */
const retryAfter = 300_000;

/** Leadership moves only if the removal that follows would be allowed. */
export const transferLeadershipChecks = [
  ...removeLiveMemberChecks,
  ['noTransferInFlight', noTransferInFlight],
] as const satisfies CheckTable<MemberStep>;

/** Moves leadership away from the last pod, so that its member can be removed. */
export function planTransferLeadership(step: MemberStep, leader: CountedView, scaling: ScalingContext): Outcome {
  const refusal = firstFailure(transferLeadershipChecks, step, scaling);
  if (refusal) return refusal;
  const preflight = { set: scaling.set.name, to: step.to };
  const [action] = successorsOf(step, scaling).map((to): TransferLeadership => ({
    kind: 'TransferLeadership',
    leader: recipient(leader),
    to,
    preflight,
  }));
  return { action, message: `Transferring leadership away from ${lastPodOf(scaling.set)}.` };
}

/** The member is not the leader, or another voter can take over and no recent transfer has failed. */
export function leadershipMovable(step: MemberStep, scaling: ScalingContext): Refusal | undefined {
  const { judgement, now } = scaling.context;
  const age = now.monotonic - requestedAt(step, scaling);
  if (judgement.leader?.view.memberId !== step.member.target.id || age < electionTime) return undefined;
  if (age >= retryAfter && successorsOf(step, scaling).length > 0) return undefined;
  return blocked('The member is the leader, and transferring leadership failed. The operator retries every 5 minutes.');
}

function noTransferInFlight(step: MemberStep, scaling: ScalingContext): Refusal | undefined {
  const until = requestedAt(step, scaling) + electionTime;
  if (scaling.context.now.monotonic >= until) return undefined;
  return waiting(`A leadership transfer from ${labelOf(step.member.target)} is in progress.`, until);
}

/** When this member was last asked to transfer leadership, in monotonic milliseconds. */
function requestedAt({ member }: MemberStep, { context: { memory } }: ScalingContext): number {
  return memory.handOver?.from === member.target.id ? memory.handOver.at : -Infinity;
}

/** The other live voters whose pods are not terminating, lowest ordinal first. */
function successorsOf({ member }: MemberStep, { assessments, context }: ScalingContext): readonly string[] {
  const { lasting } = context.judgement;
  return assessments
    .flatMap(({ target: { id, place } }) =>
      place && id !== member.target.id && lasting.has(id) ? { id, ...place } : [],
    )
    .toSorted((a, b) => a.ordinal - b.ordinal)
    .map(({ id }) => id);
}
