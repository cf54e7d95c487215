import type { ClusterAssessment } from '../assess/assess.ts';
import type { Assessment } from '../assess/assessment.ts';
import { knownSet } from '../assess/min-safe-replicas/margin.ts';
import { podName } from '../model/observation.ts';
import type { SetFacts } from '../model/observation.ts';
import type { SizeRecord } from '../model/records.ts';
import type { MemberSet } from '../model/settings.ts';

/** Everything that a scaling check may read. */
export interface ScalingContext extends ClusterAssessment {
  /** The StatefulSet that `spec.replicas` applies to. */
  readonly set: SetFacts;
  readonly target: MemberSet;
  /** `spec.replicas`. */
  readonly desired: number;
  readonly record: SizeRecord;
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

/** The member of the last pod, if it has one. Of several with its name, the live one. */
export function lastMember({ set, assessments }: ScalingContext): Assessment | undefined {
  const own = assessments.filter(({ target: { place } }) => {
    return place?.set === set.name && podName(place.set, place.ordinal) === lastPodOf(set);
  });
  return own.find(({ live }) => live) ?? own[0];
}

/** The pods that the StatefulSets of the spec should have, and that are not live members. */
export function podsNotLive({ context: { facts, settings }, assessments }: ScalingContext): readonly string[] {
  const live = new Set(assessments.filter((member) => member.live).map(({ target }) => target.pod));
  return settings.targets
    .flatMap((target) => knownSet(target, facts) ?? [])
    .flatMap(({ name, start, replicas }) =>
      Array.from({ length: replicas }, (_, index) => podName(name, start + index)),
    )
    .filter((pod) => !live.has(pod));
}
