import type { HttpAnswer } from '../../ports/http.ts';
import type { AdminNode } from '../driver.ts';
import type { Session } from '../session.ts';
import { decodeToken } from './answers.ts';
import { toRequest, type Call } from './call.ts';
import { reasonOf } from './refusal.ts';
import { Refused } from '../refused.ts';

/** The body of the answer to `call`. Throws `Refused`, or `HttpError` where none came. */
export async function ask(node: AdminNode, call: Call): Promise<Uint8Array> {
  const answer = await askAsUser(node, call);
  if (answer.status !== 200) throw new Refused(answer);
  return answer.body;
}

/** A token ends without use, with a restart of the member and with any change of the user: then another one is asked for. */
async function askAsUser(node: AdminNode, call: Call): Promise<HttpAnswer> {
  const { http, session, token } = node;
  if (session === undefined) return http.send(toRequest(node, call, token));
  if (session.isDue) await signIn(node, session);
  const answer = await http.send(toRequest(node, call, session.token));
  if (answer.status === 200 || !endedTokens.has(reasonOf(answer))) return answer;
  session.keep(undefined);
  await signIn(node, session);
  return http.send(toRequest(node, call, session.token));
}

const endedTokens: ReadonlySet<string> = new Set([
  'etcdserver: invalid auth token',
  // There was none, since etcd had no users when it was asked for one.
  'etcdserver: user name is empty',
]);

/**
 * Gets a token from this member. That takes a quorum: without one the old token, which lasts while it is used, has to do.
 * Throws `Refused` or `HttpError` where there is none, or the password is wrong.
 */
async function signIn(node: AdminNode, session: Session): Promise<void> {
  const { http, timeout } = node;
  const body = { name: session.username, password: session.password };
  const call = { path: '/v3/auth/authenticate', body, deadline: timeout / 2, wantsLeader: true };
  try {
    const answer = await http.send(toRequest(node, call, undefined));
    if (answer.status === 200) session.keep(decodeToken(answer.body));
    else if (reasonOf(answer) === 'etcdserver: authentication is not enabled') session.keep(undefined);
    else if (reasonOf(answer) === 'etcdserver: rpc not supported for learner') session.borrow();
    else throw new Refused(answer);
  } catch (error) {
    const isWrong = error instanceof Refused && error.answer.status === 400;
    if (isWrong || session.token === undefined) throw error;
    session.postpone();
  }
}
