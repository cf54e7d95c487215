import { z } from 'zod';
import { shownText } from '../answer-fields.ts';
import { decodeAnswer } from '../decode-answer.ts';
import { InvalidAnswer } from '../invalid-answer.ts';

// The parts of rqlite's answers that are used.

/** An index or a term, which rqlite writes as a JSON number. One beyond 2^53 is refused: it would be another one. */
const count = z.int().min(0).transform(BigInt);

const member = z.object({
  id: shownText.min(1),
  addr: shownText.min(1),
  /** Capitalized before 10.0, as hashicorp/raft prints it. */
  suffrage: z
    .string()
    .transform((text) => text.charAt(0).toUpperCase() + text.slice(1))
    .pipe(z.enum(['Voter', 'Nonvoter', 'Staging'])),
});

const raft = z.object({
  state: z.enum(['Leader', 'Follower', 'Candidate', 'Shutdown']),
  term: count,
  last_log_term: count,
  last_log_index: count,
  commit_index: count,
  /** The number 0 on a leader only; else `never` or a Go duration. */
  last_contact: z.union([z.literal(0), z.string().max(64)]),
});

const openStore = z.object({
  node_id: shownText.min(1),
  leader: z.object({ node_id: shownText }),
  nodes: z.array(member).max(64),
  raft,
});
export type StoreAnswer = z.output<typeof openStore>;

/** While a node starts it says this and nothing else; of an open store `open` is an empty object. */
const closedStore = z.strictObject({ open: z.literal(false) });

const reachability = z.union([
  z.object({ nodes: z.array(z.object({ id: shownText, reachable: z.boolean() })).max(64) }),
  // Before 8.0.4, `ver=2` is ignored and the nodes are listed by ID.
  z
    .record(shownText, z.object({ reachable: z.boolean() }))
    .transform((byId) => ({ nodes: Object.entries(byId).map(([id, { reachable }]) => ({ id, reachable })) }))
    .refine(({ nodes }) => nodes.length > 0 && nodes.length <= 64),
]);
export type ReachabilityAnswer = z.output<typeof reachability>;

/** `GET /status?key=store` with status 200; `undefined`: the node is starting. Throws `InvalidAnswer`. */
export function decodeStore(body: Uint8Array): StoreAnswer | undefined {
  try {
    return decodeAnswer(openStore, body);
  } catch (error) {
    if (error instanceof InvalidAnswer && isClosed(body)) return undefined;
    throw error;
  }
}

/** `GET /nodes?ver=2` with status 200. Throws `InvalidAnswer`. */
export function decodeReachability(body: Uint8Array): ReachabilityAnswer {
  return decodeAnswer(reachability, body);
}

function isClosed(body: Uint8Array): boolean {
  try {
    decodeAnswer(closedStore, body);
    return true;
  } catch {
    return false;
  }
}
