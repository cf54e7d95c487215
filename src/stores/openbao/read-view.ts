import type { View } from '../../membership/model/evidence.ts';
import type { HttpResponse } from '../../ports/http.ts';
import type { AdminNode } from '../driver.ts';
import { configurationSchema, type Health } from '../vault-api/answers.ts';
import { query } from '../vault-api/ask.ts';
import { readRecords } from '../vault-api/autopilot.ts';
import { apiErrorOf, isUnknownToken } from '../vault-api/refusal.ts';
import { hasGrown, probeWrite, readIndexes, readIndexesAfterWrite } from '../vault-api/write-probe.ts';
import { findOwnId } from './own-id.ts';
import { toView } from './view.ts';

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
