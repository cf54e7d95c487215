import { sentences } from '../../../api/advice/text.ts';
import { firstFailure } from '../../model/check.ts';
import type { Refusal } from '../../model/check.ts';
import { symptom } from '../../model/explanation.ts';
import { peerUrlOf } from '../../model/peer-address.ts';
import { recipient } from '../../views/leadership.ts';
import type { PodView } from '../../views/leadership.ts';
import { permissionChecks, quorumAfterJoin, stabilityChecks } from '../step/checks.ts';
import { blocked } from '../step/context.ts';
import type { ScalingOutcome, ScalingContext, ScalingStep, StepChecks } from '../step/context.ts';
import { withLearnerChange } from '../step/record.ts';
import { oldPvcs, scaleUpChecks } from './scale-up.ts';

export interface LearnerStep extends ScalingStep {
  readonly pod: string;
}

/** For a pod that already exists. A leader whose history is not trusted yet may need this pod to become trusted. */
export const addLearnerChecks = [
  ...permissionChecks,
  ...stabilityChecks,
  ['quorumAfterJoin', quorumAfterJoin],
  ['peerUrlKnown', peerUrlKnown],
] as const satisfies StepChecks<LearnerStep>;

/** For the pod that the next step up creates. */
export const addNextLearnerChecks = [
  ...scaleUpChecks,
  ['peerUrlKnown', peerUrlKnown],
] as const satisfies StepChecks<LearnerStep>;

/** Adds a pod's member as a learner before the pod first starts, so that the pod finds itself in the member list. */
export function planAddLearner(step: LearnerStep, leader: PodView, scaling: ScalingContext): ScalingOutcome {
  const { pod, to } = step;
  const { set } = scaling;
  const isNext = to > set.replicas;
  const refusal = firstFailure(isNext ? addNextLearnerChecks : addLearnerChecks, step, scaling);
  if (refusal) return refusal;
  const peerUrl = peerUrlIn(pod, scaling);
  const preflight = { set: set.name, to, oldData: isNext ? oldPvcs(scaling) : undefined };
  const request = { pod, to, leader: recipient(leader), record: withLearnerChange({ pod }, scaling), preflight };
  return {
    action: peerUrl === undefined ? undefined : { kind: 'AddLearner', ...request, peerUrl },
    message: `Adding ${pod} as a learner.`,
  };
}

function peerUrlKnown({ pod }: LearnerStep, scaling: ScalingContext): Refusal | undefined {
  if (peerUrlIn(pod, scaling) !== undefined) return undefined;
  return blocked(
    sentences(
      `The peer URL of ${pod} cannot be derived from those of the other members.`,
      symptom({ kind: 'CannotAddMember', pod, cause: 'PeerUrlUnknown' }),
    ),
  );
}

function peerUrlIn(pod: string, { set, context: { raft, settings } }: ScalingContext): string | undefined {
  return peerUrlOf(pod, set.name, raft.configuration, settings);
}
