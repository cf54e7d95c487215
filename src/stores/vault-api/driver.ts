import { z } from 'zod';

import type { RemovalResponse } from '../../membership/model/evidence.ts';
import type { HttpResponse } from '../../ports/http.ts';
import type { AdminNode, Failure, LoginApi, LoginRequest, LoginResult, RemovalPermission } from '../common/driver.ts';
import { classifyReadError, describeStatus, failed, StatusError } from '../common/errors.ts';
import {
  apiErrorOf,
  capabilitiesSchema,
  describeResponse,
  healthSchema,
  isUnknownToken,
  leaseSchema,
  noActiveNode,
  query,
  toRequest,
} from './client.ts';

const removalPath = 'sys/storage/raft/remove-peer';

/** Everything but `read` for `createDriver`: Vault and OpenBao remove members in the same way. */
export const removalApi = {
  traits: {
    // The sign of life is an age, not a timestamp.
    heartbeatInterval: null,
    // A leader commits or gives up within its lease of 2.5 s. One that is frozen meanwhile may commit later.
    maxRequestLifetime: 15_000,
    // A read of the active node is five requests, and each repeated read of a standby writes to the Raft and audit logs.
    headStart: 600,
    leavesRecords: false,
  },
  mayRemove,
  removal: (node: AdminNode, id: string) =>
    toRequest(node, { method: 'POST', path: removalPath, body: { server_id: id } }),
  classifyRemoval: (response: HttpResponse, _: string, node: AdminNode) => classifyRemoval(response, node),
};

async function mayRemove(node: AdminNode): Promise<RemovalPermission> {
  try {
    const call = { method: 'POST', path: 'sys/capabilities-self', body: { paths: [removalPath] } } as const;
    const { parsed } = await query(node, call, capabilitiesSchema);
    const isAllowed = parsed.capabilities.some((capability) => capability === 'update' || capability === 'root');
    return { kind: isAllowed ? 'allowed' : 'forbidden' };
  } catch (error) {
    if (!(error instanceof StatusError)) throw error;
    // A token that may not query its capabilities may still remove members.
    return isUnknownToken(error.response)
      ? { kind: 'unauthorized' }
      : { kind: 'unknown', message: describeResponse(error.response, node) };
  }
}

/**
 * Classifies the response to a removal sent with forwarding disabled. An error counts as a refusal only if the server
 * is known to return it before appending to the log. Any other is an unknown outcome: after `leadership lost while
 * committing log`, the removal takes effect when the voters return.
 *
 * The server also reports success for an unknown ID, and for one whose removal is not committed yet.
 */
export function classifyRemoval(response: HttpResponse, node: AdminNode): RemovalResponse {
  if (response.status === 204) return { kind: 'removed' };
  // A redirect to the active node.
  if (response.status === 307) return { kind: 'notLeader' };
  const message = describeResponse(response, node);
  const reason = apiErrorOf(response);
  if (reason === undefined) return { kind: 'unknown', message };
  switch (response.status) {
    case 400:
    // A rate limit applies before the request is handled.
    case 429:
      return { kind: 'rejected', message };
    case 403:
      return { kind: isUnknownToken(response) ? 'unauthorized' : 'forbidden' };
    case 404:
    case 405:
      return { kind: 'unsupported' };
    case 500:
      return classifyReason(reason, message) ?? { kind: 'unknown', message };
    default:
      return { kind: 'unknown', message };
  }
}

function classifyReason(reason: string, message: string): RemovalResponse | undefined {
  switch (reason) {
    case noActiveNode:
      return { kind: 'notLeader' };
    // Raft's own check of the remaining configuration.
    case 'need at least one voter in configuration: {[]}':
      return { kind: 'rejected', message };
    default:
      return undefined;
  }
}

/** `POST /v1/auth/<mount>/login`, which is the same for the Kubernetes and the JWT auth method. */
export const login: LoginApi = { isActive, logIn, revoke };

const activeHealthSchema = healthSchema.extend({ standby: z.literal(false) });
/** The token becomes an HTTP header. */
const loginSchema = z.object({
  auth: leaseSchema.extend({ client_token: z.string().regex(/^[!-~]+$/), renewable: z.boolean() }),
});

async function isActive(node: AdminNode): Promise<boolean> {
  return query(node, { path: 'sys/health', isPublic: true }, activeHealthSchema).then(
    () => true,
    () => false,
  );
}

async function logIn(node: AdminNode, request: LoginRequest): Promise<LoginResult> {
  const { mountPath, role, jwt } = request;
  try {
    const call = { method: 'POST', path: `auth/${mountPath}/login`, body: { role, jwt }, isPublic: true } as const;
    const { auth } = (await query(node, call, loginSchema)).parsed;
    return auth.renewable
      ? { kind: 'loggedIn', token: auth.client_token, ttl: auth.lease_duration }
      : failed('forbidden', `Role ${role} issues tokens that cannot be renewed, as it does with token_type batch`);
  } catch (error) {
    if (error instanceof StatusError) return classifyLoginFailure(error.response, request);
    const result = classifyReadError(error);
    return { ...result, message: `Login failed: ${result.message}` };
  }
}

/** A login is a write, so a 307 or a 5xx means that the node has no quorum, and says nothing about the role. */
function classifyLoginFailure(response: HttpResponse, { mountPath, role, jwt, identity }: LoginRequest): Failure {
  const reason = apiErrorOf(response);
  const message = `Login at auth/${mountPath} failed with ${describeStatus(response.status, reason ?? '', jwt)}`;
  if (![400, 403, 404].includes(response.status)) return failed('unreachable', message);
  // The server gives no more detail for a missing mount or a failed TokenReview.
  const isOfMethod = reason === 'permission denied' || response.status === 404;
  return failed(
    'unauthorized',
    message,
    isOfMethod ? { kind: 'AuthMethodDenies' } : { kind: 'RoleDenies', role, identity },
  );
}

async function revoke(node: AdminNode): Promise<void> {
  await node.http.send(toRequest(node, { method: 'POST', path: 'auth/token/revoke-self', body: {} })).catch(() => {});
}
