import { budget } from '../../checks/pace-checks.ts';
import type { Refusal } from '../../checks/refusal.ts';
import { firstFailure } from '../check.ts';
import type { CheckTable, MemberStep, Outcome } from '../check.ts';
import { leaderVerified, nothingInFlight, permissionChecks } from '../cluster-checks.ts';
import { lastPodOf } from '../scaling-context.ts';
import type { ScalingContext } from '../scaling-context.ts';
import { awaitingStart } from './promote-learner.ts';
import { ofMember, removableChecks, removalIn } from './remove-live-member.ts';

/** How long a pod may take to start for the first time. Milliseconds. */
const startPatience = 600_000;

export const removeLearnerChecks = [
  ['lastPod', lastPod],
  ['startOverdue', startOverdue],
  ...permissionChecks,
  ['leaderVerified', leaderVerified],
  ['nothingInFlight', nothingInFlight],
  ...removableChecks,
  ['budget', ofMember(budget)],
] as const satisfies CheckTable<MemberStep>;

/** Removes a learner that never started. etcd allows one learner at a time, and another pod may need to be one. */
export function planRemoveLearner(step: MemberStep, scaling: ScalingContext): Outcome {
  return (
    firstFailure(removeLearnerChecks, step, scaling) ?? {
      action: removalIn(step, scaling),
      message: `Removing learner ${lastPodOf(scaling.set)}, which did not start within ${startPatience / 60_000} minutes.`,
    }
  );
}

/** Only the last pod can be deleted and recreated by scaling. */
function lastPod(step: MemberStep, { set }: ScalingContext): Refusal | undefined {
  return step.member.target.pod === lastPodOf(set) ? undefined : awaitingStart(step);
}

function startOverdue(step: MemberStep, { context: { memory, now } }: ScalingContext): Refusal | undefined {
  const until = Number(memory.awaited.get(step.member.target.id)) + startPatience;
  return now.monotonic >= until ? undefined : awaitingStart(step, until);
}
