import type { ReadResult } from '../../membership/model/evidence.ts';
import type { HttpResponse } from '../../ports/http.ts';
import type { AdminNode } from '../driver.ts';
import { failed } from '../read-failure.ts';
import { describeResponse, isFromRqlite, reasonOf } from './refusal.ts';

/** Why an answer other than 200 to `GET /status` is no view. */
export function classifyReadFailure(response: HttpResponse, node: AdminNode): ReadResult {
  const message = describeResponse(response, node);
  switch (response.status) {
    case 401:
      return failed('unauthorized', `${message}. ${remedyFor(node)}`);
    case 400:
      return reasonOf(response).startsWith('Client sent an HTTP request to an HTTPS server')
        ? failed('invalid', `${message}. Set spec.admin.scheme to HTTPS`)
        : failed('invalid', message);
    case 500:
      return isFromRqlite(response) ? failed('unreachable', message) : failed('invalid', message);
    case 502:
    case 503:
    case 504:
      return failed('unreachable', `${message}. The response probably came from a proxy in front of rqlite`);
    default:
      return failed('invalid', `${message}. This is not an rqlite response: check spec.admin.port`);
  }
}

/** rqlite refuses a wrong password and a missing permission alike. */
function remedyFor({ session }: AdminNode): string {
  if (!session) return 'Authentication is enabled in rqlite: set spec.admin.username and spec.admin.passwordSecretRef';
  return 'Check that the rqlite user has the password in the Secret and the status permission';
}
