import type { RemovalResponse } from '../../membership/model/evidence.ts';
import type { HttpResponse } from '../../ports/http.ts';
import type { AdminNode } from '../driver.ts';
import { describeResponse, reasonOf } from './refusal.ts';

/** What Weaviate puts before any reason why a member stays. */
const failurePrefix = 'node failed to leave cluster: ';

/**
 * What the answer to a removal means. Only a refusal that Weaviate is known to give before it appends anything counts as
 * one; all others are an unknown outcome: `leadership lost while committing log` comes from a removal that takes effect when
 * the voters return, and a node that does not lead passes the removal on, once and again.
 *
 * Weaviate answers an id that it does not have with the same empty success as one that it removed.
 */
export function classifyRemoval(response: HttpResponse, node: AdminNode): RemovalResponse {
  const message = describeResponse(response, node);
  const reason = reasonOf(response);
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

/** Its checks of what it was sent. */
const validationErrors = /^(request body is empty|node parameter is empty|invalid character .*)$/;

/** While Weaviate reports to Sentry, its port has no way to remove members. */
export function lacksRoute(response: HttpResponse): boolean {
  return response.status === 404 && reasonOf(response) === '404 page not found';
}

function classifyReason(reason: string, message: string): RemovalResponse | undefined {
  switch (reason) {
    case `${failurePrefix}leader not found`:
      return { kind: 'notLeader' };
    // Raft's own check of what would be left.
    case `${failurePrefix}need at least one voter in configuration: {[]}`:
      return { kind: 'rejected', message };
    default:
      return undefined;
  }
}
