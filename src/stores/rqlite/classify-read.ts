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
      return failed('unauthorized', `${refusal}; ${cureOf(node)}`);
    case 400:
      return reasonOf(answer).startsWith('Client sent an HTTP request to an HTTPS server')
        ? failed('invalid', `${refusal}; set spec.admin.scheme to HTTPS`)
        : failed('invalid', refusal);
    case 500:
      return isOwn(answer) ? failed('unreachable', refusal) : failed('invalid', refusal);
    case 502:
    case 503:
    case 504:
      return failed('unreachable', `${refusal}; rqlite does not answer so, a proxy before it may`);
    default:
      return failed('invalid', `${refusal}; rqlite does not answer so, is the port right?`);
  }
}

/** rqlite refuses a wrong password and a missing permission alike. */
function cureOf({ session }: AdminNode): string {
  if (!session) return 'this rqlite has users: set spec.admin.username and spec.admin.passwordSecretRef';
  return `has rqlite a user ${session.username} with the password in the Secret and the permission status?`;
}
