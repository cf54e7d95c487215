import { sentences } from '../../../api/advice/text.ts';
import { hourlyLimit } from '../../checks/pace-checks.ts';
import { firstFailure } from '../../model/check.ts';
import type { Refusal } from '../../model/check.ts';
import { symptom } from '../../model/explanation.ts';
import { leaderVerified, nothingInFlight, permissionChecks } from '../step/checks.ts';
import { blocked, lastPodOf } from '../step/context.ts';
import type { MemberStep, ScalingOutcome, ScalingContext, StepChecks } from '../step/context.ts';
import { awaitingStart } from './promote-learner.ts';
import { ofMember, removableChecks, removalIn } from './remove-live-member.ts';

/** How long a pod may take to start for the first time. Milliseconds. */
const startTimeout = 600_000;

export const removeLearnerChecks = [
  ['lastPod', lastPod],
  ['startOverdue', startOverdue],
  ['learnerUnprotected', learnerUnprotected],
  ...permissionChecks,
  ['leaderVerified', leaderVerified],
  ['nothingInFlight', nothingInFlight],
  ...removableChecks,
  ['hourlyLimit', ofMember(hourlyLimit)],
] as const satisfies StepChecks<MemberStep>;

/** Removes a learner that never started. etcd allows one learner at a time, and another pod may need to be one. */
export function planRemoveLearner(step: MemberStep, scaling: ScalingContext): ScalingOutcome {
  return (
    firstFailure(removeLearnerChecks, step, scaling) ?? {
      action: removalIn(step, scaling),
      message: `Removing learner ${lastPodOf(scaling.set)}, which did not start within ${startTimeout / 60_000} minutes.`,
    }
  );
}

/** Only the last pod can be deleted and recreated by scaling. */
function lastPod(step: MemberStep, { set }: ScalingContext): Refusal | undefined {
  return step.member.target.pod === lastPodOf(set) ? undefined : awaitingStart(step);
}

/** The operator keeps retrying, but from the second attempt on it reports that the pod needs attention. */
function startOverdue(step: MemberStep, { context }: ScalingContext): Refusal | undefined {
  const { facts, memory, now } = context;
  const { id, pod } = step.member.target;
  const until = Number(memory.unstartedLearners.get(id)) + startTimeout;
  if (now.monotonic >= until) return undefined;
  const refusal = awaitingStart(step, until);
  const earlier = facts.cluster.status.removals?.findLast((removal) => removal.pod === pod);
  if (!earlier?.planned || earlier.suffrage !== 'Nonvoter') return refusal;
  const found = symptom({ kind: 'LearnerNeverStarts', pod: String(pod) });
  return blocked(sentences(refusal.message, 'Its pod already failed to start once.', found), until);
}

function learnerUnprotected(step: MemberStep, { set, memberSet }: ScalingContext): Refusal | undefined {
  if (!memberSet.protectedOrdinals.has(set.start + set.replicas - 1)) return undefined;
  const cause = 'The learner is protected (spec.members[].protectedOrdinals), so it is not replaced.';
  const found = symptom({ kind: 'LearnerNeverStarts', pod: lastPodOf(set) });
  return blocked(sentences(awaitingStart(step).message, cause, found));
}
