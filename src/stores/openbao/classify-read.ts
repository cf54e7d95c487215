import type { ReadResult } from '../../membership/model/evidence.ts';
import type { AdminNode } from '../driver.ts';
import { classifyReadError, failed } from '../read-failure.ts';
import { describe, isUnknownToken, ownReasonOf } from './refusal.ts';
import { Refused } from '../refused.ts';

/** Why there is no view: what a read threw. */
export function classifyFailure(error: unknown, node: AdminNode): ReadResult {
  if (!(error instanceof Refused)) return classifyReadError(error);
  const { answer } = error;
  const refusal = describe(answer, node);
  switch (answer.status) {
    // Where it would have to ask the active node.
    case 307:
      return failed(
        'unauthorized',
        `${refusal}; it does not know the token, or says nothing of itself: disable_standby_reads is set, or it is Vault`,
      );
    case 400:
      return ownReasonOf(answer) === undefined
        ? failed('invalid', `${refusal}; is spec.admin.scheme right?`)
        : failed('forbidden', `${refusal}; the token has to be one that can be renewed`);
    case 403:
      return isUnknownToken(answer)
        ? failed('unauthorized', refusal)
        : failed('forbidden', `${refusal}; its policy lacks a path that the operator reads`);
    case 501:
      return { kind: 'notClustered', message: 'it is not initialized' };
    case 500:
      return ownReasonOf(answer) === undefined ? failed('invalid', refusal) : failed('unreachable', refusal);
    case 502:
    case 504:
      return failed('unreachable', refusal);
    case 503:
      return failed('unreachable', 'it is sealed, or a proxy before it finds nobody');
    default:
      return failed('invalid', `${refusal}; OpenBao does not answer so, is the port right?`);
  }
}
