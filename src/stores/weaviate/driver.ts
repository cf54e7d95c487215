import type { RemovalResponse } from '../../membership/model/evidence.ts';
import type { HttpResponse } from '../../ports/http.ts';
import { createDriver } from '../common/driver.ts';
import type { AdminNode, RemovalPermission, StoreDriver } from '../common/driver.ts';
import { digestsFromViews, recheckWith } from '../common/recheck.ts';
import { basicAuthRequest, bodyText, describeBasicAuthError } from '../common/request.ts';
import { readPlacement, removalEffect } from './placement.ts';
import { read } from './read.ts';

const removalPath = '/v1/cluster/remove';

/** Supports Weaviate with Raft, through its internal cluster port. */
export function createWeaviateDriver(): StoreDriver {
  return createDriver('Weaviate', {
    traits: {
      // Weaviate reports no sign of life.
      heartbeatInterval: null,
      // A leader commits or gives up within its lease of 2.5 s. A deposed leader forwards the removal immediately, or
      // waits for a dead successor, which refuses when it returns because it no longer leads.
      maxRequestLifetime: 15_000,
      leavesRecords: false,
      data: { kind: 'shards', removalEffect },
      lacksRemoval: 'Weaviate has no endpoint to remove members while Sentry is enabled (SENTRY_ENABLED).',
    },
    read,
    recheck: recheckWith(digestsFromViews(read)),
    readPlacement,
    mayRemove,
    removal: (node, id) => basicAuthRequest(node, 'POST', removalPath, { node: id }),
    classifyRemoval: (response, _, node) => classifyRemoval(response, node),
  });
}

/** A request without a body removes nothing, and shows whether the endpoint exists and accepts the credentials. */
async function mayRemove(node: AdminNode): Promise<RemovalPermission> {
  const response = await node.http.send(basicAuthRequest(node, 'GET', removalPath));
  if (response.status === 400 && bodyText(response) === 'request body is empty') return { kind: 'allowed' };
  if (lacksRoute(response)) return { kind: 'unsupported' };
  return response.status === 401
    ? { kind: 'unauthorized' }
    : { kind: 'unknown', message: describeBasicAuthError(response, node) };
}

/** The prefix of every error for a failed removal. */
const failurePrefix = 'node failed to leave cluster: ';

/**
 * Classifies the response to a removal. An error counts as a refusal only if Weaviate is known to return it before
 * appending to the log. Any other is an unknown outcome: after `leadership lost while committing log`, the removal
 * takes effect when the voters return, and a follower forwards the removal with retries.
 *
 * Weaviate returns the same empty success for an unknown ID as for a removed one.
 */
export function classifyRemoval(response: HttpResponse, node: AdminNode): RemovalResponse {
  const message = describeBasicAuthError(response, node);
  const reason = bodyText(response);
  switch (response.status) {
    case 200:
      return response.body.length === 0 ? { kind: 'removed' } : { kind: 'unknown', message };
    case 400:
      return validationErrors.test(reason) ? { kind: 'rejected', message } : { kind: 'unknown', message };
    case 401:
      return { kind: 'unauthorized' };
    case 404:
      return lacksRoute(response) ? { kind: 'unsupported' } : { kind: 'unknown', message };
    case 500:
      return classifyReason(reason, message) ?? { kind: 'unknown', message };
    default:
      return { kind: 'unknown', message };
  }
}

const validationErrors = /^(request body is empty|node parameter is empty|invalid character .*)$/;

/** With Sentry enabled, the cluster port has no removal endpoint. */
function lacksRoute(response: HttpResponse): boolean {
  return response.status === 404 && bodyText(response) === '404 page not found';
}

function classifyReason(reason: string, message: string): RemovalResponse | undefined {
  switch (reason) {
    case `${failurePrefix}leader not found`:
      return { kind: 'notLeader' };
    // Raft's own check of the remaining configuration.
    case `${failurePrefix}need at least one voter in configuration: {[]}`:
      return { kind: 'rejected', message };
    default:
      return undefined;
  }
}
