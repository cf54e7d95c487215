import { z } from 'zod';

import type { Member, MemberRecord, RaftRole, ReadResult, View } from '../../membership/model/evidence.ts';
import type { HttpResponse } from '../../ports/http.ts';
import {
  atMost,
  validateMembers,
  decodeResponse,
  directorySchema,
  indexSchema,
  parseLastContact,
  printableText,
  raftStateSchema,
  versionSchema,
} from '../common/decode.ts';
import type { AdminNode } from '../common/driver.ts';
import { failed, InvalidResponse } from '../common/errors.ts';
import { basicAuthRequest, bodyText, describeBasicAuthError, readRecordsAt } from '../common/request.ts';
import type { Records } from '../common/request.ts';

export const statusPath = '/status?key=store';
/**
 * Includes non-voters. rqlite waits for the slowest member, so without the timeout a frozen one would make the
 * observation stale.
 */
const reachabilityPath = '/nodes?nonvoters&ver=2&timeout=200ms';

export async function read(node: AdminNode, withLiveness = false): Promise<ReadResult> {
  const { secondHttp } = node;
  const parallel = withLiveness ? secondHttp?.send(basicAuthRequest(node, 'GET', reachabilityPath)) : undefined;
  // It is awaited only if this node leads.
  parallel?.catch(() => {});
  const response = await node.http.send(basicAuthRequest(node, 'GET', statusPath));
  if (response.status !== 200) return classifyReadFailure(response, node);
  const store = decodeStore(response.body);
  if (store === undefined) return failed('unreachable', 'rqlite is still starting');
  const view = toView(store);
  // Only the leader's connections count.
  const records = withLiveness && view.role === 'Leader' ? await readRecords(node, view, parallel) : {};
  const reported = versionSchema.parse(response.headers['x-rqlite-version']);
  return { kind: 'view', view: { ...view, ...(reported !== undefined && { version: reported }), ...records } };
}

function readRecords(node: AdminNode, { memberId }: View, sent: Promise<HttpResponse> | undefined): Promise<Records> {
  const response = sent ?? node.http.send(basicAuthRequest(node, 'GET', reachabilityPath));
  return readRecordsAt('/nodes', response, (body) => toRecords(decodeReachability(body), memberId));
}

/** Classifies a response to `GET /status` whose status is not 200. */
function classifyReadFailure(response: HttpResponse, node: AdminNode): ReadResult {
  const message = describeBasicAuthError(response, node);
  switch (response.status) {
    case 401:
      return unauthorized(message, node);
    case 400:
      return bodyText(response).startsWith('Client sent an HTTP request to an HTTPS server')
        ? failed('invalid', message, { kind: 'ServerUsesTls' })
        : failed('invalid', message);
    case 500:
      return isFromRqlite(response) ? failed('unreachable', message) : failed('invalid', message);
    case 502:
    case 503:
    case 504:
      return failed('unreachable', `${message}. The response probably came from a proxy in front of rqlite`);
    default:
      return failed('invalid', `${message}. This is not an rqlite response`, { kind: 'PortWrong' });
  }
}

/** rqlite returns 401 for both a wrong password and a missing permission. */
function unauthorized(message: string, { session }: AdminNode): ReadResult {
  return session
    ? failed('unauthorized', message, { kind: 'PasswordOrPermissionWrong', permission: 'status' })
    : failed('unauthorized', message, { kind: 'LoginRequired' });
}

/** Throws `InvalidResponse` if the response contradicts itself. */
function toView({ node_id, dir, leader, nodes, raft }: StoreStatus): View {
  const configuration = nodes.map(toMember);
  // A node that has not joined yet lists no members.
  if (configuration.length > 0) validateMembers(configuration, 'nodes');
  return {
    memberId: node_id,
    name: node_id,
    // rqlite reports no cluster identity.
    clusterName: '',
    ...(dir !== undefined && { dataDirectory: dir }),
    role: roleOf(raft),
    leaderId: leader.node_id === '' ? null : leader.node_id,
    term: raft.term,
    lastLogTerm: raft.last_log_term,
    lastLogIndex: raft.last_log_index,
    commitIndex: raft.commit_index,
    configuration,
    leaderContact: raft.last_contact === 0 ? 0 : parseLastContact(raft.last_contact, 'raft.last_contact'),
    confirmed: false,
    forwarded: false,
    records: new Map(),
  };
}

/**
 * The members that the queried node, `self`, can reach now. Unreachable ones are omitted, because rqlite dials an
 * address, and a deleted pod's name does not resolve even if its process still runs. So rqlite can show that a member
 * is live, but never that it is dead.
 */
function toRecords({ nodes }: Reachability, self: string): ReadonlyMap<string, MemberRecord> {
  const reached = nodes.filter(({ id, reachable }) => reachable && id !== self);
  return new Map(reached.map(({ id }) => [id, { isConnected: true }]));
}

function toMember({ id, addr, suffrage }: StoreStatus['nodes'][number]): Member {
  return { id, name: id, suffrage, address: addr };
}

/** Raft's state is read first and the last contact last. If they disagree, leadership changed in between. */
function roleOf({ state, last_contact }: StoreStatus['raft']): RaftRole {
  if ((state === 'Leader') !== (last_contact === 0))
    throw new InvalidResponse('raft: state and last_contact disagree on the role');
  return state;
}

/**
 * rqlite sets this header on every response, and most have no body. A proxy's response says nothing about the store.
 */
export function isFromRqlite({ headers }: HttpResponse): boolean {
  return headers['x-rqlite-version'] !== undefined;
}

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
  state: raftStateSchema,
  term: indexSchema,
  last_log_term: indexSchema,
  last_log_index: indexSchema,
  commit_index: indexSchema,
  /** The number 0 on the leader. Otherwise `never` or a Go duration. */
  last_contact: z.union([z.literal(0), z.string().max(64)]),
});

const openStoreSchema = z.object({
  node_id: printableText.min(1),
  dir: directorySchema,
  leader: z.object({ node_id: printableText }),
  nodes: atMost(64, z.array(memberSchema)),
  raft: raftSchema,
});
type StoreStatus = z.output<typeof openStoreSchema>;

/** The whole response of a starting node. Once the store is open, `open` is an empty object. */
const closedStoreSchema = z.strictObject({ open: z.literal(false) });

const reachabilitySchema = z.union([
  z.object({ nodes: atMost(64, z.array(z.object({ id: printableText, reachable: z.boolean() }))) }),
  // Before 8.0.4, `ver=2` is ignored and the nodes are listed by ID.
  atMost(64, z.record(printableText, z.object({ reachable: z.boolean() })))
    .transform((byId) => ({ nodes: Object.entries(byId).map(([id, { reachable }]) => ({ id, reachable })) }))
    .refine(({ nodes }) => nodes.length > 0),
]);
type Reachability = z.output<typeof reachabilitySchema>;

/** Decodes a 200 response to `GET /status?key=store`. Undefined if the node is starting. Throws `InvalidResponse`. */
function decodeStore(body: Uint8Array): StoreStatus | undefined {
  try {
    return decodeResponse(openStoreSchema, body);
  } catch (error) {
    if (error instanceof InvalidResponse && isClosed(body)) return undefined;
    throw error;
  }
}

/** `GET /nodes?ver=2` with status 200. Throws `InvalidResponse`. */
function decodeReachability(body: Uint8Array): Reachability {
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
