import type { ClusterAssessment } from '../../assess/assess.ts';
import { knownSet } from '../../assess/min-safe-replicas/margin.ts';
import { votersIn } from '../../model/budget.ts';
import type { Budget, KnownBudgets } from '../../model/budget.ts';
import { isWanted } from '../../model/observation.ts';
import type { Facts } from '../../model/observation.ts';
import type { Settings } from '../../model/settings.ts';
import { leavingPod } from '../../state/leaving.ts';
import { quorum } from '../../views/quorum.ts';
import { desiredPodsOf, isVoter, runningPod, votingSets } from './guard-context.ts';
import type { GuardContext } from './guard-context.ts';
import { isScaledAway, podsOfMembers } from './protected-pods.ts';

type Undecided = Omit<GuardContext, 'desired' | 'held'>;

/**
 * The budget that keeps quorum whichever pods are evicted. A pod that it does not select can be evicted at any time, and may be a
 * live voter that missed one read. So once the guard is active, it is defined only while the live voters that are already selected
 * are a quorum by themselves. Until then the budget is closed, which selects the others.
 */
export function desiredBudget(guarded: Undecided): Budget | undefined {
  const { guard, own, labels, isActive, assessments, context } = guarded;
  const { facts, state, judgement } = context;
  if (!state.committed || state.disagreement || strayedPods(guarded).length > 0) return undefined;
  const pods = new Map(
    assessments.flatMap(({ target: { id, pod: name, place } }) => {
      const pod = judgement.lasting.has(id) && isWanted(place, facts) && runningPod(String(name), facts);
      return pod ? [[pod.name, pod.uid] as const] : [];
    }),
  );
  const selected = [...pods.keys()].filter((name) => !isActive || own?.pods.has(name));
  if (selected.length < judgement.quorum) return undefined;
  return { pods, minAvailable: futureQuorum(guarded) + guard.spareVoters, labels };
}

/**
 * The selected voters that the leader does not list, if they are a majority. The leader may then be a stray cluster, and they the
 * real one, out of the operator's reach.
 */
export function strayedPods({ own, context: { facts, settings, judgement } }: Undecided): readonly string[] {
  const members = podsOfMembers(judgement.configuration, settings);
  const selected = votersIn(own);
  const others = selected.filter((pod) => !members.includes(pod) && !isScaledAway(pod, facts, settings));
  return others.length >= quorum(selected.length) ? others : [];
}

/**
 * The labels that the pods have and that every StatefulSet selects by. Selectors are immutable, so no rollout can take a pod out of
 * the budget. The stored labels stand in for a missing StatefulSet.
 */
export function sharedLabels({ own, podLabels }: KnownBudgets, facts: Facts, { targets }: Settings): string {
  const selectors = targets.map((target) => (knownSet(target, facts)?.selector ?? own?.labels ?? '').split(','));
  return [...selectors, ...(podLabels ?? [])]
    .reduce((shared, labels) => shared.filter((label) => labels.includes(label)))
    .filter((label) => label.includes('='))
    .toSorted()
    .join(',');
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
