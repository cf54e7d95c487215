import type { MemberRecord, View } from '../../membership/model/evidence.ts';
import type { Indexes, RaftServer } from '../vault-api/answers.ts';
import { toMembers } from '../vault-api/members.ts';

/** What one node answered. */
export interface ViewInput {
  readonly clusterId: string;
  readonly version: string | undefined;
  readonly servers: readonly RaftServer[];
  readonly memberId: string;
  readonly leaderId: string | null;
  readonly indexes: Indexes;
  /** It was asked to write after all that it shows, and its log has grown by that. */
  readonly hasWritten: boolean;
  readonly records: ReadonlyMap<string, MemberRecord>;
}

/** What an OpenBao node says of itself and the cluster. Throws `InvalidAnswer` where it contradicts itself. */
export function toView(input: ViewInput): View {
  const { clusterId, version, servers, memberId, leaderId, indexes, hasWritten, records } = input;
  const members = toMembers(servers);
  const isLeader = leaderId === memberId;
  return {
    memberId,
    name: members.find(({ id }) => id === memberId)?.name ?? memberId,
    clusterName: clusterId,
    ...(version !== undefined && { version }),
    // It does not tell a candidate from a standby that knows no leader.
    role: isLeader ? 'Leader' : 'Follower',
    leaderId,
    // It tells none.
    term: 0n,
    lastLogTerm: null,
    // What a leader has in its log it may have alone: only a write shows what is committed.
    lastLogIndex: isLeader ? null : indexes.raft_committed_index,
    commitIndex: indexes.raft_applied_index,
    configuration: members,
    leaderContact: hasWritten ? 0 : null,
    confirmed: isLeader && hasWritten,
    forwarded: false,
    records,
  };
}
