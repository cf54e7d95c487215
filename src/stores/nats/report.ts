import { z } from 'zod';

import { atMost, longList } from '../common/decode.ts';
import type { AdminNode } from '../common/driver.ts';
import { InvalidResponse, StatusError } from '../common/errors.ts';
import { stateSchema } from './copy-rules.ts';
import {
  decodeMetaGroup,
  get,
  getJson,
  listLimits,
  maxAccounts,
  maxListed,
  memberIdsOf,
  metaGroupPath,
  peerIdSchema,
  readServer,
} from './monitor.ts';
import type { MetaGroup, Server } from './monitor.ts';

/** What one server holds, read while it was current in the meta group. */
export interface ServerReport {
  readonly node: AdminNode;
  readonly server: Server;
  readonly meta: MetaGroup;
  /** The members of the meta group. */
  readonly members: readonly string[];
  readonly holdings: z.output<typeof holdingsSchema>;
}

/** `raft` adds the name of each stream's group. */
const holdingsPath = `/jsz?streams=1&config=1&raft=1&limit=${maxAccounts}`;

/**
 * Takes two rounds, each within the node's timeout. The health check comes first, because a server that has not caught
 * up shows old assignments. Throws if the report is missing or incomplete.
 */
export async function readReport(node: AdminNode, withConsumers: boolean): Promise<ServerReport> {
  const [health, server] = await Promise.all([get(node, '/healthz?js-meta-only=true'), readServer(node)]);
  if (health.status !== 200) throw new StatusError(health);
  const [raft, holdings] = await Promise.all([
    get(node, metaGroupPath),
    getJson(node, withConsumers ? `${holdingsPath}&consumers=1` : holdingsPath, holdingsSchema, listLimits),
  ]);
  const meta = decodeMetaGroup(raft);
  const members = meta && memberIdsOf(meta);
  if (!meta || !members || holdings.disabled) throw new InvalidResponse('the server has no complete meta group');
  const { length } = holdings.account_details;
  if (holdings.total === undefined ? length >= maxAccounts : length !== holdings.total)
    throw new InvalidResponse('the list of accounts is truncated');
  return { node, server, meta, members, holdings };
}

const peersSchema = atMost(64, z.array(z.object({ peer: peerIdSchema }))).default([]);

const consumerSchema = z.object({
  name: z.string(),
  config: z.object({
    durable_name: z.string().default(''),
    /** 0 for the replicas of its stream. */
    num_replicas: z.int().default(0),
    mem_storage: z.boolean().default(false),
    sourcing: z.boolean().default(false),
  }),
  cluster: z.object({ desired: z.object({}).optional() }).prefault({}),
});

const streamSchema = z.object({
  name: z.string(),
  /** Absent for a stream that was recovered from disk and has no assignment. */
  stream_raft_group: z.string().optional(),
  cluster: z
    .object({
      /** Absent if the stream has no Raft node on this server. The server then names itself as the leader. */
      raft_group: z.string().optional(),
      leader: z.string().optional(),
      replicas: peersSchema,
      desired: z.object({ replicas: peersSchema, status: z.object({ description: z.string() }).optional() }).optional(),
    })
    .prefault({}),
  /** Keeps every setting, because one that is not known blocks an evacuation. */
  config: atMost(
    128,
    z.looseObject({
      num_replicas: z.int().min(1),
      storage: z.enum(['file', 'memory']),
      /** -1 without a limit. */
      max_bytes: z.number(),
      placement: atMost(16, z.looseObject({ tags: atMost(64, z.array(z.string())).default([]) })).prefault({}),
    }),
  ),
  state: stateSchema.extend({ bytes: z.number() }),
  consumer_detail: longList(maxListed, consumerSchema).default([]),
});
export type Stream = z.output<typeof streamSchema>;

const holdingsSchema = z.object({
  disabled: z.boolean().default(false),
  memory: z.number(),
  storage: z.number(),
  reserved_memory: z.number(),
  reserved_storage: z.number(),
  config: z.object({ max_memory: z.number(), max_storage: z.number(), unique_tag: z.string().optional() }),
  /** The number of accounts with JetStream. Absent before 2.11.2. */
  total: z.int().optional(),
  account_details: longList(
    maxAccounts,
    z.object({ id: z.string(), stream_detail: longList(maxListed, streamSchema).default([]) }),
  ).default([]),
});
