import type { ClusterAssessment } from '../../../assess/assess.ts';
import { knownSet } from '../../../assess/min-safe-replicas.ts';
import { dataPolicyOf } from '../../../data/policies.ts';
import { verifiedIn, votersIn } from '../../../model/budget.ts';
import type { Budget, KnownBudgets } from '../../../model/budget.ts';
import type { Member } from '../../../model/evidence.ts';
import { desiredPodsOf, isDesired } from '../../../model/observation.ts';
import type { Facts, PodFacts } from '../../../model/observation.ts';
import type { Settings } from '../../../model/settings.ts';
import { leavingPod } from '../../../state/planned-removal.ts';
import { lastingProblemOf } from '../../../state/replica-problems.ts';
import { quorumOf } from '../../../views/quorum.ts';
import { deletingPvcsOf, keepsVolumes } from '../../../views/volumes.ts';
import { bypassedPods } from './bypass.ts';
import { failedStarts } from './failed-starts.ts';
import { isDown, isVoter, runningPod, votingSets } from './guard-context.ts';
import type { GuardContext } from './guard-context.ts';
import { isScaledAway, podsOfMembers } from './protected-pods.ts';

type Undecided = Omit<GuardContext, 'desiredBudget' | 'held'>;

/**
 * The budget that keeps quorum whichever pods are evicted. A pod that it does not select can be evicted at any time, and may be a
 * live voter that missed one read. So once the guard is active, it is defined only while the live voters that are already selected
 * are a quorum by themselves. Until then the budget is closed, which selects the others.
 */
export function desiredBudgetOf(guarded: Undecided): Budget | undefined {
  const { storedBudget, labels, isActive, context } = guarded;
  const { state, raft } = context;
  if (!state.committed || state.disagreement) return undefined;
  if (strayedPods(guarded).length > 0) return undefined;
  if (unverifiedPods(guarded).length > 0) return undefined;
  const needed = neededForQuorum(guarded);
  const live = liveVoterPods(guarded);
  const pods = live.size > needed ? without(soleImpairedPod(guarded), live) : live;
  const selected = [...pods.keys()].filter((name) => !isActive || storedBudget?.pods.has(name));
  if (selected.length < raft.quorum) return undefined;
  return { pods, minAvailable: Math.max(needed, pods.size - mostEvictions(pods, guarded)), labels };
}

function liveVoterPods({ assessments, context: { facts, raft } }: ClusterAssessment): Budget['pods'] {
  const pods = assessments
    .filter(({ target }) => raft.stayingVoters.has(target.id) && isDesired(target.podOrdinal, facts))
    .map(({ target }) => runningPod(String(target.pod), facts))
    .filter((pod): pod is PodFacts => pod !== undefined);
  return new Map(pods.map(({ name, uid }) => [name, uid]));
}

export function without(pod: string | undefined, pods: Budget['pods']): Budget['pods'] {
  return new Map([...pods].filter(([name]) => name !== pod));
}

/** A voter that stays behind in its replicas while all others are current. Stopping it loses nothing, and may repair it. */
function soleImpairedPod({ context }: ClusterAssessment): string | undefined {
  const [voter, another] = dataPolicyOf(context).impairedVoters(context);
  if (!voter || another) return undefined;
  if (lastingProblemOf(voter.id, context) === undefined) return undefined;
  return keepsVolumes(String(voter.pod), context.facts) === true ? voter.pod : undefined;
}

/** How many of these pods may be down at once, whatever quorum allows. */
function mostEvictions(pods: Budget['pods'], cluster: ClusterAssessment): number {
  const { context } = cluster;
  if (pods.keys().some((pod) => deletingPvcsOf(pod, context.facts)?.length)) return 0;
  // The StatefulSet controller may delete a voter at any moment, and consults no budget.
  if (bypassedPods(context).length > 0) return 0;
  return Math.min(mostForReplicas(pods, cluster), mostBesideFailedStarts(pods, cluster));
}

function mostForReplicas(pods: Budget['pods'], cluster: ClusterAssessment): number {
  const { context } = cluster;
  const policy = dataPolicyOf(context);
  if (!policy.sparesOneVoter) return pods.size;
  if (policy.impairedVoters(context).length > 0) return 0;
  // A joining pod may take on replicas before it is selected.
  return joiningPods(cluster).length > 0 ? 0 : 1;
}

/**
 * As `maxUnavailable: 1`, with the failed pod as the one. If that is a live voter it is selected and not Ready, so Kubernetes
 * counts it, and still lets it be evicted.
 */
function mostBesideFailedStarts(pods: Budget['pods'], cluster: ClusterAssessment): number {
  const failed = failedStarts(cluster);
  if (failed.length === 0) return pods.size;
  return pods.size === cluster.context.raft.voters.length && failed.every((pod) => pods.has(pod)) ? 1 : 0;
}

/** The number of live voters that must stay available. */
export function neededForQuorum(guarded: Undecided): number {
  return futureQuorum(guarded) + guarded.guard.spareVoters;
}

/**
 * The pods that may be serving their groups although they are not live voters, if another voter is impaired too. The budget
 * must keep selecting them, or their eviction could be the second loss in a group.
 */
export function unverifiedPods(cluster: ClusterAssessment): readonly string[] {
  const { facts, raft } = cluster.context;
  const impaired = dataPolicyOf(cluster.context).impairedVoters(cluster.context);
  if (impaired.length < 2) return [];
  return impaired
    .filter(({ id, podOrdinal }) => !raft.live.has(id) && isDesired(podOrdinal, facts))
    .flatMap(({ pod }) => runningPod(String(pod), facts) ?? [])
    .filter((pod) => !isDown(pod, facts))
    .map(({ name }) => name);
}

/**
 * The selected voters that may be the real cluster, out of the operator's reach, while the leader belongs to a stray one. That is
 * so if the leader omits most of them, or half of them once every verified pod has been replaced. It is also so if no
 * verified one is live, because two quorums of one cluster overlap.
 */
export function strayedPods({ storedBudget, context: { facts, settings, raft } }: Undecided): readonly string[] {
  const outside = (pods: Iterable<string>, members: readonly Member[]) => {
    const inside = podsOfMembers(members, settings);
    return [...pods].filter((pod) => !inside.includes(pod) && !isScaledAway(pod, facts, settings));
  };
  const unlisted = outside(votersIn(storedBudget), raft.configuration);
  if (unlisted.length >= quorumOf(votersIn(storedBudget).length)) return unlisted;
  const verified = verifiedIn(storedBudget);
  const areReplaced = verified.size > 0 && [...verified].every(([pod, uid]) => runningPod(pod, facts)?.uid !== uid);
  if (areReplaced && 2 * unlisted.length === votersIn(storedBudget).length) return unlisted;
  const notLive = outside(
    verified.keys(),
    raft.configuration.filter(({ id }) => raft.live.has(id)),
  );
  return notLive.length === verified.size ? notLive : [];
}

/**
 * The labels that the pods have and that every StatefulSet selects by. Selectors are immutable, so no rollout can take a pod out of
 * the budget. The stored labels stand in for a missing StatefulSet.
 */
export function sharedLabels({ own, podLabels }: KnownBudgets, facts: Facts, { statefulSets }: Settings): string {
  const selectors = statefulSets.map((target) => (knownSet(target, facts)?.selector ?? own?.labels ?? '').split(','));
  return [...selectors, ...(podLabels ?? [])]
    .reduce((shared, labels) => shared.filter((label) => labels.includes(label)))
    .filter((label) => label.includes('='))
    .toSorted()
    .join(',');
}

/** The quorum once the joining pods, and `more` others, have become voters. */
export function futureQuorum(cluster: ClusterAssessment, more = 0): number {
  return quorumOf(cluster.context.raft.voters.length + joiningPods(cluster).length + more);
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

/** `budget` moved towards `desired` as far as that allows no new eviction of a live voter. */
export function tightened(budget: Budget, desired: Budget): Budget {
  const pods = new Map([...desired.pods].filter(([name]) => budget.pods.has(name)));
  return { ...desired, pods, minAvailable: Math.max(budget.minAvailable, desired.minAvailable) };
}
