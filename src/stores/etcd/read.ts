import type { Member, MemberRecord, ReadFailure, ReadResult, View } from '../../membership/model/evidence.ts';
import { HttpError } from '../../ports/http.ts';
import { firstLabel } from '../common/decode.ts';
import type { AdminNode } from '../common/driver.ts';
import { classifyReadError, excerpt, failed, InvalidResponse, StatusError } from '../common/errors.ts';
import { readRecordsAt, requestTo } from '../common/request.ts';
import type { Records } from '../common/request.ts';
import { decodeMembers, decodeStatus, describeResponse, errorKindOf, query } from './client.ts';
import type { ErrorKind, EtcdMember, MemberListResponse, StatusResponse } from './client.ts';

/** An election may come between two answers, and seldom another one. */
const maxAttempts = 3;
/** Some 200 kB, more with many clients. */
const maxMetricsBytes = 8_388_608;

/**
 * Asks one member for its status, then for the list of members: by a linearizable read, which proves a quorum, or without
 * one as the member itself knows it. Throws `StatusError`, `UnsupportedVersion`, `InvalidAnswer` or `HttpError`.
 */
export async function readView(node: AdminNode, withLiveness: boolean): Promise<View> {
  for (let attempt = 1; ; attempt++) {
    const status = decodeStatus(await query(node, { path: '/v3/maintenance/status', body: {} }));
    checkVersion(status);
    // It refuses to list the members.
    if (status.isLearner) return toView({ status, members: [], isConfirmed: false });
    const { response, isLinearizable } = await listMembers(node, status);
    checkResponder(status, response);
    const isStable = isSameTerm(status, response);
    if (!isStable && attempt < maxAttempts) continue;
    // Only what the leader hears counts, and metrics are large.
    const needsMetrics = withLiveness && status.leader === status.header.member_id;
    const view = toView({ status, members: response.members, isConfirmed: isLinearizable && isStable });
    return needsMetrics ? { ...view, ...(await readRecords(node, response)) } : view;
  }
}

class UnsupportedVersion extends Error {
  override readonly name = 'UnsupportedVersion';
}

/** 3.4 takes no notice of `linearizable`: it would seem to have proven what it has not. */
function checkVersion({ version }: StatusResponse): void {
  const [, major, minor] = /^(\d{1,4})\.(\d{1,4})\./.exec(version) ?? [];
  const isOld = Number(major) < 3 || (Number(major) === 3 && Number(minor) < 5);
  if (major === undefined || isOld)
    throw new UnsupportedVersion(`etcd ${excerpt(version)} is not supported. Upgrade to 3.5 or newer`);
}

async function listMembers(
  node: AdminNode,
  { leader }: StatusResponse,
): Promise<{ readonly response: MemberListResponse; readonly isLinearizable: boolean }> {
  const path = '/v3/cluster/member/list';
  if (leader !== undefined) {
    try {
      const call = { path, body: { linearizable: true }, deadline: node.timeout / 2, requireLeader: true };
      return { response: decodeMembers(await query(node, call)), isLinearizable: true };
    } catch (error) {
      if (!isQuorumError(error)) throw error;
    }
  }
  return { response: decodeMembers(await query(node, { path, body: {} })), isLinearizable: false };
}

function isQuorumError(error: unknown): boolean {
  return error instanceof StatusError && ['unavailable', 'timeout'].includes(errorKindOf(error.response));
}

function readRecords(node: AdminNode, { header, members }: MemberListResponse): Promise<Records> {
  const path = '/metrics';
  const response = node.http.send(requestTo(node, { method: 'GET', path, maxBytes: maxMetricsBytes }));
  const ids = members.map(({ ID }) => ID);
  return readRecordsAt(path, response, (body) => readPeers(new TextDecoder().decode(body), header.member_id, ids));
}

/** What one member answered. */
interface ViewInput {
  readonly status: StatusResponse;
  readonly members: readonly EtcdMember[];
  /** The list came by way of a linearizable read, in the term of the status (`isSameTerm`). */
  readonly isConfirmed: boolean;
}

/** What an etcd member says of itself and the cluster. Throws `InvalidResponse` where it contradicts itself. */
function toView({ status, members, isConfirmed }: ViewInput): View {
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
function checkResponder({ header }: StatusResponse, response: MemberListResponse): void {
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
function isSameTerm({ raftTerm, header }: StatusResponse, response: MemberListResponse): boolean {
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

/** Why there is no view: what a read threw. */
export function classifyFailure(error: unknown, node: AdminNode): ReadResult {
  if (error instanceof StatusError)
    return failed(failureByKind[errorKindOf(error.response)], describeResponse(error.response, node));
  // What gRPC alone answers to HTTP/1.1 is none.
  if (error instanceof HttpError && error.code === 'protocol')
    return failed(
      'invalid',
      `${error.message}. If etcd has --listen-client-http-urls, set spec.admin.port to that port`,
    );
  return error instanceof UnsupportedVersion ? failed('unsupported', error.message) : classifyReadError(error);
}

const failureByKind: Readonly<Record<ErrorKind, ReadFailure>> = {
  unauthorized: 'unauthorized',
  forbidden: 'forbidden',
  noGateway: 'unsupported',
  brokenGateway: 'tls',
  unavailable: 'unreachable',
  timeout: 'timeout',
  invalidArgument: 'invalid',
  other: 'invalid',
};

/**
 * Whether the member `self` is connected to each of the others in `ids`, by its own metrics: the only sign of life that
 * etcd gives. A gauge appears with the first connection, so whoever has none was never connected to this process. Where a
 * snapshot was applied while connections were open, it may count one of them for ever (`applySnapshot` stops the peers, and
 * not each of them says that it was active): so the bytes that came from the others are told, too. Nothing where `text` holds
 * the metrics of another program, such as a proxy. Throws `InvalidResponse` if it holds none at all.
 */
function readPeers(text: string, self: string, ids: readonly string[]): ReadonlyMap<string, MemberRecord> {
  if (!samplePattern.test(text)) throw new InvalidResponse('the response holds no metrics');
  if (!/^etcd_server_has_leader /m.test(text)) return new Map();
  const gauges = [...text.matchAll(activePeersPattern)].filter(
    ([, local, , value]) => local === self && Number(value) > 0,
  );
  const connected = new Set(gauges.map(([, , remote]) => remote));
  const bytes = new Map([...text.matchAll(receivedBytesPattern)].map(([, from, amount]) => [from, amount]));
  const recordOf = (id: string): MemberRecord => {
    if (!connected.has(id)) return { isConnected: false };
    // Whoever has sent nothing yet has no counter.
    return { isConnected: true, ...(bytes.size > 0 && { received: bytes.get(id) ?? '0' }) };
  };
  return new Map(ids.filter((id) => id !== self).map((id) => [id, recordOf(id)]));
}

const samplePattern = /^[a-zA-Z_:][\w:]*(?:\{.*\})? [-+]?\d\S*$/m;
const activePeersPattern = /^etcd_network_active_peers\{Local="([0-9a-f]{1,16})",Remote="([0-9a-f]{1,16})"\} (\S+)$/gm;
const receivedBytesPattern = /^etcd_network_peer_received_bytes_total\{From="([0-9a-f]{1,16})"\} (\S{1,32})$/gm;

const disarm = 'then run `etcdctl alarm disarm`.';

const consequences: Readonly<Record<string, string>> = {
  NOSPACE: ` and rejects writes. Compact and defragment, or raise --quota-backend-bytes, ${disarm}`,
  CORRUPT: ` and rejects reads and writes. Replace the corrupt member or restore a snapshot, ${disarm}`,
};

/** The alarms among the errors of a status response. They are replicated, so every member reports the same ones. */
export function describeAlarms(errors: readonly string[]): Pick<View, 'alarm'> {
  const alarms = errors.flatMap((error) => {
    const [, member, name] = /^(?:memberID:\s*(\d{1,20})\s+)?alarm:\s*(\w{1,32})\s*$/.exec(error) ?? [];
    return name === undefined ? [] : [{ name, members: member === undefined ? [] : [BigInt(member).toString(16)] }];
  });
  const sentences = [...Map.groupBy(alarms, ({ name }) => name)].map(([name, raised]) => {
    const members = raised.flatMap((each) => each.members).toSorted();
    const where = members.length > 0 ? ` on member ${members.join(', ')}` : '';
    return `etcd raised the ${name} alarm${where}${consequences[name] ?? `. Fix its cause, ${disarm}`}`;
  });
  return sentences.length > 0 ? { alarm: sentences.toSorted().join(' ') } : {};
}
