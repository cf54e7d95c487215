import type { HttpAnswer } from '../../ports/http.ts';
import { describeRefusal } from '../describe-failure.ts';
import type { AdminNode } from '../driver.ts';
import { decodeRefusal } from './answers.ts';

/** What a refusal means, whatever was asked for. */
export type Refusal =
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
export function reasonOf({ body }: HttpAnswer): string {
  return decodeRefusal(body)?.message ?? new TextDecoder().decode(body);
}

export function meaningOf(answer: HttpAnswer): Refusal {
  const refusal = decodeRefusal(answer.body);
  if (refusal === undefined) return foreignMeaning(answer);
  const known = meanings[refusal.message];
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

const meanings: Readonly<Record<string, Refusal>> = {
  'etcdserver: user name is empty': 'unauthorized',
  'etcdserver: authentication failed, invalid user ID or password': 'unauthorized',
  'etcdserver: user name not found': 'unauthorized',
  // With 3.5 some have no code of their own.
  'etcdserver: invalid auth token': 'unauthorized',
  'etcdserver: permission denied': 'forbidden',
};

/** Not by etcd's API: by the HTTP server before it, by another program, or by a proxy. */
function foreignMeaning(answer: HttpAnswer): Refusal {
  const reason = reasonOf(answer);
  if (answer.status === 400 && reason.startsWith('CommonName of client')) return 'unauthorized';
  if (answer.status === 404 && reason.trim() === '404 page not found') return 'noGateway';
  if (answer.status === 502 || answer.status === 503) return 'unavailable';
  return answer.status === 504 ? 'timeout' : 'other';
}

/** A refusal in words, with its cure where one is known, and without anything that a Secret holds. */
export function describe(answer: HttpAnswer, { token, session }: AdminNode): string {
  const secrets = [token, session?.username, session?.password, session?.token];
  const refusal = describeRefusal(answer.status, reasonOf(answer), ...secrets);
  const cure = cureOf(answer);
  return cure === undefined ? refusal : `${refusal}. ${cure}`;
}

function cureOf(answer: HttpAnswer): string | undefined {
  const reason = reasonOf(answer);
  const known = cures.find(([beginning]) => reason.startsWith(beginning))?.[1];
  return known ?? (meaningOf(answer) === 'brokenGateway' ? brokenGateway : undefined);
}

const brokenGateway =
  'The JSON gateway of etcd cannot connect to etcd. Add the clientAuth usage to the server certificate, which the ' +
  'gateway uses as its client certificate';

/** What a person can do about it, by how the reason begins. */
const cures: readonly (readonly [string, string])[] = [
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
