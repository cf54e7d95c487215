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

/** Who claims to lead, the highest term first. */
export interface Claims {
  readonly claimants: readonly PodView[];
  /** The only one of the highest term; undefined if nobody claims, or two do in one term. */
  readonly highest: PodView | undefined;
}

export function claimsAmong(views: readonly PodView[]): Claims {
  const claimants = views
    .filter(({ view }) => view.role === 'Leader')
    .toSorted((a, b) => (a.view.term < b.view.term ? 1 : a.view.term > b.view.term ? -1 : 0));
  const [first, second] = claimants;
  return { claimants, highest: second?.view.term === first?.view.term ? undefined : first };
}

/** A claim holds together when the node names itself as the leader and is in its own configuration. */
export function isCoherentClaim(view: View): boolean {
  return view.leaderId === view.memberId && isInOwnConfiguration(view);
}

/** The term of the newest entry of its log; where the store does not tell, its own, which no entry can pass. */
export function newestTerm({ lastLogTerm, term }: View): bigint {
  return lastLogTerm ?? term;
}

/** The index of the newest entry of its log; where the store does not tell, that of the newest committed one, which it has. */
export function newestIndex({ lastLogIndex, commitIndex }: View): bigint {
  return lastLogIndex ?? commitIndex;
}

/** Only a quorum can vouch for what the node says: it tells nothing of its log by which its answers could be compared. */
export function needsQuorumRead({ lastLogIndex }: View): boolean {
  return lastLogIndex === null;
}

/** Whether a claim to lead can be held against another. One that no quorum vouches for, though it could, is an old leader's. */
export function isCredibleClaim(view: View): boolean {
  return view.confirmed || !needsQuorumRead(view);
}

/** Of a node that is not in its own configuration nothing is concluded (removal rule §3, "Never"). */
export function isInOwnConfiguration(view: View): boolean {
  return view.configuration.some((member) => member.id === view.memberId);
}

/** The leader as the recipient of an action. */
export function recipient({ pod, podUid, view }: PodView): LeaderRequest['leader'] {
  return { pod, podUid, memberId: view.memberId };
}
