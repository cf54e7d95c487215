/**
 * A leader that omits desired pods may have removed their members, as preStop hooks do in a scale to zero. Or it started on an
 * empty volume, and the omitted pods have the data. No query tells these apart.
 */
import type { ClusterAssessment } from '../../../membership/assess/assess.ts';
import { podOfMember } from '../../../membership/model/identity.ts';
import { desiredPodsOf } from '../../../membership/model/observation.ts';
import { votingSets } from '../../../membership/plan/disruption/budget/guard-context.ts';
import { quorumOf } from '../../../membership/views/quorum.ts';
import type { StoredCluster } from '../../diagnosis/stored-cluster.ts';
import type { Request } from '../request.ts';

export type PastRemovalEvidence =
  /** The operator removed their members, and has verified this leader against the cluster's history. */
  { readonly kind: 'recorded'; readonly raftCluster: string } | { readonly kind: 'vouched' };

export function removalEvidence(
  pods: readonly string[],
  { context: { state } }: ClusterAssessment,
  raftCluster: StoredCluster | undefined,
  request: Request,
): PastRemovalEvidence | undefined {
  const { removals = [], leaderPodUid } = raftCluster?.status ?? {};
  const isCurrent = state.leader !== undefined && state.leader.podUid === leaderPodUid;
  if (
    raftCluster &&
    isCurrent &&
    pods.every((pod) => removals.some((removal) => removal.pod === pod && removal.result === 'Removed'))
  )
    return { kind: 'recorded', raftCluster: raftCluster.name };
  return request.othersHaveData === true ? { kind: 'vouched' } : undefined;
}

export function votingPods(cluster: ClusterAssessment): readonly string[] {
  return votingSets(cluster).flatMap(desiredPodsOf);
}

/** Those of `votingPods` without a member that has run in this cluster. */
export function omittedPods(cluster: ClusterAssessment): readonly string[] {
  const { raft, settings } = cluster.context;
  const started = raft.configuration.filter(({ neverRan }) => neverRan !== true);
  return votingPods(cluster).filter((pod) => started.every(({ name }) => podOfMember(name, settings) !== pod));
}

/**
 * The omitted pods, if they are so many that the stop rule takes the leader for a stray one, and nothing shows that it is.
 * Acting on that needs `removalEvidence`.
 */
export function possiblyRemoved(cluster: ClusterAssessment): readonly string[] {
  const { raft, state, traits } = cluster.context;
  const omitted = omittedPods(cluster);
  if (traits.rejoins || !state.committed || omitted.length < quorumOf(votingPods(cluster).length)) return [];
  return raft.views.some(({ pod }) => omitted.includes(pod)) ? [] : omitted;
}
