import type { z } from 'zod';
import type { HttpRequest } from '../../ports/http.ts';
import { decodeAnswer } from '../decode-answer.ts';
import type { AdminNode } from '../driver.ts';
import { Refused } from '../refused.ts';
import { requestTo } from '../request.ts';
import { ownReasonOf } from './refusal.ts';

export interface Question {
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

export function toRequest(node: AdminNode, question: Question): HttpRequest {
  const { method = 'GET', path, body, mayBeForwarded = false, isPublic = false, timeout = node.timeout } = question;
  const headers = {
    ...(node.token !== undefined && !isPublic && { 'x-vault-token': node.token }),
    ...(!mayBeForwarded && { 'x-vault-no-request-forwarding': 'true' }),
  };
  return requestTo(node, { method, path: `/v1/${path}`, headers, json: body, timeout });
}

/** The answer, and as which member the node answered if it tells. Throws `Refused`, `InvalidAnswer` or `HttpError`. */
export async function ask<Schema extends z.ZodType>(
  node: AdminNode,
  question: Question,
  schema: Schema,
  good: readonly number[] = [200],
): Promise<{ readonly answer: z.output<Schema>; readonly nodeId: string | undefined; readonly status: number }> {
  const received = await node.http.send(toRequest(node, question));
  // 429 is the health of a standby, and also a rate limit.
  const isLimited = received.status === 429 && ownReasonOf(received) !== undefined;
  if (!good.includes(received.status) || isLimited) throw new Refused(received);
  const { body, headers, status } = received;
  return { answer: decodeAnswer(schema, body), nodeId: headers['x-vault-raft-node-id'], status };
}
