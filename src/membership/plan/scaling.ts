import { requestCommand } from '../../api/request.ts';
import { quorumLostAdvice } from '../assess/advice.ts';
import type { ClusterAssessment } from '../assess/assess.ts';
import { knownSet } from '../assess/min-safe-replicas/margin.ts';
import type { Action } from '../model/action.ts';
import type { Finding } from '../model/finding.ts';
import type { SizeRecord } from '../model/records.ts';
import type { Context } from '../state/context.ts';
import type { Memory } from '../state/memory.ts';
import { planScaleUp } from './actions/scale-up.ts';
import { firstFailure } from './check.ts';
import type { CheckTable, Outcome } from './check.ts';
import { allLive, leaderVerified, noPendingRemoval } from './cluster-checks.ts';
import { contestOf } from './contested.ts';
import { planLearners } from './learners.ts';
import { continueRecord } from './record.ts';
import { learnFrom } from './removed-members.ts';
import { lastPodOf } from './scaling-context.ts';
import type { ScalingContext } from './scaling-context.ts';
import { planStepDown } from './step-down.ts';

/** How the StatefulSet gets to `spec.replicas`. */
export interface ScalingPlan extends Progress {
  readonly record: SizeRecord | undefined;
  readonly watched?: Memory['watched'];
  /** The `SizeContested` condition. */
  readonly contested?: Finding | undefined;
}

interface Progress {
  /** What may be done now. */
  readonly action?: Action | undefined;
  /** The `Scaled` condition. */
  readonly finding: Finding;
  /** Scaling does not continue until the user changes something. */
  readonly isStuck?: boolean;
  /** When time alone may let scaling continue, in monotonic milliseconds. */
  readonly until?: number | undefined;
}

/** Undefined unless `spec.replicas` is set. */
export function planScaling(cluster: ClusterAssessment, holder: string): ScalingPlan | undefined {
  const { context } = cluster;
  const { facts, settings } = context;
  const { size } = settings;
  const target = settings.targets.find(({ set }) => set === size?.set);
  if (!size || !target) return undefined;
  const set = knownSet(target, facts);
  if (!set) {
    const message = `StatefulSet ${target.set} does not exist, or has not been read yet.`;
    return { record: facts.cluster.status.scaling, finding: { status: 'Unknown', reason: 'ScalingWaits', message } };
  }
  const { record: continued, isForeign } = continueRecord(set, size, context);
  if (isForeign) return { record: continued, finding: overruled(set.replicas, context), isStuck: true };
  const known = withoutFinishedLearnerChange(continued, context);
  // While scaling up, the operator itself may have added the member again.
  const { record, watched } = size.replicas < set.replicas ? learnFrom(known, context) : { record: known };
  const scaling = { ...cluster, set, target, desired: size.replicas, record, holder };
  return { ...progressOf(scaling), record, watched, contested: contestOf(set, record, context) };
}

function progressOf(scaling: ScalingContext): Progress {
  const { set, desired } = scaling;
  const learner = planLearners(scaling);
  if (learner === 'recreate')
    return reported(planStepDown(scaling), 'ScalingDown', `${lastPodOf(set)} did not start; its pod comes anew`);
  if (learner)
    return reported(learner, 'ScalingUp', `StatefulSet ${set.name} is to have ${desired} pods, each with a vote`);
  const goal = `StatefulSet ${set.name} goes from ${set.replicas} to ${desired} pods, one at a time`;
  if (desired > set.replicas) return reported(planScaleUp(scaling), 'ScalingUp', goal);
  if (desired < set.replicas) return reported(planStepDown(scaling), 'ScalingDown', goal);
  return { finding: atDesiredSize(scaling) };
}

function reported(outcome: Outcome, reason: 'ScalingUp' | 'ScalingDown', goal: string): Progress {
  if ('action' in outcome)
    return { action: outcome.action, finding: { status: 'False', reason, message: `${goal}: ${outcome.message}` } };
  const isStuck = outcome.verdict === 'Blocked';
  const message = `${goal}. ${isStuck ? 'It cannot go on' : 'It waits'}: ${outcome.message}`;
  return { finding: { status: 'False', reason: outcome.reason, message }, isStuck, until: outcome.until };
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
  const pods = `${to} ${to === 1 ? 'pod' : 'pods'}`;
  const refusal = firstFailure(sizeReachedChecks, { to }, scaling);
  if (!refusal)
    return { status: 'True', reason: 'SizeReached', message: `StatefulSet ${name} has ${pods}, each a live member.` };
  if (wasReached(scaling) && !noPendingRemoval({ to }, scaling))
    return { status: 'True', reason: 'SizeReached', message: `StatefulSet ${name} has ${pods}.` };
  return { status: 'False', reason: refusal.reason, message: `StatefulSet ${name} wants ${pods}. ${refusal.message}` };
}

function wasReached({ set, context }: ScalingContext): boolean {
  const { scaling, conditions } = context.facts.cluster.status;
  const isTrue = conditions?.some(({ type, status }) => type === 'Scaled' && status === 'True');
  return isTrue === true && scaling?.uid === set.uid && scaling.replicas === set.replicas;
}

/** A learner change stays in the record until it can no longer take effect. */
function withoutFinishedLearnerChange(record: SizeRecord, { memory }: Context): SizeRecord {
  if (memory.admission?.isOver === false) return record;
  const { admission: _, ...rest } = record;
  return rest;
}

function overruled(replicas: number, { facts, settings, state, judgement }: Context): Finding {
  const { name } = facts.cluster;
  const raft = `raft/${name} -n ${settings.namespace}`;
  // No step leads out of a lost quorum: the pods have to come back at once.
  const remedy =
    state.problem?.reason === 'QuorumLost'
      ? `${state.problem.message} ${quorumLostAdvice(facts, settings, judgement)}`
      : `To keep it: kubectl scale ${raft} --replicas=${replicas}. To have it taken to spec.replicas: ` +
        requestCommand(facts.cluster, settings.namespace);
  const message =
    `Somebody else gave StatefulSet ${settings.size?.set} ${replicas} replicas, while spec.replicas is ` +
    `${settings.size?.replicas}; it is left so. ${remedy}`;
  return { status: 'False', reason: 'ScalingOverruled', message };
}
