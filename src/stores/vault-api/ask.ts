import type { z } from 'zod';
import type { HttpRequest } from '../../ports/http.ts';
import { decodeResponse } from '../decode-answer.ts';
import type { AdminNode } from '../driver.ts';
import { StatusError } from '../refused.ts';
import { requestTo } from '../request.ts';
import { apiErrorOf } from './refusal.ts';

export interface Call {
  readonly method?: 'GET' | 'POST';
  readonly path: string;
  readonly body?: Readonly<Record<string, unknown>>;
  /** The active node may answer it. Else whoever would have to ask that says 307. */
  readonly mayBeForwarded?: boolean;
  /** Sent without the token, so that it adds nothing to the audit log. */
  readonly isPublic?: boolean;
  /** Milliseconds; default: the node's. */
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

/** The answer, and as which member the node answered if it tells. Throws `StatusError`, `InvalidAnswer` or `HttpError`. */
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
