import type { RaftClusterStatus } from '../../api/raftcluster.ts';
import type { Member, Reading, View } from '../model/evidence.ts';
import type { PodView } from './leadership.ts';

/** What showed that a configuration is committed. */
export interface CommitProof {
  readonly leader: string;
  readonly term: bigint;
  /** The commit index that passed an earlier last log index. */
  readonly commitIndex: bigint;
}

/**
 * Commit proof (removal rule §2): reads A, B and C of one leader in one term with one configuration, B begun after A
 * ended, C being B or later, with C's commit index at or past B's last log index. hashicorp/raft fills a view in the
 * order last log index, commit index, configuration, so one read alone may show indexes older than its configuration.
 * Reads before one that showed another configuration do not count: what a leader shows now it may have appended since.
 * Where a quorum vouched for the answer itself, that one is enough. `hasEarlierRead`: an earlier round was read A.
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
 * The same by one read of each: a quorum of voters holds the configuration, each in a log whose newest entry is of the leader's
 * term. What a leader has on a quorum of logs, up to an entry of its own term, is committed (Raft thesis §3.6.2). `live` are the
 * views of live voters: they show the leader's configuration. One voter alone proves nothing by one answer.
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

/** Whether `view` is one of the same leader in the same term. */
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
 * Whether the status tells that this leader showed these members in this term before: a read of its configuration that
 * ended before this round began.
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
