import type { RemovalResponse } from '../../membership/model/evidence.ts';
import type { HttpResponse } from '../../ports/http.ts';
import type { AdminNode } from '../driver.ts';
import { apiErrorOf, describeResponse, isUnknownToken, noActiveNode } from './refusal.ts';

/**
 * What the answer to a removal means that the node was told not to pass on. Only a refusal that the server is known to give
 * before it appends anything counts as one; all others are an unknown outcome: `leadership lost while committing log`
 * comes from a removal that takes effect when the voters return.
 *
 * The same success is given for an id that the node does not list, and for one whose removal is not committed yet.
 */
export function classifyRemoval(response: HttpResponse, node: AdminNode): RemovalResponse {
  if (response.status === 204) return { kind: 'removed' };
  // To the active node.
  if (response.status === 307) return { kind: 'notLeader' };
  const message = describeResponse(response, node);
  const reason = apiErrorOf(response);
  if (reason === undefined) return { kind: 'unknown', message };
  switch (response.status) {
    case 400:
    // A rate limit applies before the request is handled.
    case 429:
      return { kind: 'rejected', message };
    case 403:
      return { kind: isUnknownToken(response) ? 'unauthorized' : 'forbidden' };
    case 404:
    case 405:
      return { kind: 'unsupported' };
    case 500:
      return classifyReason(reason, message) ?? { kind: 'unknown', message };
    default:
      return { kind: 'unknown', message };
  }
}

function classifyReason(reason: string, message: string): RemovalResponse | undefined {
  switch (reason) {
    case noActiveNode:
      return { kind: 'notLeader' };
    // Raft's own check of what would be left.
    case 'need at least one voter in configuration: {[]}':
      return { kind: 'rejected', message };
    default:
      return undefined;
  }
}
