import type { RaftClusterStatus } from '../../api/raftcluster.ts';
import type { Member, Reading, View } from '../model/evidence.ts';
import type { PodView } from './leadership.ts';

/** The evidence that a configuration is committed. */
export interface CommitProof {
  readonly leader: string;
  readonly term: bigint;
  /** The commit index that reached an earlier last log index. */
  readonly commitIndex: bigint;
}

/**
 * Verifies that the leader's configuration is committed. It needs reads A, B and C of one leader, in one term and with
 * one configuration. B begins after A ends, C is B or later, and C's commit index is at least B's last log index.
 *
 * One read is not enough: hashicorp/raft reads the last log index, the commit index and the configuration in that
 * order, so the indexes may be older than the configuration. Reads before one with another configuration do not count,
 * since the leader may have appended the current one afterwards. A linearizable read suffices by itself. With
 * `hasEarlierRead`, an earlier poll serves as read A.
 */
export function verifyCommit(
  readings: readonly Reading[],
  leader: View,
  hasEarlierRead = false,
): CommitProof | undefined {
  if (leader.confirmed) return { leader: leader.memberId, term: leader.term, commitIndex: leader.commitIndex };
  const reads = readings
    .map(({ queriedAt, respondedAt, result }) =>
      result.kind === 'view' && isSameLeadership(leader, result.view)
        ? { queriedAt, respondedAt, view: result.view }
        : undefined,
    )
    .filter((read) => read !== undefined)
    .toSorted((a, b) => a.queriedAt - b.queriedAt);
  const since = reads.findLastIndex(({ view }) => !sameConfiguration(view.configuration, leader.configuration)) + 1;
  const usable = reads.slice(since);
  for (const [index, b] of usable.entries()) {
    const after = (hasEarlierRead && since === 0) || usable.slice(0, index).some((a) => a.respondedAt <= b.queriedAt);
    const { lastLogIndex } = b.view;
    if (!after || lastLogIndex === null) continue;
    const c = usable.slice(index).find(({ view }) => view.commitIndex >= lastLogIndex);
    if (c) return { leader: leader.memberId, term: leader.term, commitIndex: c.view.commitIndex };
  }
  return undefined;
}

/**
 * Verifies the same from one read of each voter: a quorum holds the configuration, each in a log that ends in the
 * leader's term. Entries that a quorum holds, up to one of the leader's own term, are committed (Raft thesis §3.6.2).
 * `live` are the views of live voters, which show the leader's configuration. A single response from a single voter is
 * not enough.
 */
export function verifyReplicated(leader: View, live: readonly View[], quorum: number): CommitProof | undefined {
  const ends = live
    .map(({ lastLogTerm, lastLogIndex }) => (lastLogTerm === leader.term ? lastLogIndex : null))
    .filter((index) => index !== null)
    .toSorted((a, b) => (a < b ? 1 : a > b ? -1 : 0));
  const commitIndex = ends[quorum - 1];
  if (commitIndex === undefined || quorum < 2) return undefined;
  return { leader: leader.memberId, term: leader.term, commitIndex };
}

/** Whether `view` comes from the same leader in the same term. */
export function isSameLeadership(leader: View, view: View): boolean {
  return view.role === 'Leader' && view.memberId === leader.memberId && view.term === leader.term;
}

/** The same members with the same suffrage and address, in any order. */
export function sameConfiguration(a: readonly Member[], b: readonly Member[]): boolean {
  if (a === b) return true;
  if (a.length !== b.length) return false;
  const byId = new Map(a.map((member) => [member.id, member]));
  return b.every((member) => {
    const other = byId.get(member.id);
    return other?.suffrage === member.suffrage && other.address === member.address;
  });
}

/**
 * Whether the status records this leader with these members in this term. That counts as a read of its configuration
 * that ended before this poll began.
 */
export function wasSeenInEarlierPoll(status: RaftClusterStatus, { podUid, view }: PodView): boolean {
  const { term, leaderPodUid, members = [] } = status;
  const { configuration } = view;
  return (
    view.term > 0n &&
    leaderPodUid === podUid &&
    term === String(view.term) &&
    members.length === configuration.length &&
    configuration.every(({ id, suffrage }) => members.some((row) => row.id === id && row.suffrage === suffrage))
  );
}
