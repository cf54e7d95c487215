import type { z } from 'zod';
import type { HttpRequest } from '../../ports/http.ts';
import { decodeAnswer } from '../decode-answer.ts';
import type { AdminNode } from '../driver.ts';
import { Refused } from '../refused.ts';
import { requestTo } from '../request.ts';

export interface Question {
  readonly method?: 'GET' | 'POST';
  readonly path: string;
  readonly body?: Readonly<Record<string, unknown>>;
  /** The active node may answer it. Else whoever would have to ask that says 307. */
  readonly mayBeForwarded?: boolean;
  /** Milliseconds; default: the node's. */
  readonly timeout?: number;
}

export function toRequest(node: AdminNode, question: Question): HttpRequest {
  const { method = 'GET', path, body, mayBeForwarded = false, timeout = node.timeout } = question;
  const headers = {
    ...(node.token !== undefined && { 'x-vault-token': node.token }),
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
): Promise<{ readonly answer: z.output<Schema>; readonly nodeId: string | undefined }> {
  const received = await node.http.send(toRequest(node, question));
  if (!good.includes(received.status)) throw new Refused(received);
  return { answer: decodeAnswer(schema, received.body), nodeId: received.headers['x-vault-raft-node-id'] };
}
