import { z } from 'zod';

import type { MemberRecord, ReadResult, View } from '../../membership/model/evidence.ts';
import type { HttpResponse } from '../../ports/http.ts';
import { firstLabel, printableText } from '../common/decode.ts';
import type { AdminNode } from '../common/driver.ts';
import { failed, InvalidResponse, StatusError } from '../common/errors.ts';
import {
  apiErrorOf,
  configurationSchema,
  describeResponse,
  healthSchema,
  isUnknownToken,
  query,
} from '../vault-api/client.ts';
import type { VaultHealth, Indexes, RaftServer } from '../vault-api/client.ts';
import {
  classifyReadFailure,
  endpointOf,
  hasGrown,
  identityOf,
  probeWrite,
  readIndexes,
  readIndexesAfterWrite,
  readRecords,
  toMembers,
  withClusterName,
} from '../vault-api/read.ts';

export async function read(node: AdminNode, withLiveness = false): Promise<ReadResult> {
  let clusterName: string | undefined;
  try {
    // 429 is a standby.
    const { parsed: cluster } = await query(node, { path: 'sys/health' }, healthSchema, [200, 429]);
    clusterName = cluster.cluster_id;
    return { kind: 'view', view: await readView(node, cluster, withLiveness) };
  } catch (error) {
    if (!(error instanceof StatusError)) throw error;
    const { response } = error;
    const result =
      response.status === 307
        ? classifyRedirect(response, node)
        : withoutStoreChanges(classifyReadFailure(response, node, 'OpenBao'));
    return withClusterName(result, clusterName);
  }
}

/** A standby redirects requests that only the active node can serve, including any with an unknown token. */
function classifyRedirect(response: HttpResponse, node: AdminNode): ReadResult {
  const message = describeResponse(response, node);
  if (node.token === undefined) return failed('unauthorized', message, { kind: 'TokenMissing' });
  const meaning = 'The standby redirected the request, as it does for an unknown token or with disable_standby_reads';
  return failed('unauthorized', `${message}. ${meaning}`, { kind: 'StandbyRedirects' });
}

/** The steps that change a policy or a quota have only been run on Vault. */
function withoutStoreChanges(result: ReadResult): ReadResult {
  if (result.kind !== 'failed') return result;
  const { failure, message, fact } = result;
  if (fact?.kind === 'PolicyDenies')
    return failed(failure, `${message}. The policy of the token may lack a path that ${fact.page} lists`);
  return fact?.kind === 'RateLimited' ? failed(failure, message) : result;
}

/**
 * Reads one node's own view. OpenBao reports neither a term nor the last leader contact, so the driver writes through
 * each node: renewing the token appends a log entry. If the leader's write succeeds, it has a quorum and its earlier
 * responses are committed. If a standby's log grows, it has heard from a leader since the read began. Throws
 * `StatusError`, `InvalidResponse` or `HttpError`.
 */
async function readView(node: AdminNode, cluster: VaultHealth, withLiveness: boolean): Promise<View> {
  const { parsed, nodeId } = await query(node, { path: 'sys/storage/raft/configuration' }, configurationSchema);
  const { servers } = parsed.data.config;
  const memberId = nodeId ?? (await findOwnId(node, servers));
  const leaderId = servers.find(({ leader }) => leader)?.node_id ?? null;
  const isLeader = leaderId === memberId;
  const ids = servers.map(({ node_id }) => node_id);
  const before = await readIndexes(node);
  const hasWritten = leaderId !== null && (await probeWrite(node, !isLeader));
  const after = hasWritten ? await readIndexesAfterWrite(node, before) : before;
  return toView({
    clusterId: cluster.cluster_id,
    version: cluster.version,
    servers,
    memberId,
    leaderId,
    indexes: after,
    hasWritten: hasWritten && hasGrown(before, after),
    records: withLiveness && isLeader ? await readRecords(node, memberId, ids, isDeniedByPolicy) : new Map(),
  });
}

/** The token's policy may omit the autopilot state. A 403 for an expired token, or from a proxy, is a real failure. */
function isDeniedByPolicy(response: HttpResponse): boolean {
  return response.status === 403 && apiErrorOf(response) !== undefined && !isUnknownToken(response);
}

interface ViewInput {
  readonly clusterId: string;
  readonly version: string | undefined;
  readonly servers: readonly RaftServer[];
  readonly memberId: string;
  readonly leaderId: string | null;
  readonly indexes: Indexes;
  /** True if a write after all the other reads made the node's log grow. */
  readonly hasWritten: boolean;
  readonly records: ReadonlyMap<string, MemberRecord>;
}

/** Throws `InvalidResponse` if the member list is invalid. */
function toView(input: ViewInput): View {
  const { clusterId, version, servers, memberId, leaderId, indexes, hasWritten, records } = input;
  const members = toMembers(servers);
  const isLeader = leaderId === memberId;
  return {
    ...identityOf(members.find(({ id }) => id === memberId) ?? { id: memberId, name: memberId }),
    clusterName: clusterId,
    ...(version !== undefined && { version }),
    // OpenBao does not distinguish a candidate from a standby without a leader.
    role: isLeader ? 'Leader' : 'Follower',
    leaderId,
    // OpenBao reports no term.
    term: 0n,
    lastLogTerm: null,
    // The leader's last entries may be unreplicated. Only a write shows what is committed.
    lastLogIndex: isLeader ? null : indexes.raft_committed_index,
    commitIndex: indexes.raft_applied_index,
    configuration: members,
    leaderContact: hasWritten ? 0 : null,
    confirmed: isLeader && hasWritten,
    forwarded: false,
    records,
  };
}

/** `GET /v1/sys/config/state/sanitized` */
const settingsSchema = z.object({ data: z.object({ cluster_addr: printableText }) });

/** Hosts that a configuration file may hold when the environment sets the real address. */
const placeholders: ReadonlySet<string> = new Set(['0.0.0.0', '[::]', '127.0.0.1', '[::1]', 'localhost']);

/**
 * Identifies a node that does not send its ID (`enable_response_header_raft_node_id`) by its cluster address. A reload
 * (SIGHUP) drops an address that came from the environment, as in the Helm chart. The fallback is the only member that
 * matches the queried pod. Throws `StatusError`, `InvalidResponse` or `HttpError`.
 */
async function findOwnId(node: AdminNode, servers: readonly RaftServer[]): Promise<string> {
  const { parsed } = await query(node, { path: 'sys/config/state/sanitized' }, settingsSchema);
  const own = endpointOf(parsed.data.cluster_addr);
  const claimed = own && servers.find(({ address }) => endpointOf(address)?.host === own.host);
  if (claimed) return claimed.node_id;
  if (own && !placeholders.has(own.hostname))
    throw new InvalidResponse(
      'no member has the cluster address of this node. It may have been removed, or may not have joined yet',
    );
  const [only, another] = servers.filter((server) => isAtPod(server, node));
  if (only && !another) return only.node_id;
  throw new InvalidResponse(
    'the node reports no cluster address and the pod matches no single member. It sends its ID only with enable_response_header_raft_node_id',
  );
}

function isAtPod({ node_id, address }: RaftServer, { pod, origin }: AdminNode): boolean {
  return firstLabel(address) === pod || node_id === pod || endpointOf(address)?.hostname === new URL(origin).hostname;
}
