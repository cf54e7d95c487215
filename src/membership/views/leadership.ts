import type { RaftClusterStatus } from '../../api/raftcluster.ts';
import type { View } from '../model/evidence.ts';
import type { LeaderRequest } from '../model/action.ts';

/** The newest view of one pod. */
export interface PodView {
  readonly pod: string;
  readonly podUid: string;
  readonly view: View;
  readonly queriedAt: number;
  readonly respondedAt: number;
}

/** The nodes that claim leadership, highest term first. */
export interface Claims {
  readonly claimants: readonly PodView[];
  /** The only claim in the highest term. Undefined if there is none, or if two share that term. */
  readonly highest: PodView | undefined;
}

export function claimsAmong(views: readonly PodView[]): Claims {
  const claimants = views
    .filter(({ view }) => view.role === 'Leader')
    .toSorted((a, b) => (a.view.term < b.view.term ? 1 : a.view.term > b.view.term ? -1 : 0));
  const [first, second] = claimants;
  return { claimants, highest: second?.view.term === first?.view.term ? undefined : first };
}

/** A claim is coherent if the node reports itself as the leader and is in its own configuration. */
export function isCoherentClaim(view: View): boolean {
  return view.leaderId === view.memberId && isInOwnConfiguration(view);
}

/** Whether the leader cannot have succeeded the recorded one: terms only grow, and each has at most one leader. */
export function isOtherTerm({ term, leaderPodUid }: RaftClusterStatus, leader: PodView | undefined): boolean {
  if (!leader || term === undefined) return false;
  return leader.view.term < BigInt(term) || (leader.view.term === BigInt(term) && leader.podUid !== leaderPodUid);
}

/** The term of its last log entry. If the store does not report that, the node's term, which is an upper bound. */
export function newestTerm({ lastLogTerm, term }: View): bigint {
  return lastLogTerm ?? term;
}

/** The index of its last log entry. If the store does not report that, the commit index, which is a lower bound. */
export function newestIndex({ lastLogIndex, commitIndex }: View): bigint {
  return lastLogIndex ?? commitIndex;
}

/** The node reports no log position by which its responses could be compared, so only a quorum read can verify them. */
export function needsQuorumRead({ lastLogIndex }: View): boolean {
  return lastLogIndex === null;
}

/** Whether a claim can contradict another. If the store has quorum reads, an unconfirmed one is a former leader's. */
export function isCredibleClaim(view: View): boolean {
  return view.confirmed || !needsQuorumRead(view);
}

/** No conclusion is drawn from a node that is not in its own configuration. */
export function isInOwnConfiguration(view: View): boolean {
  return view.configuration.some((member) => member.id === view.memberId);
}

/** The leader as the recipient of an action. */
export function recipient({ pod, podUid, view }: PodView): LeaderRequest['leader'] {
  return { pod, podUid, memberId: view.memberId };
}
