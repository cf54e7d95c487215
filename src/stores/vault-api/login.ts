import { z } from 'zod';
import type { HttpResponse } from '../../ports/http.ts';
import { describeStatus } from '../describe-failure.ts';
import type { AdminNode, Failure, LoginApi, LoginRequest, LoginResult } from '../driver.ts';
import { classifyReadError, failed } from '../read-failure.ts';
import { StatusError } from '../refused.ts';
import { healthSchema, leaseSchema } from './answers.ts';
import { query, toRequest } from './ask.ts';
import { apiErrorOf } from './refusal.ts';

/** `POST /v1/auth/<mount>/login`, which is the same for the Kubernetes and the JWT auth method. */
export const login: LoginApi = { isActive, logIn, revoke };

const activeHealthSchema = healthSchema.extend({ standby: z.literal(false) });
/** The token becomes an HTTP header. */
const loginSchema = z.object({
  auth: leaseSchema.extend({ client_token: z.string().regex(/^[!-~]+$/), renewable: z.boolean() }),
});

async function isActive(node: AdminNode): Promise<boolean> {
  return query(node, { path: 'sys/health', isPublic: true }, activeHealthSchema).then(
    () => true,
    () => false,
  );
}

async function logIn(node: AdminNode, request: LoginRequest): Promise<LoginResult> {
  const { mountPath, role, jwt } = request;
  try {
    const call = { method: 'POST', path: `auth/${mountPath}/login`, body: { role, jwt }, isPublic: true } as const;
    const { auth } = (await query(node, call, loginSchema)).parsed;
    return auth.renewable
      ? { kind: 'loggedIn', token: auth.client_token, ttl: auth.lease_duration }
      : failed('forbidden', `Role ${role} issues tokens that cannot be renewed. Set its token_type to service`);
  } catch (error) {
    if (error instanceof StatusError) return classifyLoginFailure(error.response, request);
    const { failure, message } = classifyReadError(error);
    return failed(failure, `Login failed: ${message}`);
  }
}

/** A login is a write, so a 307 or a 5xx means that the node has no quorum, and says nothing about the role. */
function classifyLoginFailure(response: HttpResponse, { mountPath, role, jwt, identity }: LoginRequest): Failure {
  const reason = apiErrorOf(response);
  const message = `Login at auth/${mountPath} failed with ${describeStatus(response.status, reason ?? '', jwt)}`;
  if (![400, 403, 404].includes(response.status)) return failed('unreachable', message);
  // All that the server says of a missing mount, and of a TokenReview that failed.
  const advice =
    reason === 'permission denied' || response.status === 404
      ? 'Check that the auth method is enabled at that path, and that it can review tokens with the API server'
      : `Check that role ${role} exists and is bound to ${identity}`;
  return failed('unauthorized', `${message}. ${advice}`);
}

async function revoke(node: AdminNode): Promise<void> {
  await node.http.send(toRequest(node, { method: 'POST', path: 'auth/token/revoke-self', body: {} })).catch(() => {});
}
