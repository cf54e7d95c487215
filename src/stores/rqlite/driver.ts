import type { ReadResult, RemovalResponse, View } from '../../membership/model/evidence.ts';
import type { HttpResponse } from '../../ports/http.ts';
import { versionSchema } from '../common/decode.ts';
import { createDriver } from '../common/driver.ts';
import type { AdminNode, RemovalPermission, StoreDriver } from '../common/driver.ts';
import { failed } from '../common/errors.ts';
import { basicAuthRequest, readRecordsAt } from '../common/request.ts';
import type { Records } from '../common/request.ts';
import {
  classifyReadFailure,
  decodeReachability,
  decodeStore,
  describeResponse,
  isFromRqlite,
  reasonOf,
  toRecords,
  toView,
} from './read.ts';

const statusPath = '/status?key=store';
/** Members without a vote too. It waits for the slowest, so that a frozen one would use up the time that facts are fresh. */
const reachabilityPath = '/nodes?nonvoters&ver=2&timeout=200ms';
/** `redirect`: a node that does not lead says so. Else it passes the removal on, and an old leader does even later. */
const removalPath = '/remove?redirect';

/** rqlite from 8.0 on. */
export function createRqliteDriver(): StoreDriver {
  return createDriver('Rqlite', {
    traits: {
      // Its sign of life is a connection, not a stamp.
      heartbeatInterval: null,
      // A leader gives up within its lease, half a second, or commits. One that is frozen meanwhile may do so later.
      maxRequestLifetime: 15_000,
      leavesRecords: false,
    },
    read,
    mayRemove,
    removal: (node, id) => basicAuthRequest(node, 'DELETE', removalPath, { id }),
    classifyRemoval: (response, _, node) => classifyRemoval(response, node),
  });
}

async function read(node: AdminNode, withLiveness = false): Promise<ReadResult> {
  const { secondHttp } = node;
  const parallel = withLiveness ? secondHttp?.send(basicAuthRequest(node, 'GET', reachabilityPath)) : undefined;
  // It is awaited only if this node leads.
  parallel?.catch(() => {});
  const response = await node.http.send(basicAuthRequest(node, 'GET', statusPath));
  if (response.status !== 200) return classifyReadFailure(response, node);
  const store = decodeStore(response.body);
  if (store === undefined) return failed('unreachable', 'rqlite is still starting');
  const view = toView(store);
  // Only whom the leader reaches counts.
  const records = withLiveness && view.role === 'Leader' ? await readRecords(node, view, parallel) : {};
  const reported = versionSchema.parse(response.headers['x-rqlite-version']);
  return { kind: 'view', view: { ...view, ...(reported !== undefined && { version: reported }), ...records } };
}

function readRecords(node: AdminNode, { memberId }: View, sent: Promise<HttpResponse> | undefined): Promise<Records> {
  const response = sent ?? node.http.send(basicAuthRequest(node, 'GET', reachabilityPath));
  return readRecordsAt('/nodes', response, (body) => toRecords(decodeReachability(body), memberId));
}

/** Whoever may remove learns that GET is the wrong method; all others are refused before that. */
async function mayRemove(node: AdminNode): Promise<RemovalPermission> {
  const response = await node.http.send(basicAuthRequest(node, 'GET', '/remove'));
  if (isFromRqlite(response) && response.status === 405) return { kind: 'allowed' };
  if (response.status !== 401) return { kind: 'unknown', message: describeResponse(response, node) };
  // A wrong password is refused in the same way: whether this one is good shows where less is wanted.
  const { status } = await node.http.send(basicAuthRequest(node, 'GET', statusPath));
  return { kind: status === 200 ? 'forbidden' : 'unauthorized' };
}

/**
 * What the answer to a removal means that the node was told not to pass on. Only a refusal that rqlite is known to give
 * before it appends anything counts as one; all others are an unknown outcome: `leadership lost while committing log`
 * comes from a removal that takes effect when the voters return.
 *
 * rqlite answers an id that it does not have with the same empty success as one that it removed.
 */
export function classifyRemoval(response: HttpResponse, node: AdminNode): RemovalResponse {
  const message = describeResponse(response, node);
  const unknown: RemovalResponse = { kind: 'unknown', message };
  if (!isFromRqlite(response)) return unknown;
  switch (response.status) {
    case 200:
      return response.body.length === 0 ? { kind: 'removed' } : unknown;
    // To the leader.
    case 301:
      return { kind: 'notLeader' };
    case 400:
      return { kind: 'rejected', message };
    case 401:
      return { kind: 'unauthorized' };
    case 404:
    case 405:
      return { kind: 'unsupported' };
    case 500:
    case 503:
      return classifyReason(reasonOf(response), message) ?? unknown;
    default:
      return unknown;
  }
}

function classifyReason(reason: string, message: string): RemovalResponse | undefined {
  switch (reason) {
    case 'leader not found':
    // It has just started.
    case 'store not open':
      return { kind: 'notLeader' };
    // Raft's own check of what would be left.
    case 'need at least one voter in configuration: {[]}':
      return { kind: 'rejected', message };
    default:
      return undefined;
  }
}
