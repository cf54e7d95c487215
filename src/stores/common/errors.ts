import type { DriverFact } from '../../membership/model/driver-fact.ts';
import type { ReadFailure, ReadResult } from '../../membership/model/evidence.ts';
import { HttpError } from '../../ports/http.ts';
import type { HttpErrorCode, HttpResponse, TlsProblem } from '../../ports/http.ts';

/**
 * A response that the store would not write. The message names the field and the problem, but never the value, which is
 * untrusted. Drivers catch it.
 */
export class InvalidResponse extends Error {
  override readonly name = 'InvalidResponse';
  readonly fact: DriverFact | undefined;

  constructor(message: string, fact?: DriverFact) {
    super(message);
    this.fact = fact;
  }
}

/** A response that may be genuine, but is too complex to decode. */
export class OverLimit extends InvalidResponse {}

export function isOverLimit(error: unknown): boolean {
  return error instanceof OverLimit || (error instanceof HttpError && ['tooLarge', 'overBudget'].includes(error.code));
}

const maxReasonLength = 65_536;

/** A response with an unexpected HTTP status. Drivers catch it. */
export class StatusError extends Error {
  override readonly name = 'StatusError';
  readonly response: HttpResponse;

  constructor(response: HttpResponse) {
    super(`HTTP ${response.status}`);
    // The error may be kept while other pods are queried, and no store explains a failure at such length.
    this.response = response.body.length > maxReasonLength ? { ...response, body: new Uint8Array() } : response;
  }
}

/**
 * Describes a failed request. Only errors that never contain untrusted text show their message. Others show their
 * class, because their message may contain a header.
 */
export function describeError(error: unknown): string {
  if (error instanceof HttpError || error instanceof InvalidResponse) return error.message;
  return `request failed: ${error instanceof Error ? error.name : typeof error}`;
}

/** Describes an error response by its status and the server's `reason`, with `secrets` redacted. */
export function describeStatus(status: number, reason: string, ...secrets: readonly (string | undefined)[]): string {
  // Drop the final full stop, because a sentence may follow.
  const text = excerpt(reason, ...secrets).replace(/(?<!\.)\.$/, '');
  return text === '' ? `HTTP ${status}` : `HTTP ${status}: ${text}`;
}

export function failed(
  failure: ReadFailure,
  message: string,
  fact?: DriverFact,
): ReadResult & { readonly kind: 'failed' } {
  return { kind: 'failed', failure, message, ...(fact && { fact }) };
}

/** Classifies a read that got no response, or an unreadable one. */
export function classifyReadError(error: unknown): ReadResult & { readonly kind: 'failed' } {
  if (error instanceof InvalidResponse) return failed('invalid', error.message, error.fact);
  if (!(error instanceof HttpError)) return failed('unreachable', describeError(error));
  const fact = error.tlsProblem ? tlsFacts[error.tlsProblem] : factByCode[error.code];
  return { ...failed(failureByCode[error.code], error.message, fact), isOwnMessage: true };
}

export const tlsFacts: Readonly<Record<TlsProblem, DriverFact>> = {
  mayRequireTls: { kind: 'PlainConnectionClosed' },
  notTls: { kind: 'ServerLacksTls' },
  unknownCa: { kind: 'CaUnknown' },
  wrongServerName: { kind: 'ServerNameDiffers' },
  serverCertificateExpired: { kind: 'ServerCertificateExpired' },
  clientCertificateMissing: { kind: 'ClientCertificateMissing' },
  clientCertificateRejected: { kind: 'ClientCertificateRejected' },
  clientCertificateUnreadable: { kind: 'ClientCertificateUnreadable' },
};

const factByCode: Readonly<Partial<Record<HttpErrorCode, DriverFact>>> = {
  reset: { kind: 'ConnectionClosed' },
  protocol: { kind: 'NotHttp' },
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
  overBudget: 'invalid',
  protocol: 'invalid',
};

const maxExcerptLength = 100;
/** HTML within JSON, or JSON within JSON. */
const maxEscapeDepth = 2;

/**
 * Shortens a store's text for a message, to one line of at most 100 printable ASCII characters. Redacts `secrets`,
 * whether they are literal, in Base64, or escaped for JSON, HTML or a URL.
 */
export function excerpt(text: string, ...secrets: readonly (string | undefined)[]): string {
  // Masking takes many passes, and cutting the text first could leave half a secret.
  if (text.length > maxReasonLength) return `(${text.length} characters)`;
  const redacted = withoutSecrets(text, ...secrets);
  return redacted.length <= maxExcerptLength ? redacted : `${redacted.slice(0, maxExcerptLength - 3)}...`;
}

/** As `excerpt`, but of any length. */
export function withoutSecrets(text: string, ...secrets: readonly (string | undefined)[]): string {
  // Mask the longest first, because one may contain another.
  const forms = secrets.flatMap((secret = '') => formsOf(secret)).toSorted((a, b) => b.length - a.length);
  return mask(printable(maskEscaped(text, forms, maxEscapeDepth)), forms);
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
