import { z } from 'zod';
import { shownText, version } from '../answer-fields.ts';

// The parts of the responses that Vault and OpenBao have in common.

/** An index, written as a JSON number. One beyond 2^53 is refused: it would be another one. */
const count = z.int().min(0).transform(BigInt);

const server = z.object({
  node_id: shownText.min(1),
  address: shownText.min(1),
  /** Of the node that the one that was asked takes for the leader. */
  leader: z.boolean(),
  voter: z.boolean(),
});

/** `GET /v1/sys/health`, of a node that is unsealed. */
export const health = z.object({ cluster_id: shownText.min(1), version });
export type HealthAnswer = z.output<typeof health>;

/** `GET /v1/sys/health`, of a node that is sealed. */
export const sealedHealth = z.object({ sealed: z.literal(true) });

/** `GET /v1/sys/storage/raft/configuration` */
export const configuration = z.object({
  data: z.object({ config: z.object({ servers: z.array(server).min(1).max(64) }) }),
});
export type ServerAnswer = z.output<typeof server>;

/** `GET /v1/sys/leader`. What it calls committed is the end of its log, committed or not. */
export const indexes = z.object({ raft_committed_index: count, raft_applied_index: count });
export type IndexesAnswer = z.output<typeof indexes>;

/** `GET /v1/sys/storage/raft/autopilot/state` */
export const autopilot = z.object({
  data: z.object({
    servers: z.record(shownText, z.object({ last_contact: z.string().max(64), last_term: z.number().optional() })),
  }),
});

/** `POST /v1/sys/capabilities-self` for one path. */
export const capabilities = z.object({ capabilities: z.array(shownText).max(16) });

/** The `auth` of a login or a renewal. The duration is converted to milliseconds. */
export const lease = z.object({
  lease_duration: z
    .int()
    .min(0)
    .transform((seconds) => seconds * 1000),
});

export const refusal = z.object({ errors: z.array(z.string()).min(1) });
