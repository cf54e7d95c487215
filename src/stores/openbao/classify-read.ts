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
        `${refusal}. The standby redirected the request. Check that the token is valid and disable_standby_reads is off. Vault is not supported`,
      );
    case 400:
      return ownReasonOf(answer) === undefined
        ? failed('invalid', `${refusal}. Check spec.admin.scheme`)
        : failed('forbidden', `${refusal}. Use a renewable token`);
    case 403:
      return isUnknownToken(answer)
        ? failed('unauthorized', refusal)
        : failed('forbidden', `${refusal}. Add the paths in docs/stores/openbao.md to the policy of the token`);
    case 501:
      return { kind: 'notClustered', message: 'OpenBao is not initialized' };
    case 500:
      return ownReasonOf(answer) === undefined ? failed('invalid', refusal) : failed('unreachable', refusal);
    case 502:
    case 504:
      return failed('unreachable', refusal);
    case 503:
      return failed('unreachable', 'OpenBao is sealed, or a proxy in front of it has no backend');
    default:
      return failed('invalid', `${refusal}. This is not an OpenBao response: check spec.admin.port`);
  }
}
