import { z } from 'zod';

import type { HttpResponse } from '../../ports/http.ts';
import { atMost, decodeResponse, indexSchema, longList, printableText, versionSchema } from '../common/decode.ts';
import type { AdminNode } from '../common/driver.ts';
import { InvalidResponse, StatusError } from '../common/errors.ts';
import type { ResponseLimits } from '../common/json.ts';
import { requestTo } from '../common/request.ts';
import { peerIdPattern } from './peer-id.ts';

/** For lists of streams and connections. A stream with three replicas takes about 1.9 kB and 55 values. */
export const listLimits: ResponseLimits = { bytes: 32 * 1_048_576, values: 1_000_000 };
export const maxAccounts = 4096;
/** Of streams, consumers or connections. `listLimits` holds fewer real ones. */
export const maxListed = 65_536;

/** Sends a GET to the monitor port, which has no authentication and never gets credentials. */
export function get(node: AdminNode, path: string, maxBytes?: number): Promise<HttpResponse> {
  return node.http.send(requestTo(node, { method: 'GET', path, ...(maxBytes !== undefined && { maxBytes }) }));
}

/** Throws `HttpError`, `StatusError` or `InvalidResponse`. */
export async function getJson<Schema extends z.ZodType>(
  node: AdminNode,
  path: string,
  schema: Schema,
  limits?: ResponseLimits,
): Promise<z.output<Schema>> {
  const response = await get(node, path, limits?.bytes);
  if (response.status !== 200) throw new StatusError(response);
  const decoded = decodeResponse(schema, response.body, limits);
  node.keep?.(decoded, response.body);
  return decoded;
}

export const peerIdSchema = z.string().regex(peerIdPattern, 'is not a peer ID');

const serverSchema = z.object({
  server_name: printableText.min(1),
  version: versionSchema,
  start: z.string().optional(),
  now: z.string().optional(),
  config_load_time: z.string().optional(),
  tls_cert_not_after: z.string().optional(),
  cluster: z
    .object({
      name: printableText.default(''),
      cluster_port: z.number().optional(),
      tls_cert_not_after: z.string().optional(),
    })
    .prefault({}),
  gateway: z.object({ name: z.string().optional() }).prefault({}),
  leaf: z
    .object({
      port: z.int().optional(),
      remotes: longList(maxListed, z.object({ local_account: z.string().optional() })).default([]),
    })
    .prefault({}),
  /** The number of leaf node connections, in either direction. */
  leafnodes: z.int().default(0),
  tags: atMost(256, z.array(z.string())).default([]),
  trusted_operators_jwt: atMost(256, z.array(z.string())).default([]),
  system_account: z.string().optional(),
});
export type Server = z.output<typeof serverSchema>;

export function readServer(node: AdminNode): Promise<Server> {
  return getJson(node, '/varz', serverSchema);
}

const maxMembers = 64;

const peerSchema = z.object({
  name: printableText,
  /** False until its addition is committed. */
  known: z.boolean().default(true),
  last_seen: z.string().optional(),
});

const metaGroupSchema = z.object({
  id: peerIdSchema,
  state: z.enum(['LEADER', 'FOLLOWER', 'CANDIDATE', 'CLOSED']),
  size: z.int().min(0),
  quorum_needed: z.int().min(0),
  observer: z.boolean().default(false),
  committed: indexSchema,
  leader: peerIdSchema.optional(),
  leader_since: z.string().optional(),
  term: indexSchema,
  pterm: indexSchema,
  pindex: indexSchema,
  /** Every member but the server itself. A name is empty until the peer has connected to this process. */
  peers: atMost(maxMembers, z.record(peerIdSchema, peerSchema)),
});
export type MetaGroup = z.output<typeof metaGroupSchema>;

/** Keyed by the name of the system account. */
const raftGroupsSchema = atMost(16, z.record(z.string(), z.object({ _meta_: metaGroupSchema })));

export const metaGroupPath = '/raftz?group=_meta_';

/** Undefined if the server runs no meta group. Throws `StatusError` or `InvalidResponse`. */
export function decodeMetaGroup(response: HttpResponse): MetaGroup | undefined {
  if (response.status === 404) return undefined;
  if (response.status !== 200) throw new StatusError(response);
  const groups = Object.values(decodeResponse(raftGroupsSchema, response.body));
  if (groups.length > 1) throw new InvalidResponse('the response has several meta groups');
  return groups[0]?._meta_;
}

/**
 * The IDs of the members. `peers` never has the server itself, so only `size` shows whether it is a member. Undefined
 * while a new server expects more members than it knows.
 */
export function memberIdsOf({ id, size, peers }: MetaGroup): readonly string[] | undefined {
  const others = Object.keys(peers);
  // Older versions also list a server that only requested a vote, and do not count it.
  const known = others.filter((other) => peers[other]?.known);
  if (!(id in peers) && size === known.length + 1) return [id, ...known];
  if (id in peers || size < others.length) throw new InvalidResponse('peers contradicts id or size');
  if (size === others.length) return others;
  return size === others.length + 1 ? [id, ...others] : undefined;
}
