import type { Explanation } from '../../model/explanation.ts';
import type { ClusterAssessment } from '../../assess/assess.ts';
import type { Assessment } from '../../assess/assessment.ts';
import { knownSet } from '../../assess/min-safe-replicas.ts';
import { refuse } from '../../model/check.ts';
import type { CheckTable, Refusal } from '../../model/check.ts';
import type { Action } from '../../model/action.ts';
import { desiredPodsOf, podName } from '../../model/observation.ts';
import type { SetFacts } from '../../model/observation.ts';
import type { ScalingRecord } from '../../model/records.ts';
import type { MemberSet } from '../../model/settings.ts';

/** Everything that a scaling check may read. */
export interface ScalingContext extends ClusterAssessment {
  /** The StatefulSet that `spec.replicas` applies to. */
  readonly set: SetFacts;
  readonly memberSet: MemberSet;
  /** `spec.replicas`. */
  readonly desired: number;
  readonly record: ScalingRecord;
  /** The identity of this process. */
  readonly holder: string;
}

/** The pod that a step down deletes. */
export function lastPodOf({ name, start, replicas }: SetFacts): string {
  return podName(name, start + replicas - 1);
}

/** The pod that a step up creates. */
export function nextPodOf({ name, start, replicas }: SetFacts): string {
  return podName(name, start + replicas);
}

/** The member of the last pod, if it has one. If several share its name, the live one. */
export function lastMember({ set, assessments }: ScalingContext): Assessment | undefined {
  const own = assessments.filter(({ target: { podOrdinal } }) => {
    return podOrdinal?.set === set.name && podName(podOrdinal.set, podOrdinal.ordinal) === lastPodOf(set);
  });
  return own.find(({ live }) => live) ?? own[0];
}

/** The pods that the StatefulSets of the spec should have, and that are not live members. */
export function podsNotLive({ context: { facts, settings }, assessments }: ClusterAssessment): readonly string[] {
  const live = new Set(assessments.filter((member) => member.live).map(({ target }) => target.pod));
  return settings.statefulSets
    .flatMap((target) => knownSet(target, facts) ?? [])
    .flatMap(desiredPodsOf)
    .filter((pod) => !live.has(pod));
}

/** The replicas of the StatefulSet once the step that an action belongs to is complete. */
export interface ScalingStep {
  readonly to: number;
}

/** A step that acts on one member. */
export interface MemberStep extends ScalingStep {
  readonly member: Assessment;
}

/** The first check that fails determines the `Scaled` condition. */
export type StepChecks<S extends ScalingStep = ScalingStep> = CheckTable<S, ScalingContext>;

/** An action that has passed its checks. */
interface Approved {
  readonly action: Action | undefined;
  /** What is being done, for the `Scaled` condition. */
  readonly message: Explanation;
  /** The action has been repeated past its deadline. */
  readonly isOverdue?: boolean;
}

export type ScalingOutcome = Approved | Refusal;

/** A refusal that ends without the user. `until` is when time alone may end it, in monotonic milliseconds. */
export function waiting(message: Explanation, until?: number): Refusal {
  return refuse('Waiting', 'ScalingWaits', message, until);
}

/** A refusal that lasts until the user changes something. */
export function blocked(message: Explanation, until?: number): Refusal {
  return refuse('Blocked', 'ScalingBlocked', message, until);
}

/** The refusal of a removal check, as a refusal to scale. A leader that is terminating will soon have a successor. */
export function fromRemoval(refusal: Refusal | undefined): Refusal | undefined {
  if (!refusal) return undefined;
  const { verdict, reason, message, until } = refusal;
  return verdict === 'Blocked' && reason !== 'ViewsDisagree' ? blocked(message, until) : waiting(message, until);
}
