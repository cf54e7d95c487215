import { labelOf } from '../../../api/label.ts';
import { formatMilliTime } from '../../../ports/wall-time.ts';
import type { Refusal } from '../../checks/refusal.ts';
import { leavingPod } from '../../state/leaving.ts';
import { blocked, firstFailure, waiting } from '../check.ts';
import type { CheckTable, Outcome, Step } from '../check.ts';
import { allLive } from '../cluster-checks.ts';
import { stepTo } from '../record.ts';
import { staysOut } from '../removed-members.ts';
import { lastMember, lastPodOf } from '../scaling-context.ts';
import type { ScalingContext } from '../scaling-context.ts';
import { stepDownChecks } from '../step-down-checks.ts';

export interface PodStep extends Step {
  /** Why the pod's member, if it has one, cannot be removed first. */
  readonly whyPodFirst?: string | undefined;
}

export const scaleDownChecks = [
  ...stepDownChecks,
  ['notOneOfTwo', notOneOfTwo],
  ['minSafeReplicas', minSafeReplicas],
  ['minSafePublished', minSafePublished],
  ['restartObserved', restartObserved],
] as const satisfies CheckTable<PodStep>;

/** Deletes the last pod. If it still has a member, that is removed afterwards like any dead member. */
export function planScaleDown(step: PodStep, scaling: ScalingContext): Outcome {
  const { to } = step;
  return firstFailure(scaleDownChecks, step, scaling) ?? { action: stepTo(to, scaling), message: `to ${to} now.` };
}

/** Once one of two voters stops, the other has no quorum to remove it. A member that is down may still recover. */
function notOneOfTwo(step: PodStep, scaling: ScalingContext): Refusal | undefined {
  const member = lastMember(scaling);
  if (member?.suffrage !== 'Voter' || scaling.context.judgement.voters.length !== 2) return undefined;
  const who = labelOf(member.target);
  const message =
    step.whyPodFirst === ''
      ? `Of two voters none can be spared: once the pod of ${who} stops, the other has no quorum to take its vote.`
      : `${who} is one of two voters, and ${step.whyPodFirst}`;
  return allLive(step, scaling) ?? blocked(message);
}

/** The limit that the guard enforces for others applies to the operator too. */
function minSafeReplicas({ to }: Step, { set, setRows }: ScalingContext): Refusal | undefined {
  const isKept = setRows.some(({ row }) => row.name === set.name && to >= row.minSafeReplicas);
  return isKept ? undefined : waiting('Too few voters are live for one to go.');
}

/** How long the guard takes to see a new status. Milliseconds. */
const guardLag = 100;

/** The guard judges the operator's request by the stored status, so the lower limit must be stored first. */
function minSafePublished({ to }: Step, { set, context }: ScalingContext): Refusal | undefined {
  const { facts, settings, now } = context;
  const stored = facts.cluster.status.statefulSets?.find(({ name }) => name === set.name);
  if (leavingPod(facts, settings) === undefined || !stored || stored.minSafeReplicas <= to) return undefined;
  return waiting('That its last pod can be spared is published first.', now.monotonic + guardLag);
}

/** How long to wait for the container of a removed member to restart. Milliseconds. */
const restartPatience = 60_000;
const restartPoll = 1000;

/** On the way to one replica, only a restart shows whether a removed member adds itself again. */
function restartObserved(_: Step, { set, record, context, desired }: ScalingContext): Refusal | undefined {
  const { facts, settings, memory, now } = context;
  const pod = leavingPod(facts, settings);
  if (pod === undefined || desired !== 1 || staysOut(pod, record, context) !== undefined) return undefined;
  const from = formatMilliTime(now.wall - restartPatience);
  const isRecent = facts.cluster.status.removals?.some((removal) => removal.pod === pod && removal.finishedAt > from);
  if (memory.watched?.startedAt === undefined || !isRecent) return undefined;
  const message = `${lastPodOf(set)} is a member no more; whether it stays so shows when it has started again.`;
  return waiting(message, now.monotonic + restartPoll);
}
