import type { ClusterAssessment } from '../../assess/assess.ts';
import type { Budget } from '../../model/budget.ts';
import { isWanted } from '../../model/observation.ts';
import type { GuardSettings } from '../../model/settings.ts';
import { leavingPod } from '../../state/leaving.ts';
import { quorum } from '../../views/quorum.ts';
import { desiredPodsOf, isVoter, runningPod, votingSets } from './guard-context.ts';

/**
 * The budget that keeps quorum whichever pods are evicted. Pods that it does not select can be evicted at any time, so it is
 * defined only while those that it selects are verified to be a quorum by themselves.
 */
export function desiredBudget(cluster: ClusterAssessment, { spareVoters }: GuardSettings): Budget | undefined {
  const { facts, state, judgement } = cluster.context;
  if (!state.committed) return undefined;
  const pods = new Map(
    cluster.assessments.flatMap(({ target: { id, pod: name, place } }) => {
      const pod = judgement.lasting.has(id) && isWanted(place, facts) && runningPod(String(name), facts);
      return pod ? [[pod.name, pod.uid] as const] : [];
    }),
  );
  if (pods.size < judgement.quorum) return undefined;
  return { pods, minAvailable: futureQuorum(cluster) + spareVoters };
}

/** The quorum once the joining pods, and `more` others, have become voters. */
export function futureQuorum(cluster: ClusterAssessment, more = 0): number {
  return quorum(cluster.context.judgement.voters.length + joiningPods(cluster).length + more);
}

/** Desired pods that may become voters at any moment, without the operator having a say or noticing in time. */
export function joiningPods(cluster: ClusterAssessment): readonly string[] {
  const { facts, settings, traits } = cluster.context;
  const settled = cluster.assessments.filter((member) => isVoter(member) || traits.promotesLearners !== true);
  const excluded = new Set([...settled.map(({ target }) => target.pod), leavingPod(facts, settings)]);
  return votingSets(cluster)
    .flatMap(desiredPodsOf)
    .filter((pod) => !excluded.has(pod));
}
