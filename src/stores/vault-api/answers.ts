import { z } from 'zod';
import { printableText, versionSchema } from '../answer-fields.ts';

// The parts of the responses that Vault and OpenBao have in common.

/** An index, written as a JSON number. One beyond 2^53 is refused: it would be another one. */
const indexSchema = z.int().min(0).transform(BigInt);

const serverSchema = z.object({
  node_id: printableText.min(1),
  address: printableText.min(1),
  /** Of the node that the one that was asked takes for the leader. */
  leader: z.boolean(),
  voter: z.boolean(),
});

/** `GET /v1/sys/health`, of a node that is unsealed. */
export const healthSchema = z.object({ cluster_id: printableText.min(1), version: versionSchema });
export type Health = z.output<typeof healthSchema>;

/** `GET /v1/sys/health`, of a node that is sealed. */
export const sealedHealthSchema = z.object({ sealed: z.literal(true) });

/** `GET /v1/sys/storage/raft/configuration` */
export const configurationSchema = z.object({
  data: z.object({ config: z.object({ servers: z.array(serverSchema).min(1).max(64) }) }),
});
export type RaftServer = z.output<typeof serverSchema>;

/** `GET /v1/sys/leader`. What it calls committed is the end of its log, committed or not. */
export const indexesSchema = z.object({ raft_committed_index: indexSchema, raft_applied_index: indexSchema });
export type Indexes = z.output<typeof indexesSchema>;

/** `GET /v1/sys/storage/raft/autopilot/state` */
export const autopilotSchema = z.object({
  data: z.object({
    servers: z.record(printableText, z.object({ last_contact: z.string().max(64), last_term: z.number().optional() })),
  }),
});

/** `POST /v1/sys/capabilities-self` for one path. */
export const capabilitiesSchema = z.object({ capabilities: z.array(printableText).max(16) });

/** The `auth` of a login or a renewal. The duration is converted to milliseconds. */
export const leaseSchema = z.object({
  lease_duration: z
    .int()
    .min(0)
    .transform((seconds) => seconds * 1000),
});

export const errorSchema = z.object({ errors: z.array(z.string()).min(1) });
