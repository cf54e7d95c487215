import type { RemovalResponse } from '../../membership/model/evidence.ts';
import type { HttpResponse } from '../../ports/http.ts';
import { decodeOutcome } from './answers.ts';
import { describeResponse, lacksRoute } from './refusal.ts';

/**
 * What the answer to a DELETE of `memberId` means (removal rule §4). Only an answer that Arc is known to give without
 * having done anything counts as one; all others, an unexpected success among them, are an unknown outcome.
 *
 * Before 27.01 Arc answers an id that it does not have with the same success as one that it removed, and success too where
 * Raft refused and only the registry was cleaned. So `removed` says no more than that Arc saw no objection; whether the
 * member is gone is read, never answered.
 */
export function classifyRemoval(response: HttpResponse, memberId: string, token?: string): RemovalResponse {
  const { success, enabled, error, node_id } = decodeOutcome(response.body);
  const message = describeResponse(response, token);
  const isError = success !== true && error !== undefined;
  switch (response.status) {
    case 401:
      return { kind: 'unauthorized' };
    case 403:
      return { kind: 'forbidden' };
    case 404:
    case 405:
      if (lacksRoute(response, 'DELETE')) return { kind: 'unsupported' };
      return error === `node ${memberId} is not a member of the cluster`
        ? { kind: 'absent' }
        : { kind: 'unknown', message };
    case 400:
      return isError && isValidationError(error) ? { kind: 'rejected', message } : { kind: 'unknown', message };
    case 500:
      // Equal: "…: failed to apply command: node is not the leader" is a removal that may still be committed.
      return isError && error === 'not the leader' ? { kind: 'notLeader' } : { kind: 'unknown', message };
    default:
      if (response.status < 200 || response.status >= 300) return { kind: 'unknown', message };
      if (response.status === 200 && enabled === false && success !== true) return { kind: 'notClustered' };
      return success === true && enabled === undefined && node_id === memberId
        ? { kind: 'removed' }
        : { kind: 'unknown', message };
  }
}

/** Its checks before anything is done: an id beyond 256 bytes, or its own (that text goes on with a dash beyond ASCII). */
function isValidationError(error: string): boolean {
  return error === 'invalid node ID' || error.startsWith('cannot remove self from cluster');
}
