import { sentences } from '../../../api/advice/text.ts';
import { labelOf } from '../../../api/text.ts';
import { minSafeReplicas as limitByMargin, safeMargin } from '../../assess/min-safe-replicas.ts';
import { dataPolicyOf } from '../../data/policies.ts';
import { firstFailure } from '../../model/check.ts';
import type { Refusal } from '../../model/check.ts';
import { symptom } from '../../model/explanation.ts';
import type { Explanation } from '../../model/explanation.ts';
import { desiredPodsOf, hasCrashLoop } from '../../model/observation.ts';
import { leavingPod } from '../../state/planned-removal.ts';
import { allLive, stepDownChecks } from '../step/checks.ts';
import { blocked, lastMember, lastPodOf, waiting } from '../step/context.ts';
import type { ScalingOutcome, ScalingContext, ScalingStep, StepChecks } from '../step/context.ts';
import { stepTo } from '../step/record.ts';
import { planStepEvacuation } from './evacuate.ts';

export interface PodStep extends ScalingStep {
  /** Why the pod's member, if it has one, cannot be removed first. */
  readonly whyPodFirst?: Explanation | undefined;
}

export const scaleDownChecks = [
  ...stepDownChecks,
  ['notOneOfTwo', notOneOfTwo],
  ['notJoining', notJoining],
  ['laterStepsFit', laterStepsFit],
  ['minSafeReplicas', minSafeReplicas],
  ['minSafePublished', minSafePublished],
] as const satisfies StepChecks<PodStep>;

/** The checks that cannot pass before the member is evacuated. */
const afterEvacuation = new Set<(typeof scaleDownChecks)[number][0]>([
  'dataKept',
  'minSafeReplicas',
  'minSafePublished',
]);

/** Replicas move only for a step that could follow, and only while every pod can take part. */
const stepEvacuationChecks: StepChecks<PodStep> = [
  ...scaleDownChecks.filter(([name]) => name !== 'laterStepsFit' && !afterEvacuation.has(name)),
  ['allLive', allLive],
  ['noStrandedMember', noStrandedMember],
  ['quorumAfterStop', quorumAfterStop],
  // Last, because a member that is down also leaves the room unknown.
  ['laterStepsFit', laterStepsFit],
];

/** Deletes the last pod, once it holds no replicas. If it still has a member, that is removed afterwards like any dead member. */
export function planScaleDown(step: PodStep, scaling: ScalingContext): ScalingOutcome {
  const { to } = step;
  const policy = dataPolicyOf(scaling.context);
  const member = policy.evacuation && lastMember(scaling);
  const risk = member && policy.removalRisk(member.target, scaling.context);
  if (member && risk !== undefined)
    return firstFailure(stepEvacuationChecks, step, scaling) ?? planStepEvacuation({ to, member }, risk, scaling);
  return (
    firstFailure(scaleDownChecks, step, scaling) ?? {
      action: stepTo(to, scaling),
      message: `Deleting pod ${lastPodOf(scaling.set)}.`,
    }
  );
}

/** The groups of a dead member that cannot be evacuated need every replica that they have left. */
function noStrandedMember(_: ScalingStep, { assessments }: ScalingContext): Refusal | undefined {
  const stranded = assessments.find(({ refusal }) => refusal.reason === 'DataAtRisk');
  return (
    stranded && blocked(`Dead member ${labelOf(stranded.target)} may hold data. See the RemovalBlocked condition.`)
  );
}

/** `minSafeReplicas` cannot show this while it covers the member's groups. */
function quorumAfterStop(_: ScalingStep, { set, context: { raft } }: ScalingContext): Refusal | undefined {
  return raft.stayingVoters.size > raft.quorum ? undefined : tooFewLive(set);
}

function tooFewLive(set: ScalingContext['set']): Refusal {
  return waiting(`Too few voters are live to delete pod ${lastPodOf(set)} safely.`);
}

/** Once one of two voters stops, the other has no quorum to remove it. A member that is down may still recover. */
function notOneOfTwo(step: PodStep, scaling: ScalingContext): Refusal | undefined {
  const member = lastMember(scaling);
  if (member?.suffrage !== 'Voter' || scaling.context.raft.voters.length !== 2) return undefined;
  return (
    allLive(step, scaling) ?? blocked(sentences(`${labelOf(member.target)} is one of two voters.`, step.whyPodFirst))
  );
}

/** A pod without a member may add itself at any moment, even while it terminates. Only the user can rule that out. */
function notJoining(step: ScalingStep, scaling: ScalingContext): Refusal | undefined {
  const { set, memberSet, context } = scaling;
  const { facts, settings, raft } = context;
  if (raft.voters.length > 1 || lastMember(scaling)) return undefined;
  const margin = safeMargin(context);
  if (margin && step.to >= limitByMargin(set, memberSet, margin, settings.namespace)) return undefined;
  const isRefused = settings.isGuarded && minSafeReplicas(step, scaling) !== undefined;
  const pod = lastPodOf(set);
  const message = sentences(
    `Pod ${pod} has not joined the cluster. If it adds itself while it is being deleted, quorum is lost.`,
    symptom({ kind: 'LastPodMayJoin', size: { statefulSet: set.name, replicas: step.to }, isGuarded: isRefused }),
  );
  const found = facts.pods.get(pod);
  return typeof found === 'object' && hasCrashLoop(found) ? blocked(message) : waiting(message);
}

/** A scale-down that would run out of room does not start. The evacuation checks cover a single step. */
function laterStepsFit({ to }: ScalingStep, scaling: ScalingContext): Refusal | undefined {
  const { set, desired, record, assessments, context } = scaling;
  const { evacuation } = dataPolicyOf(context);
  const finalSize = record.stopsAt ?? desired;
  if (!evacuation || finalSize >= to) return undefined;
  const stopping = desiredPodsOf(set)
    .slice(finalSize)
    .toReversed()
    .flatMap((pod) => assessments.flatMap(({ target }) => (target.pod === pod ? target : [])));
  const refusal = evacuation.refuseScaleDown(stopping, context);
  return refusal && (refusal.verdict === 'Blocked' ? blocked : waiting)(refusal.message);
}

/** The limit that the guard enforces for others applies to the operator too. */
function minSafeReplicas({ to }: ScalingStep, { set, setRows, context }: ScalingContext): Refusal | undefined {
  const found = setRows.find(({ row }) => row.name === set.name);
  if (found && to >= found.row.minSafeReplicas) return undefined;
  // The member took on a group after the placement was read.
  if (found?.minSafeCause !== undefined) return waiting(found.minSafeCause, context.now.monotonic + guardLag);
  return tooFewLive(set);
}

/** How long the guard takes to see a new status. Milliseconds. */
const guardLag = 100;

/** The guard checks the operator's request by the stored status, so the lower limit must be stored first. */
function minSafePublished({ to }: ScalingStep, { set, context }: ScalingContext): Refusal | undefined {
  const { facts, settings, now } = context;
  const hasJustDropped = leavingPod(facts, settings) !== undefined || dataPolicyOf(context).evacuation !== undefined;
  const stored = facts.cluster.status.statefulSets?.find(({ name }) => name === set.name);
  if (!stored || stored.minSafeReplicas <= to) return undefined;
  if (!hasJustDropped && stored.minSafeCause === undefined) return undefined;
  return waiting('The lower minSafeReplicas must reach the scale-down guard first.', now.monotonic + guardLag);
}
