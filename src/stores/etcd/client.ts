import { z } from 'zod';

import type { HttpRequest, HttpResponse } from '../../ports/http.ts';
import { decodeResponse, printableText, uint64 } from '../common/decode.ts';
import type { AdminNode, Session } from '../common/driver.ts';
import { describeStatus, StatusError } from '../common/errors.ts';
import { requestTo } from '../common/request.ts';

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

/** A method of etcd's gRPC API, as its gateway offers it: JSON over HTTP on the client port. */
export interface Call {
  readonly path: string;
  readonly body: Readonly<Record<string, unknown>>;
  /** Milliseconds after which etcd itself gives up; without it a member that has lost its quorum lets wait for 7 s or ever. */
  readonly deadline?: number;
  /** Refused at once by a member that knows no leader. */
  readonly requireLeader?: boolean;
}

export function toRequest(node: AdminNode, call: Call, token: string | undefined): HttpRequest {
  const headers = {
    // Without it etcd may take the common name in its own certificate, with which the gateway calls it, for the user.
    accept: 'application/json',
    ...(token !== undefined && { authorization: token }),
    ...(call.deadline !== undefined && { 'grpc-timeout': `${Math.ceil(call.deadline)}m` }),
    ...(call.requireLeader === true && { 'grpc-metadata-hasleader': 'true' }),
  };
  return requestTo(node, { method: 'POST', path: call.path, headers, json: call.body });
}

/** What a refusal means, whatever was asked for. */
export type ErrorKind =
  | 'unauthorized'
  | 'forbidden'
  /** There is no JSON API at this port. */
  | 'noGateway'
  /** The gateway cannot speak to the etcd that it belongs to. */
  | 'brokenGateway'
  /** A member without a leader or a quorum, or one that is about to end. */
  | 'unavailable'
  | 'timeout'
  | 'invalidArgument'
  | 'other';

/** The text by which etcd refuses, or what was answered instead. */
export function reasonOf({ body }: HttpResponse): string {
  return decodeError(body)?.message ?? new TextDecoder().decode(body);
}

export function errorKindOf(response: HttpResponse): ErrorKind {
  const refusal = decodeError(response.body);
  if (refusal === undefined) return nonGrpcKindOf(response);
  const known = kindByMessage[refusal.message];
  if (known !== undefined) return known;
  switch (refusal.code) {
    case grpc.invalidArgument:
      return 'invalidArgument';
    case grpc.deadlineExceeded:
      return 'timeout';
    case grpc.permissionDenied:
      return 'forbidden';
    case grpc.unavailable:
      return /\btls: |handshake|broken pipe/.test(refusal.message) ? 'brokenGateway' : 'unavailable';
    case grpc.unauthenticated:
      return 'unauthorized';
    default:
      return 'other';
  }
}

/** https://grpc.io/docs/guides/status-codes/ */
const grpc = { invalidArgument: 3, deadlineExceeded: 4, permissionDenied: 7, unavailable: 14, unauthenticated: 16 };

const kindByMessage: Readonly<Record<string, ErrorKind>> = {
  'etcdserver: user name is empty': 'unauthorized',
  'etcdserver: authentication failed, invalid user ID or password': 'unauthorized',
  'etcdserver: user name not found': 'unauthorized',
  // With 3.5 some have no code of their own.
  'etcdserver: invalid auth token': 'unauthorized',
  'etcdserver: permission denied': 'forbidden',
};

/** Not by etcd's API: by the HTTP server before it, by another program, or by a proxy. */
function nonGrpcKindOf(response: HttpResponse): ErrorKind {
  const reason = reasonOf(response);
  if (response.status === 400 && reason.startsWith('CommonName of client')) return 'unauthorized';
  if (response.status === 404 && reason.trim() === '404 page not found') return 'noGateway';
  if (response.status === 502 || response.status === 503) return 'unavailable';
  return response.status === 504 ? 'timeout' : 'other';
}

/** A refusal in words, with its cure where one is known, and without anything that a Secret holds. */
export function describeResponse(response: HttpResponse, { token, session }: AdminNode): string {
  const secrets = [token, session?.username, session?.password, session?.token];
  const refusal = describeStatus(response.status, reasonOf(response), ...secrets);
  const remedy = remedyFor(response);
  return remedy === undefined ? refusal : `${refusal}. ${remedy}`;
}

function remedyFor(response: HttpResponse): string | undefined {
  const reason = reasonOf(response);
  const known = remedies.find(([prefix]) => reason.startsWith(prefix))?.[1];
  return known ?? (errorKindOf(response) === 'brokenGateway' ? brokenGateway : undefined);
}

const brokenGateway =
  'The JSON gateway of etcd cannot connect to etcd. Add the clientAuth usage to the server certificate, which the ' +
  'gateway uses as its client certificate';

/** What a person can do about it, by how the reason begins. */
const remedies: readonly (readonly [string, string])[] = [
  ['etcdserver: user name is empty', 'Authentication is enabled in etcd: set spec.admin.passwordSecretRef'],
  ['etcdserver: authentication failed', 'Check the password in the Secret, and the username (spec.admin.username)'],
  ['etcdserver: permission denied', 'Grant the user the root role in etcd'],
  [
    'CommonName of client',
    'With authentication enabled, etcd needs a client certificate without a common name (docs/stores/etcd.md)',
  ],
  ['404 page not found', 'Enable the JSON gateway (--enable-grpc-gateway), or set spec.admin.port to its port'],
  ['etcd received your request, but the Host', 'Add the pod addresses to --host-whitelist, or use HTTPS'],
];

// The parts of etcd's answers that are used, as protobuf's JSON has them: 64-bit numbers as decimal text, and no field that
// is zero, false or empty.

/** As `etcdctl member list` shows it. */
const idSchema = uint64.refine((value) => value > 0n, 'is zero').transform((value) => value.toString(16));

const headerSchema = z.object({ cluster_id: idSchema, member_id: idSchema, raft_term: uint64.default(0n) });

const urlsSchema = z.array(z.string().max(2048)).max(64).default([]);

const memberSchema = z.object({
  ID: idSchema,
  name: printableText.default(''),
  peerURLs: urlsSchema,
  clientURLs: urlsSchema,
  isLearner: z.boolean().default(false),
});
export type EtcdMember = z.output<typeof memberSchema>;

const statusSchema = z.object({
  header: headerSchema,
  version: printableText,
  /** Absent: it knows none. */
  leader: idSchema.optional(),
  /** Of the newest entry that it has applied. */
  raftTerm: uint64.default(0n),
  /** Of the newest entry that it knows to be committed. */
  raftIndex: uint64.default(0n),
  isLearner: z.boolean().default(false),
  /** Includes every active alarm, as protobuf's text format: `memberID:7 alarm:NOSPACE`. */
  errors: z.array(z.string()).default([]),
});
export type StatusResponse = z.output<typeof statusSchema>;

const membersSchema = z.object({ header: headerSchema, members: z.array(memberSchema).min(1).max(64) });
export type MemberListResponse = z.output<typeof membersSchema>;

/** A token goes into a header as it is. */
const tokenSchema = z.object({
  token: z
    .string()
    .max(16_384)
    .regex(/^[\x21-\x7e]+$/, 'is not a valid token'),
});

/** 3.5 passes some reasons on as its inner parts word them. */
const reasonSchema = z.string().transform((text) => text.replace(/^auth: /, 'etcdserver: '));

const errorSchema = z.object({ code: z.int(), message: reasonSchema });

export function decodeStatus(body: Uint8Array): StatusResponse {
  return decodeResponse(statusSchema, body);
}

/** What the list of members and a removal answer. */
export function decodeMembers(body: Uint8Array): MemberListResponse {
  return decodeResponse(membersSchema, body);
}

function decodeToken(body: Uint8Array): string {
  return decodeResponse(tokenSchema, body).token;
}

/** gRPC's code and text; `undefined`: the body is nothing of the kind, so it was not etcd's API that refused. */
export function decodeError(body: Uint8Array): z.output<typeof errorSchema> | undefined {
  try {
    return decodeResponse(errorSchema, body);
  } catch {
    return undefined;
  }
}
