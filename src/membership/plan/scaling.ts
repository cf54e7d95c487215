import { counted } from '../../api/counted.ts';
import type { ClusterAssessment } from '../assess/assess.ts';
import { knownSet } from '../assess/min-safe-replicas/margin.ts';
import type { Finding } from '../model/finding.ts';
import type { SizeRecord } from '../model/records.ts';
import { isHibernating } from '../views/no-leader.ts';
import { isUndoDue, planRestorePod } from './actions/restore-pod.ts';
import { planScaleUp } from './actions/scale-up.ts';
import { firstFailure } from './check.ts';
import type { CheckTable, Outcome } from './check.ts';
import { allLive, leaderVerified, noPendingRemoval } from './cluster-checks.ts';
import { contestOf } from './contested.ts';
import { hibernating, overruled } from './foreign-size.ts';
import { planLearners, scaleDownDeadlock } from './learners.ts';
import { withDeadline } from './progress.ts';
import type { Progress } from './progress.ts';
import { continueRecord } from './record.ts';
import { withReaddedMember } from './removed-members.ts';
import { limitOf } from './scale-down-limit.ts';
import type { Limit } from './scale-down-limit.ts';
import { lastPodOf, nextPodOf } from './scaling-context.ts';
import type { ScalingContext } from './scaling-context.ts';
import { planStepDown } from './step-down.ts';

/** How the StatefulSet gets to `spec.replicas`. */
export interface ScalingPlan extends Progress {
  readonly record: SizeRecord | undefined;
  /** The `SizeContested` condition. */
  readonly contested?: Finding | undefined;
}

/** Undefined unless `spec.replicas` is set. With `stepWaits`, the next step is reported as waiting for that reason. */
export function planScaling(cluster: ClusterAssessment, holder: string, stepWaits?: string): ScalingPlan | undefined {
  const { context } = cluster;
  const { facts, settings } = context;
  const { size } = settings;
  const target = settings.targets.find(({ set }) => set === size?.set);
  if (!size || !target) return undefined;
  const stored = facts.cluster.status.scaling;
  const set = knownSet(target, facts);
  if (!set) {
    const message = `StatefulSet ${target.set} does not exist or has not been read yet.`;
    return { record: stored, finding: { status: 'Unknown', reason: 'ScalingWaits', message } };
  }
  const { record, isForeign } = continueRecord(set, size, context);
  const observed = { ...cluster, set, target, desired: size.replicas, record, holder };
  if (set.replicas === 0 && isHibernating(facts, settings)) return { record: stored, finding: hibernating(observed) };
  if (isForeign) return { record, finding: overruled(observed) };
  return planStep({ ...observed, record: withReaddedMember(observed) }, stepWaits);
}

function planStep(observed: ScalingContext, stepWaits: string | undefined): ScalingPlan {
  const { set, context } = observed;
  const limit = limitOf(observed);
  const record = { ...observed.record, ...(limit && { stopsAt: limit.replicas }) };
  const scaling = { ...observed, record };
  const progress = withDeadline(
    stepWaits === undefined
      ? progressOf(scaling, limit)
      : { finding: { status: 'False', reason: 'ScalingWaits', message: stepWaits } },
    scaling,
  );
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
  const note = limit && `Scaling will stop at ${counted(limit.replicas, 'replica')}. ${limit.cause}`;
  return reported(planStepDown(scaling), 'ScalingDown', scaling, note);
}

function reported(
  outcome: Outcome,
  reason: 'ScalingUp' | 'ScalingDown',
  { set, desired }: ScalingContext,
  note?: string,
): Progress {
  const from = set.replicas === desired ? '' : ` from ${set.replicas}`;
  const goal = `StatefulSet ${set.name}${from} to ${counted(desired, 'replica')}.`;
  const details = [goal, note, outcome.message].filter(Boolean).join(' ');
  if ('action' in outcome)
    return { action: outcome.action, finding: { status: 'False', reason, message: `Scaling ${details}` } };
  const message = `${outcome.verdict === 'Blocked' ? 'Cannot scale' : 'Waiting to scale'} ${details}`;
  return { finding: { status: 'False', reason: outcome.reason, message }, until: outcome.until };
}

/** When a StatefulSet with the desired replicas counts as scaled. */
export const sizeReachedChecks = [
  ['leaderVerified', leaderVerified],
  ['noPendingRemoval', noPendingRemoval],
  ['allLive', allLive],
] as const satisfies CheckTable;

/** Once the size has been reached, a member that is down for a while is no longer a matter of scaling. */
function atDesiredSize(scaling: ScalingContext): Finding {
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
    message: `StatefulSet ${name} is scaled to ${pods}, but scaling is not complete. ${refusal.message}`,
  };
}

function wasReached({ set, context }: ScalingContext): boolean {
  const { scaling, conditions } = context.facts.cluster.status;
  const isTrue = conditions?.some(({ type, status }) => type === 'Scaled' && status === 'True');
  return isTrue === true && scaling?.uid === set.uid && scaling.replicas === set.replicas;
}
