import { z } from 'zod';

import type { MemberRecord, View } from '../../membership/model/evidence.ts';
import type { HttpResponse } from '../../ports/http.ts';
import { firstLabel, printableText } from '../common/decode.ts';
import type { AdminNode } from '../common/driver.ts';
import { InvalidResponse } from '../common/errors.ts';
import { apiErrorOf, configurationSchema, isUnknownToken, query } from '../vault-api/client.ts';
import type { Health, Indexes, RaftServer } from '../vault-api/client.ts';
import {
  endpointOf,
  hasGrown,
  probeWrite,
  readIndexes,
  readIndexesAfterWrite,
  readRecords,
  toMembers,
} from '../vault-api/read.ts';

/**
 * Asks one node for itself. OpenBao tells neither a term nor since when a node has heard from its leader, so each is asked to
 * write: its token is renewed, which adds an entry to the log. A leader whose write succeeds has a quorum, and all that it
 * showed before is committed; a standby whose log grows has heard from a leader since it was asked.
 * Throws `Refused`, `InvalidAnswer` or `HttpError`.
 */
export async function readView(node: AdminNode, cluster: Health, withLiveness: boolean): Promise<View> {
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

/** The policy may leave the autopilot state out. An expired token or a proxy does not show that. */
function isDeniedByPolicy(refusal: HttpResponse): boolean {
  return refusal.status === 403 && apiErrorOf(refusal) !== undefined && !isUnknownToken(refusal);
}

/** What one node answered. */
interface ViewInput {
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
function toView(input: ViewInput): View {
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

/** `GET /v1/sys/config/state/sanitized` */
const settingsSchema = z.object({ data: z.object({ cluster_addr: printableText }) });

/** What a configuration file may hold where the environment sets the real address. */
const placeholders: ReadonlySet<string> = new Set(['0.0.0.0', '[::]', '127.0.0.1', '[::1]', 'localhost']);

/**
 * The member that answered, unless it names itself (`enable_response_header_raft_node_id`): the one with its cluster address.
 * A reload (SIGHUP) drops an address that came from the environment, as it does in the Helm chart; then the member is the only
 * one at the pod that was asked. Throws `Refused`, `InvalidResponse` or `HttpError`.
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
    'the node reports no cluster address and the pod matches no single member. Set enable_response_header_raft_node_id = true in OpenBao',
  );
}

function isAtPod({ node_id, address }: RaftServer, { pod, origin }: AdminNode): boolean {
  return firstLabel(address) === pod || node_id === pod || endpointOf(address)?.hostname === new URL(origin).hostname;
}
