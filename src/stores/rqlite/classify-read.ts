import type { ReadResult } from '../../membership/model/evidence.ts';
import type { HttpAnswer } from '../../ports/http.ts';
import type { AdminNode } from '../driver.ts';
import { failed } from '../read-failure.ts';
import { describe, isOwn, reasonOf } from './refusal.ts';

/** Why an answer other than 200 to `GET /status` is no view. */
export function classifyRefusedRead(answer: HttpAnswer, node: AdminNode): ReadResult {
  const refusal = describe(answer, node);
  switch (answer.status) {
    case 401:
      return failed('unauthorized', `${refusal}. ${cureOf(node)}`);
    case 400:
      return reasonOf(answer).startsWith('Client sent an HTTP request to an HTTPS server')
        ? failed('invalid', `${refusal}. Set spec.admin.scheme to HTTPS`)
        : failed('invalid', refusal);
    case 500:
      return isOwn(answer) ? failed('unreachable', refusal) : failed('invalid', refusal);
    case 502:
    case 503:
    case 504:
      return failed('unreachable', `${refusal}. The response probably came from a proxy in front of rqlite`);
    default:
      return failed('invalid', `${refusal}. This is not an rqlite response: check spec.admin.port`);
  }
}

/** rqlite refuses a wrong password and a missing permission alike. */
function cureOf({ session }: AdminNode): string {
  if (!session) return 'Authentication is enabled in rqlite: set spec.admin.username and spec.admin.passwordSecretRef';
  return 'Check that the rqlite user has the password in the Secret and the status permission';
}
