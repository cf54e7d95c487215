import type { ReadResult } from '../../membership/model/evidence.ts';
import type { HttpResponse } from '../../ports/http.ts';
import type { AdminNode } from '../driver.ts';
import { failed } from '../read-failure.ts';
import { apiErrorOf, describeResponse, isRenewalDenied, isSealed, isUnknownToken } from './refusal.ts';

/** Why a refused read gives no view, for the responses that mean the same in both stores. `store` is the name for messages. */
export function classifyReadFailure(response: HttpResponse, node: AdminNode, store: string): ReadResult {
  const message = describeResponse(response, node);
  const isApiError = apiErrorOf(response) !== undefined;
  switch (response.status) {
    case 400:
      return isApiError
        ? failed('forbidden', `${message}. Use a renewable token`)
        : failed('invalid', `${message}. Check spec.admin.scheme`);
    case 403:
      return isUnknownToken(response)
        ? failed('unauthorized', message)
        : failed(
            'forbidden',
            `${message}. Add the paths in docs/stores/${store.toLowerCase()}.md to the policy of the token`,
          );
    case 429:
      return failed(
        'unreachable',
        `${message}. Raise the rate limit quota, or exempt the paths that the operator reads`,
      );
    case 500:
      if (isRenewalDenied(response)) return failed('unauthorized', message);
      return failed(isApiError ? 'unreachable' : 'invalid', message);
    case 501:
      return { kind: 'notClustered', message: `${store} is not initialized` };
    case 502:
    case 504:
      return failed('unreachable', message);
    case 503:
      return isSealed(response) ? failed('sealed', `${store} is sealed`) : failed('unreachable', message);
    default:
      return failed('invalid', `${message}. This is not a response from ${store}: check spec.admin.port`);
  }
}

/** Adds the `cluster_id` from `sys/health` to a rejection of the token, which another cluster may have issued. */
export function withClusterName(result: ReadResult, clusterName: string | undefined): ReadResult {
  const isRejected = result.kind === 'failed' && result.failure === 'unauthorized';
  return isRejected && clusterName !== undefined ? { ...result, clusterName } : result;
}
