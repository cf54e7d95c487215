import { z } from 'zod';
import { shownText, uint64 } from '../answer-fields.ts';
import { decodeAnswer } from '../decode-answer.ts';

// The parts of Weaviate's answers that are used.

const member = z.object({
  id: shownText.min(1),
  address: shownText.min(1),
  /** hashicorp/raft's own numbers: voter, nonvoter, staging. */
  suffrage: z.literal([0, 1, 2]),
});

const raft = z.object({
  state: z.enum(['Leader', 'Follower', 'Candidate', 'Shutdown']),
  term: uint64,
  lastLogTerm: uint64,
  lastLogIndex: uint64,
  commitIndex: uint64,
  lastContact: z.string().max(64),
  /** `null`: it could not be read. */
  latestConfiguration: z
    .array(member)
    .max(64)
    .nullable()
    .transform((members) => members ?? []),
});

const statistics = z.object({
  name: shownText.min(1),
  leaderId: shownText,
  /** Absent until its Raft has started. */
  raft: raft.optional(),
});

type Statistics = z.output<typeof statistics>;
export type StatisticsAnswer = Statistics & { readonly raft: z.output<typeof raft> };

/** `GET /nodes/statistics` with status 200; `undefined`: the node is starting. Throws `InvalidAnswer`. */
export function decodeStatistics(body: Uint8Array): StatisticsAnswer | undefined {
  const answer = decodeAnswer(statistics, body);
  return answer.raft && { ...answer, raft: answer.raft };
}

const nodeStatus = z.object({ version: shownText.min(1).max(64) });

/** The version in a 200 response to `GET /nodes/status`. Throws `InvalidAnswer`. */
export function decodeVersion(body: Uint8Array): string {
  return decodeAnswer(nodeStatus, body).version;
}
