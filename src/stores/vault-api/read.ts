import { z } from 'zod';

import type { Member, MemberRecord, ReadResult } from '../../membership/model/evidence.ts';
import { HttpError } from '../../ports/http.ts';
import type { HttpResponse } from '../../ports/http.ts';
import { validateMembers, firstLabel, parseGoDuration } from '../common/decode.ts';
import type { AdminNode } from '../common/driver.ts';
import { failed, StatusError } from '../common/errors.ts';
import {
  apiErrorOf,
  autopilotSchema,
  describeResponse,
  indexesSchema,
  isRenewalDenied,
  isSealed,
  isUnknownToken,
  leaseSchema,
  query,
} from './client.ts';
import type { Indexes, RaftServer } from './client.ts';

/** Classifies the error responses that mean the same in Vault and OpenBao. `store` is the name for messages. */
export function classifyReadFailure(response: HttpResponse, node: AdminNode, store: string): ReadResult {
  const message = describeResponse(response, node);
  const isApiError = apiErrorOf(response) !== undefined;
  switch (response.status) {
    case 400:
      return isApiError
        ? failed('forbidden', message, { kind: 'TokenNotRenewable' })
        : failed('invalid', message, { kind: 'NotHttp' });
    case 403:
      if (node.token === undefined && isApiError) return failed('unauthorized', message, { kind: 'TokenMissing' });
      if (isUnknownToken(response)) return failed('unauthorized', message);
      return failed('forbidden', message, { kind: 'PolicyDenies', page: `docs/stores/${store.toLowerCase()}.md` });
    case 429:
      return failed('unreachable', message, { kind: 'RateLimited' });
    case 500:
      if (isRenewalDenied(response)) return failed('unauthorized', message);
      if (apiErrorOf(response) === 'internal error')
        return { ...failed('unreachable', message, { kind: 'AuditMayFail' }), failsClients: true };
      return failed(isApiError ? 'unreachable' : 'invalid', message);
    case 501:
      return { kind: 'notClustered', message: `${store} is not initialized`, isEmpty: true };
    case 502:
    case 504:
      return failed('unreachable', message);
    case 503:
      return isSealed(response) ? failed('sealed', `${store} is sealed`) : failed('unreachable', message);
    default:
      return failed('invalid', `${message}. This is not a response from ${store}`, { kind: 'PortWrong' });
  }
}

/** Adds the `cluster_id` from `sys/health` to a rejection of the token, which another cluster may have issued. */
export function withClusterName(result: ReadResult, clusterName: string | undefined): ReadResult {
  const isRejected = result.kind === 'failed' && result.failure === 'unauthorized';
  return isRejected && clusterName !== undefined ? { ...result, clusterName } : result;
}

/** A node without `node_id` generates one. */
const uuid = /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/;

/** Both charts default to random node IDs, so the address names the pod. Throws `InvalidResponse`. */
export function toMembers(servers: readonly RaftServer[]): readonly Member[] {
  const members = servers.map(({ node_id, address, voter }): Member => ({
    id: node_id,
    name: firstLabel(address) || node_id,
    ...(firstLabel(address) === '' && uuid.test(node_id) && { isAnonymous: true }),
    suffrage: voter ? 'Voter' : 'Nonvoter',
    address,
  }));
  validateMembers(members, 'servers');
  return members;
}

/** The fields of a view that say which member the node is. */
export function identityOf({ id, name, isAnonymous }: Pick<Member, 'id' | 'name' | 'isAnonymous'>) {
  return { memberId: id, name, ...(isAnonymous && { isAnonymous }) };
}

/** The servers use only the host and port of an address, whatever its scheme. */
export function endpointOf(address: string): URL | null {
  return URL.parse(`https://${address.replace(/^\w+:\/\//, '')}`);
}

/** A standby has a new entry within milliseconds of its commit. */
const maxIndexReads = 3;

/** The write counts even if the lease cannot be read. */
const renewalSchema = z.object({ auth: leaseSchema.optional().catch(undefined) });

/**
 * Adds one entry to the Raft log by renewing the token, because no read proves a quorum. Returns false if the write fails
 * or hangs, as it does without quorum. Throws `StatusError` if the token cannot be renewed.
 */
export async function probeWrite(node: AdminNode, mayBeForwarded: boolean): Promise<boolean> {
  const renewal = { method: 'POST', path: 'auth/token/renew-self', body: {}, timeout: node.timeout / 2 } as const;
  try {
    const { parsed } = await query(node, { ...renewal, mayBeForwarded }, renewalSchema);
    if (parsed.auth) node.onRenewal?.(parsed.auth.lease_duration);
    return true;
  } catch (error) {
    if (error instanceof HttpError || (error instanceof StatusError && isQuorumError(error))) return false;
    throw error;
  }
}

function isQuorumError({ response }: StatusError): boolean {
  return (response.status >= 500 && !isRenewalDenied(response)) || response.status === 307;
}

/** The node's own indexes. This request is never forwarded. */
export async function readIndexes(node: AdminNode): Promise<Indexes> {
  return (await query(node, { path: 'sys/leader', isPublic: true }, indexesSchema)).parsed;
}

/** The node's indexes after a write, read again if the entry has not arrived yet. */
export async function readIndexesAfterWrite(node: AdminNode, before: Indexes): Promise<Indexes> {
  for (let reads = 1; ; reads++) {
    const after = await readIndexes(node);
    if (hasGrown(before, after) || reads === maxIndexReads) return after;
  }
}

export function hasGrown(before: Indexes, after: Indexes): boolean {
  return after.raft_committed_index > before.raft_committed_index;
}

/**
 * Reads when the active node last heard from each other member: 0 to 5 s ago for a live one. `healthy` is no
 * substitute, because a lagging member is unhealthy but live. Empty if autopilot is disabled (404) or the error
 * `isTolerated`. Any other failure throws (`StatusError`, `InvalidResponse` or `HttpError`), so that a transient error
 * cannot hide a running member.
 */
export async function readRecords(
  node: AdminNode,
  self: string,
  members: readonly string[],
  isTolerated?: (response: HttpResponse) => boolean,
): Promise<ReadonlyMap<string, MemberRecord>> {
  try {
    const { parsed } = await query(node, { path: 'sys/storage/raft/autopilot/state' }, autopilotSchema);
    // Neither a missing entry nor an unreadable duration is proof of silence.
    const records = new Map<string, MemberRecord>(members.map((id) => [id, { silentFor: 0, isPresumed: true }]));
    // A new leader resets every member's duration, and shows no term until it hears one.
    for (const [id, { last_contact, last_term }] of Object.entries(parsed.data.servers))
      records.set(id, { silentFor: parseGoDuration(last_contact) ?? 0, isPresumed: last_term === 0 });
    records.delete(self);
    return records;
  } catch (error) {
    if (error instanceof StatusError && (error.response.status === 404 || isTolerated?.(error.response) === true))
      return new Map();
    throw error;
  }
}
