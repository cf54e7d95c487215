import { labelOf } from '../../../api/text.ts';
import { firstFailure } from '../../checks/check.ts';
import type { Refusal } from '../../checks/check.ts';
import { leavingPod } from '../../state/planned-removal.ts';
import { blocked, lastMember, lastPodOf, waiting } from '../step/context.ts';
import type { Outcome, ScalingContext, Step, StepChecks } from '../step/context.ts';
import { allLive, stepDownChecks } from '../step/checks.ts';
import { stepTo } from '../step/record.ts';

export interface PodStep extends Step {
  /** Why the pod's member, if it has one, cannot be removed first. */
  readonly whyPodFirst?: string | undefined;
}

export const scaleDownChecks = [
  ...stepDownChecks,
  ['notOneOfTwo', notOneOfTwo],
  ['notJoining', notJoining],
  ['minSafeReplicas', minSafeReplicas],
  ['minSafePublished', minSafePublished],
] as const satisfies StepChecks<PodStep>;

/** Deletes the last pod. If it still has a member, that is removed afterwards like any dead member. */
export function planScaleDown(step: PodStep, scaling: ScalingContext): Outcome {
  const { to } = step;
  return (
    firstFailure(scaleDownChecks, step, scaling) ?? {
      action: stepTo(to, scaling),
      message: `Deleting pod ${lastPodOf(scaling.set)}.`,
    }
  );
}

/** Once one of two voters stops, the other has no quorum to remove it. A member that is down may still recover. */
function notOneOfTwo(step: PodStep, scaling: ScalingContext): Refusal | undefined {
  const member = lastMember(scaling);
  if (member?.suffrage !== 'Voter' || scaling.context.raft.voters.length !== 2) return undefined;
  return allLive(step, scaling) ?? blocked(`${labelOf(member.target)} is one of two voters. ${step.whyPodFirst}`);
}

/** A pod without a member may add itself at any moment, even while it terminates. Only the user can rule that out. */
function notJoining(step: Step, scaling: ScalingContext): Refusal | undefined {
  const { set, context } = scaling;
  const { facts, settings, raft } = context;
  if (raft.voters.length > 1 || lastMember(scaling) || !minSafeReplicas(step, scaling)) return undefined;
  const pod = lastPodOf(set);
  const namespace = `-n ${settings.namespace}`;
  const scale = `\`kubectl scale statefulset/${set.name} ${namespace} --replicas=${step.to}\``;
  const message =
    `Pod ${pod} has not joined the cluster. If it adds itself while it is being deleted, quorum is lost. ` +
    `If it cannot add itself, ${settings.isGuarded ? `set spec.scaleDownGuard to Warn, run ${scale}, and set Enforce again` : `run ${scale}`}.`;
  const found = facts.pods.get(pod);
  return typeof found === 'object' && found.crashLooping ? blocked(message) : waiting(message);
}

/** The limit that the guard enforces for others applies to the operator too. */
function minSafeReplicas({ to }: Step, { set, setRows }: ScalingContext): Refusal | undefined {
  const isKept = setRows.some(({ row }) => row.name === set.name && to >= row.minSafeReplicas);
  return isKept ? undefined : waiting(`Too few voters are live to delete pod ${lastPodOf(set)} safely.`);
}

/** How long the guard takes to see a new status. Milliseconds. */
const guardLag = 100;

/** The guard checks the operator's request by the stored status, so the lower limit must be stored first. */
function minSafePublished({ to }: Step, { set, context }: ScalingContext): Refusal | undefined {
  const { facts, settings, now } = context;
  const stored = facts.cluster.status.statefulSets?.find(({ name }) => name === set.name);
  if (leavingPod(facts, settings) === undefined || !stored || stored.minSafeReplicas <= to) return undefined;
  return waiting('The lower minSafeReplicas must reach the scale-down guard first.', now.monotonic + guardLag);
}
