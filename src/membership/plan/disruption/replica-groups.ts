import { labelOf, someOf } from '../../../api/text.ts';
import type { ClusterAssessment } from '../../assess/assess.ts';
import type { Assessment } from '../../assess/assessment.ts';
import { nounOf } from '../../checks/evacuation-checks.ts';
import { isDesired } from '../../model/observation.ts';
import type { PodFacts } from '../../model/observation.ts';
import { laggingVoters } from '../../views/replicas.ts';
import { isDown, isVoter, runningPod } from './guard-context.ts';
import type { Wait } from './rollout-checks.ts';

// One budget cannot describe the quorum of each replica group. It allows a single eviction instead, and only while every group
// is at full strength. For other stores, every function here returns nothing.

/** The voters that are not live, are leaving, or have not caught up in all their groups. */
export function impairedVoters(cluster: ClusterAssessment): readonly Assessment[] {
  const { facts, raft, traits } = cluster.context;
  if (traits.data.kind !== 'replicas') return [];
  const lagging = laggingVoters(raft);
  return cluster.assessments
    .filter(isVoter)
    .filter(
      ({ target: { id, podOrdinal } }) =>
        !raft.stayingVoters.has(id) || !isDesired(podOrdinal, facts) || lagging.includes(id),
    );
}

/**
 * The pods that may be serving their groups although they are not live voters, if another voter is impaired too. The budget
 * must keep selecting them, or their eviction could be the second loss in a group.
 */
export function unverifiedPods(cluster: ClusterAssessment): readonly string[] {
  const { facts, raft } = cluster.context;
  const impaired = impairedVoters(cluster);
  if (impaired.length < 2) return [];
  return impaired.flatMap(({ target: { id, pod: name, podOrdinal } }) => {
    const pod = !raft.live.has(id) && isDesired(podOrdinal, facts) && runningPod(String(name), facts);
    return pod && !isDown(pod, facts) ? pod.name : [];
  });
}

/** Names the live voters among `pods` that are still catching up. */
export function describeLagging(
  { assessments, context }: ClusterAssessment,
  pods?: readonly string[],
): string | undefined {
  if (context.traits.data.kind !== 'replicas') return undefined;
  const ids = laggingVoters(context.raft);
  const lagging = assessments.filter(
    ({ target: { id, pod } }) => ids.includes(id) && pods?.includes(String(pod)) !== false,
  );
  if (lagging.length === 0) return undefined;
  const names = someOf(lagging.map(({ target }) => labelOf(target)));
  return `Not yet current in all their ${nounOf(context)}s: ${names}. If this lasts, check their logs.`;
}

/** Why a cluster that could spare a voter for its own quorum must not lose one. */
export function describeImpaired(cluster: ClusterAssessment): string | undefined {
  const names = impairedVoters(cluster).map(({ target }) => labelOf(target));
  if (names.length === 0) return undefined;
  return `A ${nounOf(cluster.context)} may have no replica to spare. Restore or remove these voters first: ${someOf(names)}.`;
}

/** Milliseconds until the placement is read again for a rollout that waits for it. */
const rereadAfter = 5000;

/** Why the eviction of a live voter must wait: its process may hold the only copy of a group. */
export function erasesGroup({ name, uid }: PodFacts, { context }: ClusterAssessment): Wait | undefined {
  const { facts, raft, traits, now } = context;
  if (traits.data.kind !== 'replicas') return undefined;
  const { noun } = traits.data;
  const { replicaPlacement: placement } = facts;
  const id = String(raft.views.find(({ podUid }) => podUid === uid)?.view.memberId);
  const until = now.monotonic + rereadAfter;
  if (placement?.kind !== 'known' || !placement.reporters.includes(id))
    return { message: `Pod ${name} has not listed its ${noun}s.`, until };
  const erased = placement.groups
    .filter(({ members, replicas, isInMemory }) => isInMemory === true && replicas === 1 && members.includes(id))
    .map((group) => group.name);
  if (erased.length === 0) return undefined;
  const message =
    `A restart would erase ${noun}s whose only copy is in its memory: ${someOf(erased)}. ` +
    'Raise their replicas, or delete the pod yourself to accept that.';
  return { message, until };
}
