import type { ReadFailure, ReadResult } from '../../membership/model/evidence.ts';
import { HttpError } from '../../ports/http.ts';
import type { HttpErrorCode, HttpResponse, TlsProblem } from '../../ports/http.ts';

/**
 * An answer that is not what Arc writes. Its message names the field and what is wrong with it, never what the field
 * held: an answer is foreign text. It does not leave this folder.
 */
export class InvalidResponse extends Error {
  override readonly name = 'InvalidResponse';
}

/** Thrown within a driver for any answer but a success. */
export class StatusError extends Error {
  override readonly name = 'StatusError';
  readonly response: HttpResponse;

  constructor(response: HttpResponse) {
    super(`HTTP ${response.status}`);
    this.response = response;
  }
}

/**
 * Why there is no answer to go by, for a message. Only errors whose text is known to hold nothing foreign show it; others
 * are named by their class, as their text may hold a header.
 */
export function describeError(error: unknown): string {
  if (error instanceof HttpError || error instanceof InvalidResponse) return error.message;
  return `request failed: ${error instanceof Error ? error.name : typeof error}`;
}

/** An answer in words for a message: its status and what the server gave as its `reason`, without `secrets`. */
export function describeStatus(status: number, reason: string, ...secrets: readonly (string | undefined)[]): string {
  // Without its full stop, since a sentence may follow.
  const text = excerpt(reason, ...secrets).replace(/(?<!\.)\.$/, '');
  return text === '' ? `HTTP ${status}` : `HTTP ${status}: ${text}`;
}

export function failed(failure: ReadFailure, message: string): ReadResult & { readonly kind: 'failed' } {
  return { kind: 'failed', failure, message };
}

/** Why no answer came, or none that can be read. */
export function classifyReadError(error: unknown): ReadResult & { readonly kind: 'failed' } {
  if (error instanceof InvalidResponse) return failed('invalid', error.message);
  if (!(error instanceof HttpError)) return failed('unreachable', describeError(error));
  const advice = error.tlsProblem ? tlsAdvice[error.tlsProblem] : error.code === 'reset' ? resetCauses : undefined;
  return failed(failureByCode[error.code], advice === undefined ? error.message : `${error.message}. ${advice}`);
}

/** A sidecar with strict mTLS closes connections from outside its mesh without a response. */
const resetCauses = 'The process may have restarted, or a service mesh may require its own mTLS';

const tlsAdvice: Readonly<Record<TlsProblem, string>> = {
  mayRequireTls: `If the store uses TLS, set spec.admin.scheme to HTTPS. ${resetCauses}`,
  notTls: 'Set spec.admin.scheme to HTTP',
  unknownCa: "Set spec.admin.caSecretRef to the CA that signed the store's certificate",
  wrongServerName: "Set spec.admin.serverName to a name in the store's certificate ({pod} stands for the pod name)",
  serverCertificateExpired: "Renew the store's certificate",
  clientCertificateMissing: 'Set spec.admin.clientCertificateSecretRef',
  clientCertificateRejected:
    'Set spec.admin.clientCertificateSecretRef to a valid certificate from a CA the store trusts',
  clientCertificateUnreadable:
    'Check the certificate and private key in the Secret of spec.admin.clientCertificateSecretRef',
};

const failureByCode: Readonly<Record<HttpErrorCode, ReadFailure>> = {
  unresolved: 'unreachable',
  refused: 'unreachable',
  reset: 'unreachable',
  aborted: 'unreachable',
  closed: 'unreachable',
  timeout: 'timeout',
  tls: 'tls',
  tooLarge: 'invalid',
  protocol: 'invalid',
};

const maxExcerptLength = 100;
/** HTML within JSON, or JSON within JSON. */
const maxEscapeDepth = 2;

/**
 * The beginning of a store's text, fit for a message: one line of at most 100 printable ASCII characters, without `secrets`
 * as they are, in Base64, or escaped for JSON, HTML or a URL.
 */
export function excerpt(text: string, ...secrets: readonly (string | undefined)[]): string {
  // The longest first: one may be a part of another. Before the cut: half of a token would not be found any more.
  const forms = secrets.flatMap((secret = '') => formsOf(secret)).toSorted((a, b) => b.length - a.length);
  const redacted = mask(printable(maskEscaped(text, forms, maxEscapeDepth)), forms);
  return redacted.length <= maxExcerptLength ? redacted : `${redacted.slice(0, maxExcerptLength - 3)}...`;
}

/** Encoders differ in what they escape, so the text is decoded instead. It stays decoded only if that revealed a secret. */
function maskEscaped(text: string, forms: readonly string[], depth: number): string {
  return (depth === 0 ? [] : decoders).reduce(
    (rest, decode) => {
      const decoded = decode(rest);
      const masked = decoded === rest ? rest : maskEscaped(decoded, forms, depth - 1);
      return masked === decoded ? rest : masked;
    },
    mask(text, forms),
  );
}

const entities: Readonly<Record<string, string>> = { amp: '&', lt: '<', gt: '>', quot: '"', apos: "'" };

const decoders: readonly ((text: string) => string)[] = [
  (text) => text.replaceAll(/\\(?:u[\da-fA-F]{4}|["\\/bfnrt])/g, (escape) => String(JSON.parse(`"${escape}"`))),
  (text) => text.replaceAll(/(?:%[\da-f]{2})+/gi, (run) => Buffer.from(run.replaceAll('%', ''), 'hex').toString()),
  (text) =>
    text.replaceAll(
      /&(?:#(\d{1,6}|x[\da-f]{1,5})|(amp|lt|gt|quot|apos));/gi,
      (_, code: string = '', name: string = '') =>
        entities[name.toLowerCase()] ?? String.fromCodePoint(Number(`0${code}`)),
    ),
];

function mask(text: string, forms: readonly string[]): string {
  return forms.reduce((rest, form) => rest.replaceAll(form, '***'), text);
}

function printable(text: string): string {
  return text.replace(/[^\x21-\x7e]+/g, ' ').trim();
}

function formsOf(secret: string): readonly string[] {
  const bytes = Buffer.from(secret);
  const base64 = bytes.toString('base64');
  const inQuery = new URLSearchParams([[secret, '']]).toString().slice(0, -1);
  const forms = [secret, printable(secret), base64, base64.replace(/=+$/, ''), bytes.toString('base64url'), inQuery];
  return [...new Set(forms)].filter((form) => form !== '');
}
