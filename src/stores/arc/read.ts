import type { Member, MemberRecord, RaftRole, ReadResult, Suffrage, View } from '../../membership/model/evidence.ts';
import type { HttpResponse } from '../../ports/http.ts';
import { validateMembers, parseLastContact } from '../common/decode.ts';
import type { AdminNode } from '../common/driver.ts';
import { describeError, excerpt, failed, InvalidResponse } from '../common/errors.ts';
import { clusterPath, decodeCluster, describeResponse, lacksRoute, toRequest } from './client.ts';
import type { ClusteredResponse, RaftStatus } from './client.ts';
import { readPrimary } from './primary.ts';

/** The response for 64 members is about 40 kB. */
const maxViewBytes = 1_048_576;

export async function read(node: AdminNode, _withLiveness?: boolean, withPrimary?: boolean): Promise<ReadResult> {
  const response = await node.http.send(toRequest(node, 'GET', clusterPath, maxViewBytes));
  const result = classifyRead(response, node.token);
  if (withPrimary !== true || result.kind !== 'view' || result.view.role !== 'Leader') return result;
  return { ...result, view: { ...result.view, ...(await readPrimary(node, response.body)) } };
}

/** Classifies the response to `GET /api/v1/cluster`. */
export function classifyRead(response: HttpResponse, token?: string): ReadResult {
  if (response.status === 200) return readCluster(response.body, token);
  const message = describeResponse(response, token);
  switch (response.status) {
    case 401:
      return failed('unauthorized', message, { kind: token === undefined ? 'TokenMissing' : 'TokenRejected' });
    case 403:
      return failed('forbidden', message);
    case 404:
    case 405:
      return lacksRoute(response, 'GET')
        ? failed('unsupported', `${message}. This Arc server has no cluster API`)
        : failed('invalid', `${message}. This is not an Arc response`, { kind: 'PortWrong' });
    case 502:
    case 503:
    case 504:
      return failed('unreachable', `${message}. The response probably came from a proxy in front of Arc`);
    default:
      return failed('invalid', message);
  }
}

function readCluster(body: Uint8Array, token?: string): ReadResult {
  try {
    const response = decodeCluster(body);
    if (!response.enabled) return { kind: 'notClustered', message: excerpt(response.reason, token) || 'not clustered' };
    // Without a Raft data folder, a coordinator has a registry but no configuration, and every DELETE succeeds.
    if (!response.raft.enabled) return { kind: 'notClustered', message: 'clustering is enabled, but Raft is not' };
    return { kind: 'view', view: toView(response, response.raft) };
  } catch (error) {
    return failed('invalid', describeError(error));
  }
}

/** Throws `InvalidResponse` if the response contradicts itself. */
function toView(response: ClusteredResponse, raft: RaftStatus): View {
  const { stats } = raft;
  const configuration = parseConfiguration(stats.latest_configuration);
  checkPeers(configuration, response.local_node_id, stats.num_peers);
  checkMembership(configuration, raft);
  const version = response.nodes.find(({ id }) => id === response.local_node_id)?.version;
  const readers = response.nodes.filter(({ role }) => role === 'reader');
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
    ...(readers.length > 0 && { keepsNoData: new Set(readers.map(({ id }) => id)) }),
    ...(raft.is_leader && mayHoldUnpublished(configuration, response.nodes, response.local_node_id)),
    ...(raft.is_leader && raft.membership === undefined && unregisteredIn(configuration, response)),
  };
}

/**
 * Before 26.09.2, which added `raft.membership`, a leader accepts forwarded changes only from nodes in its registry. A former
 * leader that restarts does not register again (Basekick-Labs/arc#807 and #858).
 */
function unregisteredIn(members: readonly Member[], response: ClusteredResponse): Pick<View, 'unregistered'> {
  const lacking = members.filter(
    ({ id }) => id !== response.local_node_id && !response.nodes.some((node) => node.id === id),
  );
  return lacking.length === 0 ? {} : { unregistered: new Set(lacking.map(({ id }) => id)) };
}

/**
 * Arc reads these fields from Raft one at a time, and the term in between. If they disagree, leadership changed
 * meanwhile, and the node could appear to lead in the wrong term.
 */
function roleOf({ state, is_leader, stats }: RaftStatus): RaftRole {
  const isLeader = state === 'Leader';
  if (state !== stats.state || is_leader !== isLeader || (stats.last_contact === '0') !== isLeader)
    throw new InvalidResponse('raft: state, is_leader, stats.state and stats.last_contact disagree on the role');
  return state;
}

/**
 * `num_peers` counts the other voters in the printed configuration, or is 0 on a non-voter (hashicorp/raft v1.6.0,
 * Stats). This detects an ID that is crafted to parse as two voters.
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

/** Reads the node's local registry. It is not replicated state, but it is the only sign of life. */
function recordsOf({ nodes }: ClusteredResponse): ReadonlyMap<string, MemberRecord> {
  const records = new Map<string, MemberRecord>();
  for (const { id, last_heartbeat } of nodes) records.set(id, { lastHeard: last_heartbeat });
  if (records.size < nodes.length) throw new InvalidResponse('nodes: lists an ID twice');
  return records;
}

const maxMembers = 64;
const configurationField = 'raft.stats.latest_configuration';

/**
 * One server as Go's `%+v` prints it. Nothing is quoted, so a name with a space or a brace could parse as another
 * server. Those are rejected, as are control characters and U+FFFD, which Go's JSON substitutes for invalid UTF-8. The
 * rest parses unambiguously and in linear time.
 */
const serverPattern = /\{Suffrage:(\w{1,16}) ID:([^\s{}\p{C}\uFFFD]{1,256}) Address:([^\s{}\p{C}\uFFFD]{1,512})\}/uy;

/**
 * Parses `raft.stats.latest_configuration`, the only member list in generation A of Arc. For example `[{Suffrage:Voter
 * ID:arc-writer-0 Address:10.0.0.7:9200} {…}]`, or `[]` without a configuration. Throws `InvalidResponse` unless all of
 * the text parses, because a partial configuration has a different quorum.
 */
export function parseConfiguration(text: string): readonly Member[] {
  const cached = configurationCache.get(text);
  if (cached !== undefined) return cached;
  const members = readConfiguration(text);
  if (configurationCache.size === maxCachedConfigurations) configurationCache.clear();
  configurationCache.set(text, members);
  return members;
}

/** All nodes of a cluster report the same text, usually for months. */
const configurationCache = new Map<string, readonly Member[]>();
const maxCachedConfigurations = 200;

function readConfiguration(text: string): readonly Member[] {
  if (text === '[]') return [];
  const members: Member[] = [];
  let at = 0;
  do {
    if (members.length === maxMembers) throw invalidConfiguration(`has more than ${maxMembers} members`);
    serverPattern.lastIndex = at + 1;
    const match = text[at] === (at === 0 ? '[' : ' ') ? serverPattern.exec(text) : null;
    if (match === null) throw invalidConfiguration(`cannot be parsed at member ${members.length + 1}`);
    members.push(toMember(match));
    at = serverPattern.lastIndex;
  } while (text[at] !== ']' || at < text.length - 1);
  validateMembers(members, configurationField);
  return members;
}

const suffrages: readonly Suffrage[] = ['Voter', 'Nonvoter', 'Staging'];

function toMember([, printed, id, address]: RegExpExecArray): Member {
  const suffrage = suffrages.find((each) => each === printed);
  if (suffrage === undefined || id === undefined || address === undefined)
    throw invalidConfiguration('has an unknown suffrage');
  return { id, name: id, suffrage, address };
}

function invalidConfiguration(problem: string): InvalidResponse {
  return new InvalidResponse(`${configurationField} ${problem}`);
}

interface RegistryEntry {
  readonly id: string;
  readonly role?: string | undefined;
  readonly version?: string | undefined;
}

/**
 * From 27.01.1, a writer that stops with unpublished files stays a member, and the cluster state does not say why. So any
 * member counts unless it is known to be a reader, a compactor or an older release.
 */
export function mayHoldUnpublished(
  members: readonly Pick<Member, 'id'>[],
  registry: readonly RegistryEntry[],
  self: string,
): Pick<View, 'mayHoldUnpublished'> {
  const entryOf = (member: string) => registry.find(({ id }) => id === member);
  const writers = members.filter(({ id }) => {
    const { role, version = entryOf(self)?.version ?? '' } = entryOf(id) ?? {};
    return role !== 'reader' && role !== 'compactor' && !before2027.test(version);
  });
  return writers.length === 0 ? {} : { mayHoldUnpublished: new Set(writers.map(({ id }) => id)) };
}

const before2027 = /^v?(20)?2[0-6]\./;
