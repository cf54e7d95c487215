import { z } from 'zod';
import { printableText, uint64 } from '../answer-fields.ts';
import { decodeResponse } from '../decode-answer.ts';

// The parts of Weaviate's answers that are used.

const memberSchema = z.object({
  id: printableText.min(1),
  address: printableText.min(1),
  /** hashicorp/raft's own numbers: voter, nonvoter, staging. */
  suffrage: z.literal([0, 1, 2]),
});

const raftSchema = z.object({
  state: z.enum(['Leader', 'Follower', 'Candidate', 'Shutdown']),
  term: uint64,
  lastLogTerm: uint64,
  lastLogIndex: uint64,
  commitIndex: uint64,
  lastContact: z.string().max(64),
  /** `null`: it could not be read. */
  latestConfiguration: z
    .array(memberSchema)
    .max(64)
    .nullable()
    .transform((members) => members ?? []),
});

const statisticsSchema = z.object({
  name: printableText.min(1),
  leaderId: printableText,
  /** Absent until its Raft has started. */
  raftSchema: raftSchema.optional(),
});

type Statistics = z.output<typeof statisticsSchema>;
export type StartedStatistics = Statistics & { readonly raftSchema: z.output<typeof raftSchema> };

/** `GET /nodes/statistics` with status 200; `undefined`: the node is starting. Throws `InvalidAnswer`. */
export function decodeStatistics(body: Uint8Array): StartedStatistics | undefined {
  const statistics = decodeResponse(statisticsSchema, body);
  return statistics.raftSchema && { ...statistics, raftSchema: statistics.raftSchema };
}

const nodeStatusSchema = z.object({ version: printableText.min(1).max(64) });

/** The version in a 200 response to `GET /nodes/status`. Throws `InvalidAnswer`. */
export function decodeVersion(body: Uint8Array): string {
  return decodeResponse(nodeStatusSchema, body).version;
}
