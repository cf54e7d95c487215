import { sentences, text } from '../../api/advice/text.ts';
import { counted } from '../../api/text.ts';
import type { ClusterAssessment } from '../assess/assess.ts';
import { knownSet } from '../assess/min-safe-replicas.ts';
import type { Action } from '../model/action.ts';
import { firstFailure } from '../model/check.ts';
import { symptom } from '../model/explanation.ts';
import type { Explanation, SymptomPart } from '../model/explanation.ts';
import type { ConditionReport, ScalingRecord } from '../model/records.ts';
import { wasScaled } from '../model/stored-conditions.ts';
import { describeDeadline } from '../model/wait.ts';
import { leavingPod } from '../state/planned-removal.ts';
import { isHibernating } from '../views/hibernation.ts';
import { isUndoDue, planRestorePod } from './actions/restore-pod.ts';
import { planScaleUp } from './actions/scale-up.ts';
import { planLearners, scaleDownDeadlock } from './learners.ts';
import { limitOf, planStepDown } from './step-down.ts';
import type { Limit } from './step-down.ts';
import { allLive, leaderVerified, noPendingRemoval } from './step/checks.ts';
import { contestOf } from './step/contested.ts';
import { lastPodOf, nextPodOf, podsNotLive } from './step/context.ts';
import type { ScalingOutcome, ScalingContext, StepChecks } from './step/context.ts';
import { continueRecord, withReaddedMember } from './step/record.ts';

/** How the StatefulSet gets to `spec.replicas`. */
export interface ScalingPlan extends Progress {
  readonly record: ScalingRecord | undefined;
  /** The `SizeContested` condition. */
  readonly contested?: ConditionReport | undefined;
}

/** Undefined unless `spec.replicas` is set. With `stepWaits`, the next step is reported as waiting for that reason. */
export function planScaling(cluster: ClusterAssessment, holder: string, stepWaits?: string): ScalingPlan | undefined {
  const { context } = cluster;
  const { facts, settings } = context;
  const { size } = settings;
  const memberSet = settings.statefulSets.find(({ set }) => set === size?.set);
  if (!size || !memberSet) return undefined;
  const stored = facts.cluster.status.scaling;
  const set = knownSet(memberSet, facts);
  if (!set) {
    const message = `StatefulSet ${memberSet.set} does not exist or has not been read yet.`;
    return { record: stored, finding: { status: 'Unknown', reason: 'ScalingWaits', message } };
  }
  const { record, isForeign } = continueRecord(set, size, context);
  const observed = { ...cluster, set, memberSet, desired: size.replicas, record, holder };
  if (set.replicas === 0 && isHibernating(facts, settings)) return { record: stored, finding: hibernating(observed) };
  if (isForeign) return { record, finding: overruled(observed), isStalled: true };
  return planStep({ ...observed, record: withReaddedMember(observed) }, stepWaits);
}

function planStep(observed: ScalingContext, stepWaits: string | undefined): ScalingPlan {
  const { set, context } = observed;
  const limit = limitOf(observed);
  const record = { ...observed.record, ...(limit && { stopsAt: limit.replicas }) };
  const scaling = { ...observed, record };
  const progress: Progress =
    stepWaits === undefined
      ? progressOf(scaling, limit)
      : { finding: { status: 'False', reason: 'ScalingWaits', message: stepWaits } };
  return { ...progress, record, contested: contestOf(set, record, context) };
}

function progressOf(scaling: ScalingContext, limit: Limit | undefined): Progress {
  const { set, desired } = scaling;
  const isUndo = isUndoDue(scaling);
  const restore = isUndo || desired > set.replicas ? planRestorePod(scaling) : undefined;
  if (restore) {
    const note = `Pod ${nextPodOf(set)} became a voter while it was being deleted, so the last step must be undone.`;
    return { ...reported(restore, 'ScalingUp', scaling, isUndo ? note : undefined), isUrgent: 'action' in restore };
  }
  const learner = planLearners(scaling);
  if (learner === 'recreate') {
    const note = `Pod ${lastPodOf(set)} must be recreated because its member was removed.`;
    return reported(planStepDown(scaling), 'ScalingDown', scaling, note);
  }
  const deadlock = learner && !('action' in learner) && scaleDownDeadlock(scaling);
  if (deadlock) return { ...reported(deadlock, 'ScalingUp', scaling), isStalled: true };
  if (learner) return reported(learner, 'ScalingUp', scaling);
  if (desired > set.replicas) return reported(planScaleUp(scaling), 'ScalingUp', scaling);
  if (desired === set.replicas) return { finding: atDesiredSize(scaling) };
  const note = limit && text`Scaling will stop at ${counted(limit.replicas, 'replica')}. ${limit.cause}`;
  return reported(planStepDown(scaling), 'ScalingDown', scaling, note);
}

function reported(
  outcome: ScalingOutcome,
  reason: 'ScalingUp' | 'ScalingDown',
  { set, desired }: ScalingContext,
  note?: Explanation,
): Progress {
  const from = set.replicas === desired ? '' : ` from ${set.replicas}`;
  const goal = `StatefulSet ${set.name}${from} to ${counted(desired, 'replica')}.`;
  const details = sentences(goal, note, outcome.message);
  if ('action' in outcome) {
    const { action, isOverdue = false } = outcome;
    if (!isOverdue) return { action, finding: { status: 'False', reason, message: text`Scaling ${details}` } };
    return { action, finding: { status: 'False', reason: 'ScalingBlocked', message: text`Cannot scale ${details}` } };
  }
  const message = text`${outcome.verdict === 'Blocked' ? 'Cannot scale' : 'Waiting to scale'} ${details}`;
  return { finding: { status: 'False', reason: outcome.reason, message }, until: outcome.until };
}

/** When a StatefulSet with the desired replicas counts as scaled. */
export const sizeReachedChecks = [
  ['leaderVerified', leaderVerified],
  ['noPendingRemoval', noPendingRemoval],
  ['allLive', allLive],
] as const satisfies StepChecks;

/** Once the size has been reached, a member that is down for a while is no longer a matter of scaling. */
function atDesiredSize(scaling: ScalingContext): ConditionReport {
  const { name, replicas: to } = scaling.set;
  const pods = counted(to, 'pod');
  const refusal = firstFailure(sizeReachedChecks, { to }, scaling);
  if (!refusal)
    return { status: 'True', reason: 'SizeReached', message: `StatefulSet ${name} has ${pods}, each a live member.` };
  if (wasReached(scaling) && !noPendingRemoval({ to }, scaling))
    return { status: 'True', reason: 'SizeReached', message: `StatefulSet ${name} has ${pods}.` };
  return {
    status: 'False',
    reason: refusal.reason,
    message: text`StatefulSet ${name} is scaled to ${pods}, but scaling is not complete. ${refusal.message}`,
  };
}

function wasReached({ set, context }: ScalingContext): boolean {
  const { scaling } = context.facts.cluster.status;
  return wasScaled(context.facts) && scaling?.uid === set.uid && scaling.replicas === set.replicas;
}

/** The state of scaling. */
interface Progress {
  /** What may be done now. */
  readonly action?: Action | undefined;
  /** The action prevents a removal, so it comes before any. */
  readonly isUrgent?: boolean;
  /** Only the user can end the wait, including that of any member whose pod is to be deleted. */
  readonly isStalled?: boolean;
  /** The `Scaled` condition. */
  readonly finding: ConditionReport;
  /** When time alone may change the outcome, in monotonic milliseconds. */
  readonly until?: number | undefined;
}

/** Reports scaling that has passed its deadline as `ScalingBlocked`. It still continues when it can. */
export function asOverdue(scaling: ScalingPlan, cluster: ClusterAssessment): ScalingPlan {
  const { finding, action } = scaling;
  if (finding.reason === 'ScalingBlocked') return { ...scaling, isStalled: true };
  if (action?.kind === 'Scale') return scaling;
  const message = text`${finding.message} Scaling has made no progress for ${describeDeadline('Scaling')}. ${overdue(cluster)}`;
  return { ...scaling, finding: { ...finding, reason: 'ScalingBlocked', message }, isStalled: true };
}

function overdue(scaling: ClusterAssessment): SymptomPart {
  const { facts, settings, state } = scaling.context;
  const leaving = leavingPod(facts, settings);
  // Without a leader, no pod counts as live.
  const pod = state.leader && podsNotLive(scaling).find((name) => name !== leaving);
  return symptom({ kind: 'ScalingOverdue', pod });
}

/** Every StatefulSet is scaled to 0. Resuming with too few replicas would leave members without pods. */
function hibernating({ set, desired, assessments }: ScalingContext): ConditionReport {
  const sizes = assessments.flatMap(({ target: { podOrdinal } }) =>
    podOrdinal?.set === set.name ? podOrdinal.ordinal - set.start + 1 : [],
  );
  const replicas = sizes.length > 0 ? Math.max(...sizes) : desired;
  const message = sentences(
    `StatefulSet ${set.name} is scaled to 0, so spec.replicas (${desired}) is not applied.`,
    symptom({ kind: 'ScaledToZero', size: { statefulSet: set.name, replicas } }),
  );
  return { status: 'Unknown', reason: 'Hibernating', message };
}

/** Another client has scaled the StatefulSet. The operator does not fight it. */
function overruled(scaling: ScalingContext): ConditionReport {
  const { set, desired } = scaling;
  const message = sentences(
    `Another client scaled StatefulSet ${set.name} to ${set.replicas} replicas, but spec.replicas is ${desired}.`,
    'The operator does not revert this.',
    remedyFor(scaling),
  );
  return { status: 'False', reason: 'ScalingOverruled', message };
}

function remedyFor({ set, context: { state } }: ScalingContext): Explanation {
  if (state.problem?.reason === 'QuorumLost') return text`${state.problem.message} ${symptom({ kind: 'QuorumLost' })}`;
  return text`${symptom({ kind: 'ScaledByOther', size: { statefulSet: set.name, replicas: set.replicas } })}`;
}
