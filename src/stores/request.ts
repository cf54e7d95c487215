import type { HttpRequest } from '../ports/http.ts';
import type { AdminNode } from './driver.ts';

/** 64 members take at most 130 kB in any store's response. */
const maxResponseBytes = 1_048_576;

type RequestParts = Pick<HttpRequest, 'method' | 'path'> &
  Partial<Pick<HttpRequest, 'headers' | 'timeout' | 'maxBytes'>> & { readonly json?: unknown };

/** A request to one pod, with the node's timeout unless another is given. */
export function requestTo(
  { origin, timeout, signal }: AdminNode,
  { json, headers, ...parts }: RequestParts,
): HttpRequest {
  return {
    origin,
    timeout,
    maxBytes: maxResponseBytes,
    ...parts,
    headers: { ...headers, ...(json !== undefined && { 'content-type': 'application/json' }) },
    ...(json !== undefined && { body: JSON.stringify(json) }),
    ...(signal && { signal }),
  };
}

/** The same with HTTP Basic authentication. */
export function basicAuthRequest(
  node: AdminNode,
  method: RequestParts['method'],
  path: string,
  json?: unknown,
): HttpRequest {
  const { session } = node;
  const pair = session && Buffer.from(`${session.username}:${session.password}`).toString('base64');
  return requestTo(node, { method, path, json, headers: pair === undefined ? {} : { authorization: `Basic ${pair}` } });
}
