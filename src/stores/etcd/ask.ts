import type { HttpResponse } from '../../ports/http.ts';
import type { AdminNode } from '../driver.ts';
import type { Session } from '../session.ts';
import { decodeToken } from './answers.ts';
import { toRequest, type Call } from './call.ts';
import { reasonOf } from './refusal.ts';
import { StatusError } from '../refused.ts';

/** The body of the answer to `call`. Throws `StatusError`, or `HttpError` where none came. */
export async function query(node: AdminNode, call: Call): Promise<Uint8Array> {
  const response = await sendAuthenticated(node, call);
  if (response.status !== 200) throw new StatusError(response);
  return response.body;
}

/** A token ends without use, with a restart of the member and with any change of the user: then another one is asked for. */
async function sendAuthenticated(node: AdminNode, call: Call): Promise<HttpResponse> {
  const { http, session, token } = node;
  if (session === undefined) return http.send(toRequest(node, call, token));
  if (session.needsRefresh) await authenticate(node, session);
  const response = await http.send(toRequest(node, call, session.token));
  if (response.status === 200 || !expiredTokenErrors.has(reasonOf(response))) return response;
  session.setToken(undefined);
  await authenticate(node, session);
  return http.send(toRequest(node, call, session.token));
}

const expiredTokenErrors: ReadonlySet<string> = new Set([
  'etcdserver: invalid auth token',
  // There was none, since etcd had no users when it was asked for one.
  'etcdserver: user name is empty',
]);

/**
 * Gets a token from this member. That takes a quorum: without one the old token, which lasts while it is used, has to do.
 * Throws `StatusError` or `HttpError` where there is none, or the password is wrong.
 */
async function authenticate(node: AdminNode, session: Session): Promise<void> {
  const { http, timeout } = node;
  const body = { name: session.username, password: session.password };
  const call = { path: '/v3/auth/authenticate', body, deadline: timeout / 2, requireLeader: true };
  try {
    const response = await http.send(toRequest(node, call, undefined));
    if (response.status === 200) session.setToken(decodeToken(response.body));
    else if (reasonOf(response) === 'etcdserver: authentication is not enabled') session.setToken(undefined);
    else if (reasonOf(response) === 'etcdserver: rpc not supported for learner') session.borrowToken();
    else throw new StatusError(response);
  } catch (error) {
    const isBadPassword = error instanceof StatusError && error.response.status === 400;
    if (isBadPassword || session.token === undefined) throw error;
    session.postponeRefresh();
  }
}
