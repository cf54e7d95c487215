import type { GuardContext } from '../budget/guard-context.ts';
import type { RolloutStep } from '../budget/outdated-pods.ts';
import { podsOfMembers } from '../budget/protected-pods.ts';
import { lacksPvc, lowerPods } from './controller-checks.ts';
import { isBroken, severityOf } from './pod-health.ts';
import type { RolloutContext } from './pod-health.ts';
import { seedRemains } from './stop-rule.ts';

/** Followers keep their order, and go first. */
export function leaderLast(steps: readonly RolloutStep[], rolling: RolloutContext): readonly RolloutStep[] {
  const turn = (step: RolloutStep): number => {
    // A pod that can rejoin only as the leader may win the election that the leader's restart causes.
    if (seedRemains(step, rolling)) return 3;
    // The failover of a primary stops writes for longer than an election.
    if (step.pod.name === primaryPod(rolling)) return 2;
    return step.pod.name === rolling.context.state.leader?.pod ? 1 : 0;
  };
  return steps.toSorted((a, b) => turn(a) - turn(b));
}

export function primaryPod({ assessments, context: { facts } }: GuardContext): string | undefined {
  const reported = facts.readings.flatMap(({ result }) =>
    result.kind === 'view' ? (result.view.primaryId ?? []) : [],
  );
  return assessments.find(({ target }) => target.id === reported.at(-1))?.target.pod;
}

/** Pods that lack a PVC go first, from the lowest up. Kubernetes recreates them in no other order. */
export function recreatableFirst(steps: readonly RolloutStep[]): readonly RolloutStep[] {
  const lacking = steps.filter(({ set, pod }) => lacksPvc(pod, set));
  return [...new Set([...lacking.toSorted((a, b) => lowerPods(a).length - lowerPods(b).length), ...steps])];
}

/** The pods that are not healthy, worst first. Among equals the lowest goes first if OrderedReady recreates it first. */
export function brokenAmong(steps: readonly RolloutStep[], rolling: RolloutContext): readonly RolloutStep[] {
  const level = ({ pod }: RolloutStep) => severityOf(pod.name, rolling);
  const readiness = ({ pod }: RolloutStep) => Number(pod.ready === true);
  const turn = (step: RolloutStep) => (step.set.isParallel === true ? 0 : lowerPods(step).length);
  // A pod that is not a member may fail with any template, which would then keep the fix from the members.
  const members = new Set(podsOfMembers(rolling.verifiedCluster?.configuration ?? [], rolling.context.settings));
  const outside = ({ pod }: RolloutStep) => Number(!members.has(pod.name));
  return steps
    .filter(({ pod }) => isBroken(pod, rolling))
    .toSorted(
      (a, b) => level(b) - level(a) || readiness(a) - readiness(b) || turn(a) - turn(b) || outside(a) - outside(b),
    );
}
