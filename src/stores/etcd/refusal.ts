import type { HttpResponse } from '../../ports/http.ts';
import { describeStatus } from '../describe-failure.ts';
import type { AdminNode } from '../driver.ts';
import { decodeError } from './answers.ts';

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
