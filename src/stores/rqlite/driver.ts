import type { RemovalResponse } from '../../membership/model/evidence.ts';
import type { HttpResponse } from '../../ports/http.ts';
import { createDriver } from '../common/driver.ts';
import type { AdminNode, RemovalPermission, StoreDriver } from '../common/driver.ts';
import { digestsFromViews, recheckWith } from '../common/recheck.ts';
import { basicAuthRequest, bodyText, describeBasicAuthError } from '../common/request.ts';
import { isFromRqlite, read, statusPath } from './read.ts';

/** With `redirect`, a follower refuses. Without it the node forwards the removal, and an old leader may do so late. */
const removalPath = '/remove?redirect';

/** Supports rqlite from 8.0. */
export function createRqliteDriver(): StoreDriver {
  return createDriver('Rqlite', {
    traits: {
      // The sign of life is a connection, not a timestamp.
      heartbeatInterval: null,
      probesMembers: true,
      // A leader commits or gives up within its lease of 0.5 s. One that is frozen meanwhile may commit later.
      maxRequestLifetime: 15_000,
      leavesRecords: false,
    },
    read,
    recheck: recheckWith(digestsFromViews(read)),
    mayRemove,
    removal: (node, id) => basicAuthRequest(node, 'DELETE', removalPath, { id }),
    classifyRemoval: (response, _, node) => classifyRemoval(response, node),
  });
}

/** A GET returns 405 to a user with the remove permission, and 401 to all others. */
async function mayRemove(node: AdminNode): Promise<RemovalPermission> {
  const response = await node.http.send(basicAuthRequest(node, 'GET', '/remove'));
  if (isFromRqlite(response) && response.status === 405) return { kind: 'allowed' };
  if (response.status !== 401) return { kind: 'unknown', message: describeBasicAuthError(response, node) };
  // A wrong password also gets 401. An endpoint that needs less privilege distinguishes the two.
  const { status } = await node.http.send(basicAuthRequest(node, 'GET', statusPath));
  return { kind: status === 200 ? 'forbidden' : 'unauthorized' };
}

/**
 * Classifies the response to a removal sent with forwarding disabled. An error counts as a refusal only if rqlite is
 * known to return it before appending to the log. Any other is an unknown outcome: after `leadership lost while
 * committing log`, the removal takes effect when the voters return.
 *
 * rqlite returns the same empty success for an unknown ID as for a removed one.
 */
export function classifyRemoval(response: HttpResponse, node: AdminNode): RemovalResponse {
  const message = describeBasicAuthError(response, node);
  const unknown: RemovalResponse = { kind: 'unknown', message };
  if (!isFromRqlite(response)) return unknown;
  switch (response.status) {
    case 200:
      return response.body.length === 0 ? { kind: 'removed' } : unknown;
    // A redirect to the leader.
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
      return classifyReason(bodyText(response), message) ?? unknown;
    default:
      return unknown;
  }
}

function classifyReason(reason: string, message: string): RemovalResponse | undefined {
  switch (reason) {
    case 'leader not found':
    // The node has just started.
    case 'store not open':
      return { kind: 'notLeader' };
    // Raft's own check of the remaining configuration.
    case 'need at least one voter in configuration: {[]}':
      return { kind: 'rejected', message };
    default:
      return undefined;
  }
}
