import type { Member, MemberRecord, ReadFailure, ReadResult, View } from '../../membership/model/evidence.ts';
import { sha256 } from '../../ports/digest.ts';
import { HttpError } from '../../ports/http.ts';
import type { HttpResponse } from '../../ports/http.ts';
import { firstLabel } from '../common/decode.ts';
import type { AdminNode, RecheckRequest } from '../common/driver.ts';
import { classifyReadError, excerpt, failed, InvalidResponse, StatusError } from '../common/errors.ts';
import { readRecordsAt, requestTo } from '../common/request.ts';
import type { Records } from '../common/request.ts';
import { decodeMembers, decodeStatus, describeResponse, errorKindOf, factOf, query, toRequest } from './client.ts';
import type { Call, ErrorKind, EtcdMember, MemberListResponse, StatusResponse } from './client.ts';

/** An election may happen between two responses, but rarely twice in a row. */
const maxAttempts = 3;
/** Metrics are about 200 kB, or more with many clients. */
const maxMetricsBytes = 8_388_608;

const statusCall: Call = { path: '/v3/maintenance/status', body: {} };
const listPath = '/v3/cluster/member/list';

export async function read(node: AdminNode, withLiveness = false): Promise<ReadResult> {
  try {
    return { kind: 'view', view: await readView(node, withLiveness) };
  } catch (error) {
    return classifyFailure(error, node);
  }
}

/**
 * Reads one member's status, then the member list. The list is read linearizably, which proves a quorum. Without quorum
 * it comes from the member's local state. Throws `StatusError`, `UnsupportedVersion`, `InvalidResponse` or `HttpError`.
 */
async function readView(node: AdminNode, withLiveness: boolean): Promise<View> {
  for (let attempt = 1; ; attempt++) {
    const status = decodeStatus(await query(node, statusCall));
    checkVersion(status);
    // A learner refuses to list the members.
    if (status.isLearner) return toView({ status, members: [], isConfirmed: false });
    const { body, isLinearizable } = await listMembers(node, status);
    const response = decodeMembers(body);
    checkResponder(status, response);
    const isStable = isSameTerm(status, response);
    if (!isStable && attempt < maxAttempts) continue;
    // Only the leader's connections count, and metrics are large.
    const isLeader = status.leader === status.header.member_id;
    const digest = isLeader ? leaderDigest(body, status) : sha256(body);
    const view = { ...toView({ status, members: response.members, isConfirmed: isLinearizable && isStable }), digest };
    return withLiveness && isLeader ? { ...view, ...(await readRecords(node, response)) } : view;
  }
}

/**
 * A member completes a linearizable list only if it reaches a leader with quorum and has caught up. The response names
 * the member, the term and all members, so it is compared undecoded. Alarms are replicated, so the leader's status
 * shows them all.
 */
export async function readDigests({ leader, followers }: RecheckRequest): Promise<readonly string[]> {
  const nodes = [leader, ...followers];
  // Authentication is too slow for a recheck.
  if (nodes.some(({ session }) => session?.needsRefresh)) return [];
  const list = (node: AdminNode) => queryWithToken(node, linearizableList(node));
  const readLeader = async () =>
    leaderDigest(await list(leader), decodeStatus(await queryWithToken(leader, statusCall)));
  return Promise.all([readLeader(), ...followers.map((node) => list(node).then(sha256))]);
}

async function queryWithToken(node: AdminNode, call: Call): Promise<Uint8Array> {
  const response = await node.http.send(toRequest(node, call, node.session ? node.session.token : node.token));
  if (response.status !== 200) throw new StatusError(response);
  return response.body;
}

function leaderDigest(list: Uint8Array, { leader, raftTerm, version, errors }: StatusResponse): string {
  return JSON.stringify([sha256(list), leader, String(raftTerm), version, errors]);
}

class UnsupportedVersion extends InvalidResponse {}

/** 3.4 ignores `linearizable`, so its reads would falsely appear to prove a quorum. */
function checkVersion({ version }: StatusResponse): void {
  const [, major, minor] = /^(\d{1,4})\.(\d{1,4})\./.exec(version) ?? [];
  const isOld = Number(major) < 3 || (Number(major) === 3 && Number(minor) < 5);
  if (major === undefined || isOld)
    throw new UnsupportedVersion(
      `etcd ${excerpt(version)} is not supported`,
      isOld ? { kind: 'VersionTooOld', oldest: '3.5' } : undefined,
    );
}

async function listMembers(
  node: AdminNode,
  { leader }: StatusResponse,
): Promise<{ readonly body: Uint8Array; readonly isLinearizable: boolean }> {
  if (leader !== undefined) {
    try {
      return { body: await query(node, linearizableList(node)), isLinearizable: true };
    } catch (error) {
      if (!isQuorumError(error)) throw error;
    }
  }
  return { body: await query(node, { path: listPath, body: {} }), isLinearizable: false };
}

export function linearizableList({ timeout }: AdminNode): Call {
  return { path: listPath, body: { linearizable: true }, deadline: timeout / 2, requireLeader: true };
}

function isQuorumError(error: unknown): boolean {
  return error instanceof StatusError && ['unavailable', 'timeout'].includes(errorKindOf(error.response));
}

function readRecords(node: AdminNode, { header, members }: MemberListResponse): Promise<Records> {
  const ids = members.map(({ ID }) => ID);
  const decode = (body: Uint8Array) => readPeers(new TextDecoder().decode(body), header.member_id, ids);
  return readRecordsAt('/metrics', readMetrics(node), decode);
}

/** The marker is in the middle, so that it is missing if only the first or the last name is applied. */
const metricNames = ['etcd_network_active_peers', 'etcd_server_has_leader', 'etcd_network_peer_received_bytes_total'];
const filteredMetrics = `/metrics?${metricNames.map((name) => `name%5B%5D=${name}`).join('&')}`;

/** etcd 3.7 applies the filter, and older versions ignore it. If a proxy refuses or mangles it, all metrics are read. */
async function readMetrics(node: AdminNode): Promise<HttpResponse> {
  const get = (path: string) => node.http.send(requestTo(node, { method: 'GET', path, maxBytes: maxMetricsBytes }));
  const filtered = await get(filteredMetrics);
  const { buffer, byteOffset, length } = filtered.body;
  const hasMarker = Buffer.from(buffer, byteOffset, length).includes('etcd_server_has_leader ');
  return filtered.status === 200 && hasMarker ? filtered : get('/metrics');
}

interface ViewInput {
  readonly status: StatusResponse;
  readonly members: readonly EtcdMember[];
  /** True if the list came from a linearizable read in the same term as the status (`isSameTerm`). */
  readonly isConfirmed: boolean;
}

/** Throws `InvalidResponse` if the member list has a duplicate ID. */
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
    ...(errors.length > 0 && alarmsIn(errors)),
    // etcd does not distinguish a candidate from a follower without a leader.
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

/** Detects a load balancer, which sends the two requests to different members. */
function checkResponder({ header }: StatusResponse, response: MemberListResponse): void {
  const { cluster_id, member_id } = response.header;
  if (header.member_id !== member_id || header.cluster_id !== cluster_id)
    throw new InvalidResponse('several members respond at the address of one pod', { kind: 'PortLoadBalanced' });
}

/**
 * Whether the leader in the status was still the leader when the list was confirmed. etcd reports the term of the last
 * applied entry. A leader confirms a read only after committing an entry of its own term, and the queried member
 * applies that entry before it responds. So a new leader always shows as a new term.
 */
function isSameTerm({ raftTerm, header }: StatusResponse, response: MemberListResponse): boolean {
  return header.raft_term === raftTerm && raftTerm === response.header.raft_term;
}

/**
 * A peer URL enters suggested commands. Quoting does not protect one with a control character, which a terminal acts on
 * when it is pasted, or with a backtick, which ends the command in a message. A long one would be cut off.
 */
const quotableUrl = /^[!-_a-~]{1,320}$/;

function toMember({ ID, name, peerURLs, clientURLs, isLearner }: EtcdMember): Member {
  const hosts = [...peerURLs, ...clientURLs].map((url) => URL.parse(url)?.host ?? '');
  return {
    id: ID,
    // A member that was added but never started has no name, only the peer URL that it was added with.
    name: name === '' ? (hosts.map(firstLabel).find((label) => label !== '') ?? '') : name,
    suffrage: isLearner ? 'Nonvoter' : 'Voter',
    ...(name === '' && { neverRan: true }),
    address: hosts[0] ?? '',
    ...(peerURLs.length === 1 && quotableUrl.test(String(peerURLs[0])) && { peerUrl: peerURLs[0] }),
  };
}

/** Classifies an error that `readView` threw. */
function classifyFailure(error: unknown, node: AdminNode): ReadResult {
  if (error instanceof StatusError)
    return failed(
      failureByKind[errorKindOf(error.response)],
      describeResponse(error.response, node),
      factOf(error.response),
    );
  // A gRPC-only port does not send a valid HTTP/1.1 response.
  if (error instanceof HttpError && error.code === 'protocol')
    return failed('invalid', error.message, { kind: 'PortMayBeGrpcOnly' });
  return error instanceof UnsupportedVersion
    ? failed('unsupported', error.message, error.fact)
    : classifyReadError(error);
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
 * Parses from the metrics of `self` whether it is connected to each peer in `ids`. This is etcd's only sign of life. A
 * gauge appears with the first connection, so a peer without one never connected to this process. A gauge can stay up
 * indefinitely if a snapshot was applied while connections were open (`applySnapshot` stops the peers, and not all of
 * them report that they were active), so the received bytes are returned too. They also show a connection that
 * opened and closed between two reads.
 *
 * Empty if `text` holds the metrics of another program, such as a proxy. Throws `InvalidResponse` if it holds none.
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
    // A peer that has sent nothing yet has no counter.
    const received = bytes.get(id) ?? '0';
    // The copy keeps V8 from retaining all of `text` for a substring.
    return { isConnected: connected.has(id), ...(bytes.size > 0 && { received: Buffer.from(received).toString() }) };
  };
  return new Map(ids.filter((id) => id !== self).map((id) => [id, recordOf(id)]));
}

const samplePattern = /^[a-zA-Z_:][\w:]*(?:\{.*\})? [-+]?\d\S*$/m;
const activePeersPattern = /^etcd_network_active_peers\{Local="([0-9a-f]{1,16})",Remote="([0-9a-f]{1,16})"\} (\S+)$/gm;
const receivedBytesPattern = /^etcd_network_peer_received_bytes_total\{From="([0-9a-f]{1,16})"\} (\S{1,32})$/gm;

/** The alarms among the errors of a status response. They are replicated, so every member reports the same ones. */
export function alarmsIn(errors: readonly string[]): Pick<View, 'alarms'> {
  const raised = errors.flatMap((error) => {
    const [, member, name] = /^(?:memberID:\s*(\d{1,20})\s+)?alarm:\s*([A-Z\d_]{1,32})\s*$/.exec(error) ?? [];
    return name === undefined ? [] : [{ name, members: member === undefined ? [] : [BigInt(member).toString(16)] }];
  });
  const alarms = [...Map.groupBy(raised, ({ name }) => name)]
    .map(([name, each]) => ({ name, members: each.flatMap(({ members }) => members).toSorted() }))
    .toSorted((a, b) => a.name.localeCompare(b.name, 'en'));
  return alarms.length > 0 ? { alarms } : {};
}
