import { z } from 'zod';
import { printableText as name, uint64, versionSchema } from '../answer-fields.ts';
import { decodeResponse } from '../decode-answer.ts';

// The parts of Arc's answers that are used.

/** Go's `time.Time`; the zero time says that there was none. Kept as text: the store's clock is its own. */
const heartbeatSchema = z
  .string()
  .max(40)
  .regex(/^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$/, 'is not a time')
  .transform((time) => (time === '0001-01-01T00:00:00Z' ? null : time));

/** Only decides whether to warn, so a value that cannot be read counts as absent. */
const hintSchema = z.string().optional().catch(undefined);

const raftStateSchema = z.enum(['Leader', 'Follower', 'Candidate', 'Shutdown']);

/** hashicorp/raft's `Stats()`: every value is text. */
const raftStatsSchema = z.object({
  state: raftStateSchema,
  term: uint64,
  last_log_index: uint64,
  last_log_term: uint64,
  commit_index: uint64,
  num_peers: uint64,
  last_contact: z.string().max(64),
  /** 64 members of 850 characters. */
  latest_configuration: z.string().max(65_536),
});

/** Generation B, known from Arc's source only. `servers` is missing where the block holds an `error`. */
const membershipSchema = z.object({
  servers: z
    .array(z.object({ id: z.string(), suffrage: z.string() }))
    .max(64)
    .nullish(),
});

const raftSchema = z.object({
  enabled: z.literal(true),
  is_leader: z.boolean(),
  leader_id: name,
  state: raftStateSchema,
  stats: raftStatsSchema,
  membership: membershipSchema.nullish(),
});

const clusteredSchema = z.object({
  enabled: z.literal(true),
  cluster_name: name,
  local_node_id: name.min(1),
  nodes: z
    .array(z.object({ id: name.min(1), role: hintSchema, version: versionSchema, last_heartbeat: heartbeatSchema }))
    .max(1_024),
  raft: z.discriminatedUnion('enabled', [z.object({ enabled: z.literal(false) }), raftSchema]),
});

/** Clustering off, no licence for it, or the coordinator did not start: HTTP 200 all the same. */
const standaloneSchema = z.object({ enabled: z.literal(false), reason: z.string().catch('') });

const clusterSchema = z.compile(z.discriminatedUnion('enabled', [clusteredSchema, standaloneSchema]));
export type ClusterResponse = z.output<typeof clusterSchema>;
export type ClusteredResponse = z.output<typeof clusteredSchema>;
export type RaftStatus = z.output<typeof raftSchema>;

const outcomeSchema = z.object({
  success: z.boolean().optional(),
  enabled: z.boolean().optional(),
  error: z.string().optional(),
  node_id: z.string().optional(),
});
export type Outcome = z.output<typeof outcomeSchema>;

/** `GET /api/v1/cluster` with status 200. Throws `InvalidAnswer`. */
export function decodeCluster(body: Uint8Array): ClusterResponse {
  return decodeResponse(clusterSchema, body);
}

/** `DELETE /api/v1/cluster/nodes/:id` with any status, and every refusal. Empty where the body is nothing of the kind. */
export function decodeOutcome(body: Uint8Array): Outcome {
  try {
    return decodeResponse(outcomeSchema, body);
  } catch {
    return {};
  }
}
