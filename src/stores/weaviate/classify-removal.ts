import type { RemovalResponse } from '../../membership/model/evidence.ts';
import type { HttpAnswer } from '../../ports/http.ts';
import type { AdminNode } from '../driver.ts';
import { describe, reasonOf } from './refusal.ts';

/** What Weaviate puts before any reason why a member stays. */
const failure = 'node failed to leave cluster: ';

/**
 * What the answer to a removal means. Only a refusal that Weaviate is known to give before it appends anything counts as
 * one; all others are an unknown outcome: `leadership lost while committing log` comes from a removal that takes effect when
 * the voters return, and a node that does not lead passes the removal on, once and again.
 *
 * Weaviate answers an id that it does not have with the same empty success as one that it removed.
 */
export function classifyRemoval(answer: HttpAnswer, node: AdminNode): RemovalResponse {
  const message = describe(answer, node);
  const reason = reasonOf(answer);
  switch (answer.status) {
    case 200:
      return answer.body.length === 0 ? { kind: 'removed' } : { kind: 'unknown', message };
    case 400:
      return notRead.test(reason) ? { kind: 'rejected', message } : { kind: 'unknown', message };
    case 401:
      return { kind: 'unauthorized' };
    case 404:
      return isWithoutRoute(answer) ? { kind: 'unsupported' } : { kind: 'unknown', message };
    case 500:
      return refusalOf(reason, message) ?? { kind: 'unknown', message };
    default:
      return { kind: 'unknown', message };
  }
}

/** Its checks of what it was sent. */
const notRead = /^(request body is empty|node parameter is empty|invalid character .*)$/;

/** While Weaviate reports to Sentry, its port has no way to remove members. */
export function isWithoutRoute(answer: HttpAnswer): boolean {
  return answer.status === 404 && reasonOf(answer) === '404 page not found';
}

function refusalOf(reason: string, message: string): RemovalResponse | undefined {
  switch (reason) {
    case `${failure}leader not found`:
      return { kind: 'notLeader' };
    // Raft's own check of what would be left.
    case `${failure}need at least one voter in configuration: {[]}`:
      return { kind: 'rejected', message };
    default:
      return undefined;
  }
}
