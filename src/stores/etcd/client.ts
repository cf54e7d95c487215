import { z } from 'zod';

import type { DriverFact } from '../../membership/model/driver-fact.ts';
import type { HttpRequest, HttpResponse } from '../../ports/http.ts';
import { atMost, decodeResponse, printableText, uint64 } from '../common/decode.ts';
import type { AdminNode, LoginSession } from '../common/driver.ts';
import { describeStatus, StatusError } from '../common/errors.ts';
import { requestTo } from '../common/request.ts';

/** Sends `call` and returns the response body. Throws `StatusError`, or `HttpError` if there is no response. */
export async function query(node: AdminNode, call: Call): Promise<Uint8Array> {
  const response = await sendAuthenticated(node, call);
  if (response.status !== 200) throw new StatusError(response);
  return response.body;
}

/** Authenticates again if the token is invalid. It expires when idle, on a restart, and when the user is changed. */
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
  // No token was sent, because authentication was disabled at the last attempt to get one.
  'etcdserver: user name is empty',
]);

/**
 * Gets a token from this member, which needs a quorum. Without one it keeps the old token, which stays valid while in
 * use. Throws `StatusError` or `HttpError` if there is no old token or the password is wrong.
 */
async function authenticate(node: AdminNode, session: LoginSession): Promise<void> {
  const { http, timeout } = node;
  const body = { name: session.username, password: session.password };
  // Hashing the password can take seconds. With an old token to fall back on, a shorter wait keeps the poll fast.
  const deadline = session.token === undefined ? timeout : timeout / 2;
  const call = { path: '/v3/auth/authenticate', body, deadline, requireLeader: true };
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

/** A call to etcd's gRPC API through its gateway, as JSON over HTTP on the client port. */
export interface Call {
  readonly path: string;
  readonly body: Readonly<Record<string, unknown>>;
  /** Server-side timeout in milliseconds. Without it, a member that lost quorum blocks for 7 s or indefinitely. */
  readonly deadline?: number;
  /** If true, a member without a leader rejects the call immediately. */
  readonly requireLeader?: boolean;
}

export function toRequest(node: AdminNode, call: Call, token: string | undefined): HttpRequest {
  const headers = {
    // Without this header, etcd may use the common name of the gateway's certificate (its own) as the user.
    accept: 'application/json',
    ...(token !== undefined && { authorization: token }),
    ...(call.deadline !== undefined && { 'grpc-timeout': `${Math.ceil(call.deadline)}m` }),
    ...(call.requireLeader === true && { 'grpc-metadata-hasleader': 'true' }),
  };
  return requestTo(node, { method: 'POST', path: call.path, headers, json: call.body });
}

/** The category of an error response, for any call. */
export type ErrorKind =
  | 'unauthorized'
  | 'forbidden'
  /** There is no JSON API at this port. */
  | 'noGateway'
  /** The gateway cannot connect to its own etcd. */
  | 'brokenGateway'
  /** The member has no leader or no quorum, or is shutting down. */
  | 'unavailable'
  | 'timeout'
  | 'invalidArgument'
  | 'other';

/** etcd's error message, or the raw body if it is not an etcd error. */
export function reasonOf({ body }: HttpResponse): string {
  return decodeError(body)?.message ?? new TextDecoder().decode(body);
}

export function errorKindOf(response: HttpResponse): ErrorKind {
  const error = decodeError(response.body);
  if (error === undefined) return nonGrpcKindOf(response);
  const known = kindByMessage.get(error.message);
  if (known !== undefined) return known;
  switch (error.code) {
    case grpc.invalidArgument:
      return 'invalidArgument';
    case grpc.deadlineExceeded:
      return 'timeout';
    case grpc.permissionDenied:
      return 'forbidden';
    case grpc.unavailable:
      return /\btls: |handshake|broken pipe/.test(error.message) ? 'brokenGateway' : 'unavailable';
    case grpc.unauthenticated:
      return 'unauthorized';
    default:
      return 'other';
  }
}

/** https://grpc.io/docs/guides/status-codes/ */
const grpc = { invalidArgument: 3, deadlineExceeded: 4, permissionDenied: 7, unavailable: 14, unauthenticated: 16 };

const kindByMessage: ReadonlyMap<string, ErrorKind> = new Map([
  ['etcdserver: user name is empty', 'unauthorized'],
  ['etcdserver: authentication failed, invalid user ID or password', 'unauthorized'],
  ['etcdserver: user name not found', 'unauthorized'],
  // In 3.5, some of these have no specific gRPC code.
  ['etcdserver: invalid auth token', 'unauthorized'],
  ['etcdserver: permission denied', 'forbidden'],
]);

/** Classifies an error from etcd's HTTP server, a proxy or another program. */
function nonGrpcKindOf(response: HttpResponse): ErrorKind {
  const reason = reasonOf(response);
  if (response.status === 400 && reason.startsWith('CommonName of client')) return 'unauthorized';
  if (response.status === 404 && reason.trim() === '404 page not found') return 'noGateway';
  if (response.status === 502 || response.status === 503) return 'unavailable';
  return response.status === 504 ? 'timeout' : 'other';
}

/** Describes an error response, with credentials redacted. */
export function describeResponse(response: HttpResponse, { token, session }: AdminNode): string {
  const secrets = [token, session?.username, session?.password, session?.token];
  return describeStatus(response.status, reasonOf(response), ...secrets);
}

export function factOf(response: HttpResponse): DriverFact | undefined {
  // The error about the Host header starts with a line break.
  const reason = reasonOf(response).trimStart();
  const known = factByPrefix.find(([prefix]) => reason.startsWith(prefix))?.[1];
  return known ?? (errorKindOf(response) === 'brokenGateway' ? { kind: 'GatewayRefused' } : undefined);
}

const factByPrefix: readonly (readonly [string, DriverFact])[] = [
  ['etcdserver: user name is empty', { kind: 'LoginRequired' }],
  ['etcdserver: authentication failed', { kind: 'PasswordRejected' }],
  ['etcdserver: permission denied', { kind: 'RootRoleMissing' }],
  ['CommonName of client', { kind: 'CommonNameRejected' }],
  ['404 page not found', { kind: 'GatewayOff' }],
  ['etcd received your request, but the Host', { kind: 'HostRefused' }],
];

// The response fields that are used. Protobuf's JSON writes 64-bit numbers as decimal strings, and omits fields that
// are zero, false or empty.

/** A member or cluster ID, converted to hexadecimal as in `etcdctl member list`. */
const idSchema = uint64.refine((value) => value > 0n, 'is zero').transform((value) => value.toString(16));

const headerSchema = z.object({ cluster_id: idSchema, member_id: idSchema, raft_term: uint64.default(0n) });

const urlsSchema = atMost(64, z.array(z.string().max(2048))).default([]);

const memberSchema = z.object({
  ID: idSchema,
  name: printableText.default(''),
  peerURLs: urlsSchema,
  clientURLs: urlsSchema,
  isLearner: z.boolean().default(false),
});
export type EtcdMember = z.output<typeof memberSchema>;

const statusSchema = z.compile(
  z.object({
    header: headerSchema,
    version: printableText,
    /** Absent if the member knows no leader. */
    leader: idSchema.optional(),
    /** The term of the last applied entry. */
    raftTerm: uint64.default(0n),
    /** The index of the last entry that the member knows to be committed. */
    raftIndex: uint64.default(0n),
    isLearner: z.boolean().default(false),
    /** Includes every active alarm, as protobuf's text format: `memberID:7 alarm:NOSPACE`. */
    errors: atMost(256, z.array(z.string())).default([]),
  }),
);
export type StatusResponse = z.output<typeof statusSchema>;

const membersSchema = z.compile(z.object({ header: headerSchema, members: atMost(64, z.array(memberSchema).min(1)) }));
export type MemberListResponse = z.output<typeof membersSchema>;

/** The token is sent verbatim in a header. */
const tokenSchema = z.object({
  token: z
    .string()
    .max(16_384)
    .regex(/^[\x21-\x7e]+$/, 'is not a valid token'),
});

/** 3.5 returns some errors with the prefix of its internal auth package. */
const reasonSchema = z.string().transform((text) => text.replace(/^auth: /, 'etcdserver: '));

const errorSchema = z.object({ code: z.int(), message: reasonSchema });

export function decodeStatus(body: Uint8Array): StatusResponse {
  return decodeResponse(statusSchema, body);
}

/** Decodes the response to a member list or a removal. */
export function decodeMembers(body: Uint8Array): MemberListResponse {
  return decodeResponse(membersSchema, body);
}

function decodeToken(body: Uint8Array): string {
  return decodeResponse(tokenSchema, body).token;
}

/** Decodes a gRPC error. Undefined if the body is not one, so the error did not come from etcd's API. */
export function decodeError(body: Uint8Array): z.output<typeof errorSchema> | undefined {
  try {
    return decodeResponse(errorSchema, body);
  } catch {
    return undefined;
  }
}
