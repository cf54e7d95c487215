import { z } from 'zod';
import type { HttpAnswer } from '../../ports/http.ts';
import { describeRefusal } from '../describe-failure.ts';
import type { AdminNode, Failure, LoginApi, LoginRequest, LoginResult } from '../driver.ts';
import { classifyReadError, failed } from '../read-failure.ts';
import { Refused } from '../refused.ts';
import { health, lease } from './answers.ts';
import { ask, toRequest } from './ask.ts';
import { ownReasonOf } from './refusal.ts';

/** `POST /v1/auth/<mount>/login`, which is the same for the Kubernetes and the JWT auth method. */
export const login: LoginApi = { isActive, logIn, revoke };

const activeHealth = health.extend({ standby: z.literal(false) });
/** The token becomes an HTTP header. */
const issued = z.object({ auth: lease.extend({ client_token: z.string().regex(/^[!-~]+$/), renewable: z.boolean() }) });

async function isActive(node: AdminNode): Promise<boolean> {
  return ask(node, { path: 'sys/health', isPublic: true }, activeHealth).then(
    () => true,
    () => false,
  );
}

async function logIn(node: AdminNode, request: LoginRequest): Promise<LoginResult> {
  const { mountPath, role, jwt } = request;
  try {
    const question = { method: 'POST', path: `auth/${mountPath}/login`, body: { role, jwt }, isPublic: true } as const;
    const { auth } = (await ask(node, question, issued)).answer;
    return auth.renewable
      ? { kind: 'loggedIn', token: auth.client_token, ttl: auth.lease_duration }
      : failed('forbidden', `Role ${role} issues tokens that cannot be renewed. Set its token_type to service`);
  } catch (error) {
    if (error instanceof Refused) return classify(error.answer, request);
    const { failure, message } = classifyReadError(error);
    return failed(failure, `Login failed: ${message}`);
  }
}

/** A login is a write, so a 307 or a 5xx means that the node has no quorum, and says nothing about the role. */
function classify(answer: HttpAnswer, { mountPath, role, jwt, identity }: LoginRequest): Failure {
  const reason = ownReasonOf(answer);
  const refusal = `Login at auth/${mountPath} failed with ${describeRefusal(answer.status, reason ?? '', jwt)}`;
  if (![400, 403, 404].includes(answer.status)) return failed('unreachable', refusal);
  // All that the server says of a missing mount, and of a TokenReview that failed.
  const advice =
    reason === 'permission denied' || answer.status === 404
      ? 'Check that the auth method is enabled at that path, and that it can review tokens with the API server'
      : `Check that role ${role} exists and is bound to ${identity}`;
  return failed('unauthorized', `${refusal}. ${advice}`);
}

async function revoke(node: AdminNode): Promise<void> {
  await node.http.send(toRequest(node, { method: 'POST', path: 'auth/token/revoke-self', body: {} })).catch(() => {});
}
