import type { Member, MemberRecord, RaftRole, View } from '../../membership/model/evidence.ts';
import { checkMembers } from '../check-members.ts';
import { InvalidResponse } from '../invalid-answer.ts';
import { parseLastContact } from '../last-contact.ts';
import type { Reachability, StoreStatus } from './answers.ts';

/** What an rqlite node says of itself and the cluster. Throws `InvalidResponse` where it contradicts itself. */
export function toView({ node_id, leader, nodes, raft }: StoreStatus): View {
  const configuration = nodes.map(toMember);
  // A node that has yet to join lists nobody.
  if (configuration.length > 0) checkMembers(configuration, 'nodes');
  return {
    memberId: node_id,
    name: node_id,
    // No answer of rqlite tells one cluster from another.
    clusterName: '',
    role: roleOf(raft),
    leaderId: leader.node_id === '' ? null : leader.node_id,
    term: raft.term,
    lastLogTerm: raft.last_log_term,
    lastLogIndex: raft.last_log_index,
    commitIndex: raft.commit_index,
    configuration,
    leaderContact: raft.last_contact === 0 ? 0 : parseLastContact(raft.last_contact, 'raft.last_contact'),
    confirmed: false,
    forwarded: false,
    records: new Map(),
  };
}

/**
 * Whom the node that was asked, `self`, reaches at this moment. The others are left out: it tries an address, and the name
 * of a pod that is gone leads nowhere, whatever its process does. So rqlite can tell that a member lives, never that none does.
 */
export function toRecords({ nodes }: Reachability, self: string): ReadonlyMap<string, MemberRecord> {
  const reached = nodes.filter(({ id, reachable }) => reachable && id !== self);
  return new Map(reached.map(({ id }) => [id, { isConnected: true }]));
}

function toMember({ id, addr, suffrage }: StoreStatus['nodes'][number]): Member {
  return { id, name: id, suffrage, address: addr };
}

/** Raft is asked for its state first and for the last contact last: where they differ, leadership changed meanwhile. */
function roleOf({ state, last_contact }: StoreStatus['raft']): RaftRole {
  if ((state === 'Leader') !== (last_contact === 0))
    throw new InvalidResponse('raft: state and last_contact disagree on the role');
  return state;
}
