import type { ReadResult } from '../../membership/model/evidence.ts';
import type { HttpAnswer } from '../../ports/http.ts';
import type { AdminNode } from '../driver.ts';
import { failed } from '../read-failure.ts';
import { describe, isRenewalDenied, isSealed, isUnknownToken, ownReasonOf } from './refusal.ts';

/** Why a refused read gives no view, for the responses that mean the same in both stores. `store` is the name for messages. */
export function classifyRefusal(answer: HttpAnswer, node: AdminNode, store: string): ReadResult {
  const refusal = describe(answer, node);
  const isOwn = ownReasonOf(answer) !== undefined;
  switch (answer.status) {
    case 400:
      return isOwn
        ? failed('forbidden', `${refusal}. Use a renewable token`)
        : failed('invalid', `${refusal}. Check spec.admin.scheme`);
    case 403:
      return isUnknownToken(answer)
        ? failed('unauthorized', refusal)
        : failed(
            'forbidden',
            `${refusal}. Add the paths in docs/stores/${store.toLowerCase()}.md to the policy of the token`,
          );
    case 429:
      return failed(
        'unreachable',
        `${refusal}. Raise the rate limit quota, or exempt the paths that the operator reads`,
      );
    case 500:
      if (isRenewalDenied(answer)) return failed('unauthorized', refusal);
      return failed(isOwn ? 'unreachable' : 'invalid', refusal);
    case 501:
      return { kind: 'notClustered', message: `${store} is not initialized` };
    case 502:
    case 504:
      return failed('unreachable', refusal);
    case 503:
      return isSealed(answer) ? failed('sealed', `${store} is sealed`) : failed('unreachable', refusal);
    default:
      return failed('invalid', `${refusal}. This is not a response from ${store}: check spec.admin.port`);
  }
}

/** Adds the `cluster_id` from `sys/health` to a rejection of the token, which another cluster may have issued. */
export function inCluster(result: ReadResult, clusterName: string | undefined): ReadResult {
  const isRejected = result.kind === 'failed' && result.failure === 'unauthorized';
  return isRejected && clusterName !== undefined ? { ...result, clusterName } : result;
}
