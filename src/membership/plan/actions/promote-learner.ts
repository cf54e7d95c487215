import { labelOf } from '../../../api/text.ts';
import { firstFailure } from '../../model/check.ts';
import type { Refusal } from '../../model/check.ts';
import { recipient } from '../../views/leadership.ts';
import type { PodView } from '../../views/leadership.ts';
import { waiting } from '../step/context.ts';
import type { MemberStep, ScalingOutcome, ScalingContext, StepChecks } from '../step/context.ts';
import { permissionChecks, quorumAfterJoin, stabilityChecks } from '../step/checks.ts';
import { withLearnerChange } from '../step/record.ts';
import type { LearnerStep } from './add-learner.ts';

export const promoteLearnerChecks = [
  ['learnerLive', learnerLive],
  ...permissionChecks,
  ...stabilityChecks,
  ['quorumAfterJoin', quorumAfterJoin],
] as const satisfies StepChecks<MemberStep>;

export function planPromoteLearner(
  step: MemberStep & LearnerStep,
  leader: PodView,
  scaling: ScalingContext,
): ScalingOutcome {
  const refusal = firstFailure(promoteLearnerChecks, step, scaling);
  if (refusal) return refusal;
  const { pod, to } = step;
  const { id: member } = step.member.target;
  const record = withLearnerChange({ pod, member }, scaling);
  return {
    action: {
      kind: 'PromoteLearner',
      pod,
      to,
      leader: recipient(leader),
      record,
      member,
      preflight: { set: scaling.set.name, to },
    },
    message: `Promoting learner ${pod} to voter.`,
  };
}

/** The learner itself responds. etcd promotes any learner that was caught up a moment ago, dead or alive. */
function learnerLive(step: MemberStep, { context: { raft } }: ScalingContext): Refusal | undefined {
  return raft.live.has(step.member.target.id) ? undefined : awaitingStart(step);
}

export function awaitingStart({ member }: MemberStep, until?: number): Refusal {
  return waiting(`Learner ${labelOf(member.target)} is not running yet.`, until);
}
