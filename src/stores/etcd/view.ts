import type { Member, View } from '../../membership/model/evidence.ts';
import { firstLabel } from '../first-label.ts';
import { InvalidResponse } from '../invalid-answer.ts';
import { describeAlarms } from './alarms.ts';
import type { EtcdMember, MemberListResponse, StatusResponse } from './answers.ts';

/** What one member answered. */
export interface ViewInput {
  readonly status: StatusResponse;
  readonly members: readonly EtcdMember[];
  /** The list came by way of a linearizable read, in the term of the status (`isSameTerm`). */
  readonly isConfirmed: boolean;
}

/** What an etcd member says of itself and the cluster. Throws `InvalidResponse` where it contradicts itself. */
export function toView({ status, members, isConfirmed }: ViewInput): View {
  const { header, leader = null, raftTerm, raftIndex, version, errors } = status;
  const configuration = members.map(toMember);
  if (new Set(configuration.map(({ id }) => id)).size < configuration.length)
    throw new InvalidResponse('members: lists an ID twice');
  return {
    memberId: header.member_id,
    name: configuration.find(({ id }) => id === header.member_id)?.name ?? '',
    clusterName: header.cluster_id,
    version: version.slice(0, 64),
    ...(errors.length > 0 && describeAlarms(errors)),
    // It does not tell a candidate from a follower that knows no leader.
    role: leader === header.member_id ? 'Leader' : 'Follower',
    leaderId: leader,
    term: raftTerm,
    lastLogTerm: null,
    lastLogIndex: null,
    commitIndex: raftIndex,
    configuration,
    leaderContact: isConfirmed ? 0 : null,
    confirmed: isConfirmed,
    forwarded: false,
    records: new Map(),
  };
}

/** Another member answers where something balances the load between them. */
export function checkResponder({ header }: StatusResponse, response: MemberListResponse): void {
  const { cluster_id, member_id } = response.header;
  if (header.member_id !== member_id || header.cluster_id !== cluster_id)
    throw new InvalidResponse(
      'several members respond at the address of one pod. Set spec.admin.port to a port without a load-balancing proxy',
    );
}

/**
 * Whether the leader that the status named led as well when the list was confirmed. The term that etcd shows is that of the
 * newest entry that it has applied, and a leader confirms a read only after an entry of its own term is committed, which the
 * member asked applies before it answers: a new leader shows as a new term.
 */
export function isSameTerm({ raftTerm, header }: StatusResponse, response: MemberListResponse): boolean {
  return header.raft_term === raftTerm && raftTerm === response.header.raft_term;
}

function toMember({ ID, name, peerURLs, clientURLs, isLearner }: EtcdMember): Member {
  const hosts = [...peerURLs, ...clientURLs].map((url) => URL.parse(url)?.host ?? '');
  return {
    id: ID,
    // One that was added and has yet to start has no name, but the peer URL that whoever added it gave.
    name: name === '' ? (hosts.map(firstLabel).find((label) => label !== '') ?? '') : name,
    suffrage: isLearner ? 'Nonvoter' : 'Voter',
    ...(name === '' && { neverRan: true }),
    address: hosts[0] ?? '',
    ...(peerURLs.length === 1 && { peerUrl: peerURLs[0] }),
  };
}
