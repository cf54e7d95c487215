import { z } from 'zod';

import type { HttpRequest, HttpResponse } from '../../ports/http.ts';
import { atMost, decodeResponse, indexSchema, printableText, versionSchema } from '../common/decode.ts';
import type { AdminNode } from '../common/driver.ts';
import { describeStatus, StatusError } from '../common/errors.ts';
import { requestTo } from '../common/request.ts';

interface Call {
  readonly method?: 'GET' | 'POST';
  readonly path: string;
  readonly body?: Readonly<Record<string, unknown>>;
  /** If true, a standby may forward the call to the active node. Otherwise it returns 307 instead. */
  readonly mayBeForwarded?: boolean;
  /** Sent without the token, so that it adds nothing to the audit log. */
  readonly isPublic?: boolean;
  /** In milliseconds. Defaults to the node's timeout. */
  readonly timeout?: number;
}

export function toRequest(node: AdminNode, call: Call): HttpRequest {
  const { method = 'GET', path, body, mayBeForwarded = false, isPublic = false, timeout = node.timeout } = call;
  const headers = {
    ...(node.token !== undefined && !isPublic && { 'x-vault-token': node.token }),
    ...(!mayBeForwarded && { 'x-vault-no-request-forwarding': 'true' }),
  };
  return requestTo(node, { method, path: `/v1/${path}`, headers, json: body, timeout });
}

/**
 * Sends `call` and returns the parsed body, with the node's ID if the response has that header. Throws `StatusError`,
 * `InvalidResponse` or `HttpError`.
 */
export async function query<Schema extends z.ZodType>(
  node: AdminNode,
  call: Call,
  schema: Schema,
  okStatuses: readonly number[] = [200],
): Promise<{ readonly parsed: z.output<Schema>; readonly nodeId: string | undefined; readonly status: number }> {
  const response = await node.http.send(toRequest(node, call));
  // 429 is the health of a standby, and also a rate limit.
  const isRateLimited = response.status === 429 && apiErrorOf(response) !== undefined;
  if (!okStatuses.includes(response.status) || isRateLimited) throw new StatusError(response);
  const { body, headers, status } = response;
  return { parsed: decodeResponse(schema, body), nodeId: headers['x-vault-raft-node-id'], status };
}

/** The server's error message. Undefined if the response is not an API error. */
export function apiErrorOf({ body }: HttpResponse): string | undefined {
  try {
    const { errors } = decodeResponse(errorSchema, body);
    // Those that come from a backend stand in a list: "1 error occurred:\n\t* permission denied\n\n".
    return errors.map((error) => /^1 error occurred:\n\t\* (.*)/s.exec(error)?.[1]?.trimEnd() ?? error).join('; ');
  } catch {
    return undefined;
  }
}

/** Describes an error response, with the token redacted. */
export function describeResponse(response: HttpResponse, { token }: AdminNode): string {
  return describeStatus(response.status, apiErrorOf(response) ?? new TextDecoder().decode(response.body), token);
}

/**
 * The token is missing, expired or revoked. A token that only lacks a permission gets "permission denied" inside a list,
 * without Vault's "invalid token".
 */
export function isUnknownToken({ status, body }: HttpResponse): boolean {
  return status === 403 && /"permission denied"|\* invalid token/.test(new TextDecoder().decode(body));
}

/** The auth method refuses to renew the token, for example because its role was deleted. The status is still 500. */
export function isRenewalDenied(response: HttpResponse): boolean {
  return response.status === 500 && apiErrorOf(response)?.startsWith('failed to renew entry') === true;
}

/** Only a health response is conclusive, because the error of any other request may have been forwarded. */
export function isSealed(response: HttpResponse): boolean {
  try {
    return decodeResponse(sealedHealthSchema, response.body).sealed;
  } catch {
    return false;
  }
}

/** The error of a standby that knows no active node. */
export const noActiveNode = 'local node not active but active cluster node not found';

// The parts of the responses that Vault and OpenBao have in common.

const serverSchema = z.object({
  node_id: printableText.min(1),
  address: printableText.min(1),
  /** True for the node that the queried node considers the leader. */
  leader: z.boolean(),
  voter: z.boolean(),
});

/** `GET /v1/sys/health` on an unsealed node. */
export const healthSchema = z.object({ cluster_id: printableText.min(1), version: versionSchema });
export type VaultHealth = z.output<typeof healthSchema>;

/** `GET /v1/sys/health` on a sealed node. */
const sealedHealthSchema = z.object({ sealed: z.literal(true) });

/** `GET /v1/sys/storage/raft/configuration` */
export const configurationSchema = z.object({
  data: z.object({ config: z.object({ servers: atMost(64, z.array(serverSchema).min(1)) }) }),
});
export type RaftServer = z.output<typeof serverSchema>;

/** `GET /v1/sys/leader`. Despite its name, `raft_committed_index` is the end of the log, committed or not. */
export const indexesSchema = z.object({ raft_committed_index: indexSchema, raft_applied_index: indexSchema });
export type Indexes = z.output<typeof indexesSchema>;

/** `GET /v1/sys/storage/raft/autopilot/state` */
export const autopilotSchema = z.object({
  data: z.object({
    servers: atMost(
      256,
      z.record(printableText, z.object({ last_contact: z.string().max(64), last_term: z.number().optional() })),
    ),
  }),
});

/** `POST /v1/sys/capabilities-self` for one path. */
export const capabilitiesSchema = z.object({ capabilities: atMost(16, z.array(printableText)) });

/** The `auth` of a login or a renewal. The duration is converted to milliseconds. */
export const leaseSchema = z.object({
  lease_duration: z
    .int()
    .min(0)
    .transform((seconds) => seconds * 1000),
});

const errorSchema = z.object({ errors: atMost(64, z.array(z.string()).min(1)) });
