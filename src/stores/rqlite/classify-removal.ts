import type { RemovalResponse } from '../../membership/model/evidence.ts';
import type { HttpResponse } from '../../ports/http.ts';
import type { AdminNode } from '../driver.ts';
import { describeResponse, isFromRqlite, reasonOf } from './refusal.ts';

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
