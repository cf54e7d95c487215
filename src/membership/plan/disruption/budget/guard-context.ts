import type { ClusterAssessment } from '../../../assess/assess.ts';
import type { Assessment } from '../../../assess/assessment.ts';
import { knownSet } from '../../../assess/min-safe-replicas.ts';
import type { Budget, OwnBudget } from '../../../model/budget.ts';
import { desiredPodsOf } from '../../../model/observation.ts';
import type { Facts, PodFacts, SetFacts } from '../../../model/observation.ts';
import type { GuardSettings } from '../../../model/settings.ts';
import type { Context } from '../../../state/context.ts';

/** A cluster whose disruption guard is enabled. */
export interface GuardContext extends ClusterAssessment {
  readonly guard: GuardSettings;
  /** The guard has begun to protect pods. */
  readonly isActive: boolean;
  /** The budget as it is stored. */
  readonly storedBudget: OwnBudget | undefined;
  /** The budget that the live voters call for. Undefined while the budget has to be closed. */
  readonly desiredBudget: Budget | undefined;
  /** See `Budget`. */
  readonly labels: string;
  /** The protected pods. With `rollouts`, the StatefulSet controller may not delete them. */
  readonly held: readonly string[];
}

/**
 * The StatefulSets that have a voter. The others hold non-voters, such as read replicas, or pods that never join. One without
 * members counts if the guard holds its pods, because some members leave while they restart, or if no member is known at all.
 */
export function votingSets(cluster: ClusterAssessment): readonly SetFacts[] {
  const { assessments, context } = cluster;
  const held = context.facts.cluster.status.disruptionGuard?.heldPods ?? [];
  return knownSets(context).filter((set) => {
    const members = membersOf(set, cluster);
    if (members.length > 0) return members.some(isVoter);
    return assessments.length === 0 || desiredPodsOf(set).some((pod) => held.includes(pod));
  });
}

export function membersOf({ name }: SetFacts, { assessments }: ClusterAssessment): readonly Assessment[] {
  return assessments.filter(({ target }) => target.podOrdinal?.set === name);
}

export function knownSets({ facts, settings }: Pick<Context, 'facts' | 'settings'>): readonly SetFacts[] {
  return settings.statefulSets.flatMap((target) => knownSet(target, facts) ?? []);
}

export function isVoter({ suffrage }: Pick<Assessment, 'suffrage'>): boolean {
  return suffrage === 'Voter';
}

/** The pod, unless it is absent, unknown or terminating. */
export function runningPod(name: string, { pods }: Pick<Facts, 'pods'>): PodFacts | undefined {
  const pod = pods.get(name);
  return typeof pod === 'object' && !pod.terminating ? pod : undefined;
}

/** The desired pods of the StatefulSet that exist and are not terminating, lowest ordinal first. */
export function runningPods(set: SetFacts, facts: Pick<Facts, 'pods'>): readonly PodFacts[] {
  return desiredPodsOf(set).flatMap((name) => runningPod(name, facts) ?? []);
}

export function isReady(name: string, facts: Pick<Facts, 'pods'>): boolean {
  return runningPod(name, facts)?.ready === true;
}

/** Not Ready, and it reported nothing about the store in this poll. */
export function isDown({ name, ready }: PodFacts, { readings }: Pick<Facts, 'readings'>): boolean {
  return ready !== true && !readings.some(({ pod, result }) => pod === name && result.kind === 'view');
}

/** The kubelet reports that no container runs, or not the one that declares the admin port. A stopped sidecar is not enough. */
export function isStopped(pod: PodFacts, { facts, settings }: Pick<Context, 'facts' | 'settings'>): boolean {
  const { stopped = [] } = pod;
  return (stopped === 'all' || stopped.includes(settings.adminPort)) && isDown(pod, facts);
}

/** How many evictions Kubernetes grants once it has processed the budget. */
export function evictionsAllowed({ pods, minAvailable }: Budget, facts: Pick<Facts, 'pods'>): number {
  const ready = [...pods.keys()].filter((name) => isReady(name, facts));
  return Math.max(ready.length - minAvailable, 0);
}
