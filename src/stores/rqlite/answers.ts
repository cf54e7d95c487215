import { z } from 'zod';
import { printableText } from '../answer-fields.ts';
import { decodeResponse } from '../decode-answer.ts';
import { InvalidResponse } from '../invalid-answer.ts';

// The parts of rqlite's answers that are used.

/** An index or a term, which rqlite writes as a JSON number. One beyond 2^53 is refused: it would be another one. */
const indexSchema = z.int().min(0).transform(BigInt);

const memberSchema = z.object({
  id: printableText.min(1),
  addr: printableText.min(1),
  /** Capitalized before 10.0, as hashicorp/raft prints it. */
  suffrage: z
    .string()
    .transform((text) => text.charAt(0).toUpperCase() + text.slice(1))
    .pipe(z.enum(['Voter', 'Nonvoter', 'Staging'])),
});

const raftSchema = z.object({
  state: z.enum(['Leader', 'Follower', 'Candidate', 'Shutdown']),
  term: indexSchema,
  last_log_term: indexSchema,
  last_log_index: indexSchema,
  commit_index: indexSchema,
  /** The number 0 on a leader only; else `never` or a Go duration. */
  last_contact: z.union([z.literal(0), z.string().max(64)]),
});

const openStoreSchema = z.object({
  node_id: printableText.min(1),
  leader: z.object({ node_id: printableText }),
  nodes: z.array(memberSchema).max(64),
  raft: raftSchema,
});
export type StoreStatus = z.output<typeof openStoreSchema>;

/** While a node starts it says this and nothing else; of an open store `open` is an empty object. */
const closedStoreSchema = z.strictObject({ open: z.literal(false) });

const reachabilitySchema = z.union([
  z.object({ nodes: z.array(z.object({ id: printableText, reachable: z.boolean() })).max(64) }),
  // Before 8.0.4, `ver=2` is ignored and the nodes are listed by ID.
  z
    .record(printableText, z.object({ reachable: z.boolean() }))
    .transform((byId) => ({ nodes: Object.entries(byId).map(([id, { reachable }]) => ({ id, reachable })) }))
    .refine(({ nodes }) => nodes.length > 0 && nodes.length <= 64),
]);
export type Reachability = z.output<typeof reachabilitySchema>;

/** `GET /status?key=store` with status 200; `undefined`: the node is starting. Throws `InvalidResponse`. */
export function decodeStore(body: Uint8Array): StoreStatus | undefined {
  try {
    return decodeResponse(openStoreSchema, body);
  } catch (error) {
    if (error instanceof InvalidResponse && isClosed(body)) return undefined;
    throw error;
  }
}

/** `GET /nodes?ver=2` with status 200. Throws `InvalidResponse`. */
export function decodeReachability(body: Uint8Array): Reachability {
  return decodeResponse(reachabilitySchema, body);
}

function isClosed(body: Uint8Array): boolean {
  try {
    decodeResponse(closedStoreSchema, body);
    return true;
  } catch {
    return false;
  }
}
