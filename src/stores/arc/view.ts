import type { Member, MemberRecord, RaftRole, View } from '../../membership/model/evidence.ts';
import type { ClusteredResponse, RaftStatus } from './answers.ts';
import { parseConfiguration } from './configuration.ts';
import { InvalidResponse } from '../invalid-answer.ts';
import { parseLastContact } from '../last-contact.ts';
import { mayHoldUnpublished } from './unpublished.ts';

/** What an Arc node with Raft says of itself and the cluster. Throws `InvalidResponse` where it contradicts itself. */
export function toView(response: ClusteredResponse, raft: RaftStatus): View {
  const { stats } = raft;
  const configuration = parseConfiguration(stats.latest_configuration);
  checkPeers(configuration, response.local_node_id, stats.num_peers);
  checkMembership(configuration, raft);
  const version = response.nodes.find(({ id }) => id === response.local_node_id)?.version;
  return {
    memberId: response.local_node_id,
    name: response.local_node_id,
    clusterName: response.cluster_name,
    ...(version !== undefined && { version }),
    role: roleOf(raft),
    leaderId: raft.leader_id === '' ? null : raft.leader_id,
    term: stats.term,
    lastLogTerm: stats.last_log_term,
    lastLogIndex: stats.last_log_index,
    commitIndex: stats.commit_index,
    configuration,
    leaderContact: parseLastContact(stats.last_contact, 'raft.stats.last_contact'),
    confirmed: false,
    forwarded: false,
    records: recordsOf(response),
    ...(raft.is_leader && mayHoldUnpublished(configuration, response.nodes, response.local_node_id)),
  };
}

/**
 * Arc asks Raft for each of these at a moment of its own, the term between them. Where they differ, leadership changed
 * meanwhile, and a node could seem to lead in a term in which it does not.
 */
function roleOf({ state, is_leader, stats }: RaftStatus): RaftRole {
  const leads = state === 'Leader';
  if (state !== stats.state || is_leader !== leads || (stats.last_contact === '0') !== leads)
    throw new InvalidResponse('raft: state, is_leader, stats.state and stats.last_contact disagree on the role');
  return state;
}

/**
 * `num_peers` counts the other voters, 0 when the node itself is none, of the very configuration that was printed
 * (hashicorp/raft v1.6.0, Stats): an id made to read like two voters does not add up.
 */
function checkPeers(configuration: readonly Member[], self: string, peers: bigint): void {
  const voters = configuration.filter(({ suffrage }) => suffrage === 'Voter');
  const expected = voters.some(({ id }) => id === self) ? voters.length - 1 : 0;
  if (peers !== BigInt(expected)) throw new InvalidResponse('raft.stats: num_peers contradicts latest_configuration');
}

/** Generation B (known from Arc's source only) shows the members a second time, without addresses. */
function checkMembership(configuration: readonly Member[], { membership }: RaftStatus): void {
  const servers = membership?.servers;
  if (servers === undefined || servers === null) return;
  const suffrages = new Map(servers.map(({ id, suffrage }) => [id, suffrage]));
  const equal =
    servers.length === configuration.length &&
    configuration.every(({ id, suffrage }) => suffrages.get(id) === suffrage.toLowerCase());
  if (!equal) throw new InvalidResponse('raft: membership.servers contradicts stats.latest_configuration');
}

/** The node's own registry: not consensus, but the only sign of life. */
function recordsOf({ nodes }: ClusteredResponse): ReadonlyMap<string, MemberRecord> {
  const records = new Map<string, MemberRecord>();
  for (const { id, last_heartbeat } of nodes) records.set(id, { lastHeard: last_heartbeat });
  if (records.size < nodes.length) throw new InvalidResponse('nodes: lists an ID twice');
  return records;
}
