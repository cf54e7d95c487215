import { HttpError } from '../ports/http.ts';
import type { HttpErrorCode, HttpRequest, TlsProblem } from '../ports/http.ts';
import { proxyRefusal } from './proxy-tunnel.ts';

/**
 * Converts whatever a request threw into an `HttpError`. Only this file knows the codes of Node.js, OpenSSL and undici.
 * `written` says whether the request was handed to a socket.
 */
export function toHttpError(thrown: unknown, request: HttpRequest, written: boolean): HttpError {
  if (thrown instanceof HttpError) return thrown;
  if (request.signal?.aborted === true) return httpError('aborted', request, thrown);
  const codes = codesOf(thrown);
  const known = codes.map((each) => classify(each, written)).find((each) => each !== undefined);
  const code = known ?? (isUnreadableCertificate(thrown) ? 'tls' : written ? 'reset' : 'protocol');
  return httpError(code, request, thrown, codes[0]);
}

function classify(code: string, written: boolean): HttpErrorCode | undefined {
  const known = errorCodes[code] ?? (written ? undefined : codesBeforeWrite[code]);
  if (known !== undefined) return known;
  if (code.startsWith(proxyRefusal)) return 'refused';
  if (/^HPE_|^UND_ERR_(INVALID_ARG|HEADERS_OVERFLOW|RE[QS]_CONTENT_LENGTH)/.test(code)) return 'protocol';
  // A TLS 1.3 server verifies the client certificate after the client has written its request.
  if (tlsProblemOf(code)?.startsWith('clientCertificate') === true) return 'tls';
  if (!written && (tlsProblemOf(code) !== undefined || /^(ERR_TLS|ERR_SSL|ERR_OSSL|CERT_)/.test(code))) return 'tls';
  return undefined;
}

const errorCodes: Readonly<Record<string, HttpErrorCode>> = {
  TimeoutError: 'timeout',
  HTTPParserError: 'protocol',
  UND_ERR_CONNECT_TIMEOUT: 'timeout',
  UND_ERR_HEADERS_TIMEOUT: 'timeout',
  UND_ERR_BODY_TIMEOUT: 'timeout',
  UND_ERR_DESTROYED: 'closed',
  UND_ERR_CLOSED: 'closed',
  UND_ERR_SOCKET: 'reset',
  ECONNRESET: 'reset',
  EPIPE: 'reset',
};

const codesBeforeWrite: Readonly<Record<string, HttpErrorCode>> = {
  ENOTFOUND: 'unresolved',
  EAI_AGAIN: 'unresolved',
  ECONNREFUSED: 'refused',
  EHOSTUNREACH: 'refused',
  ENETUNREACH: 'refused',
  EADDRNOTAVAIL: 'refused',
  ETIMEDOUT: 'timeout',
  EPROTO: 'tls',
};

/**
 * The codes of an error and of the errors that it wraps. A name with several addresses fails as an `AggregateError`.
 */
function codesOf(thrown: unknown): string[] {
  const code = propertyOf(thrown, 'code');
  const own = typeof code === 'string' ? code : propertyOf(thrown, 'name');
  const errors = propertyOf(thrown, 'errors');
  const wrapped = Array.isArray(errors) ? errors.flatMap(codesOf) : [];
  return typeof own === 'string' ? [own, ...wrapped] : wrapped;
}

/** Node.js gives no code to the error for a client certificate or CA that is not PEM. */
function isUnreadableCertificate(thrown: unknown): boolean {
  return String(propertyOf(thrown, 'message')).startsWith('SSL_CTX_');
}

type Diagnosis = Exclude<TlsProblem, 'mayRequireTls'>;

const tlsProblems: readonly (readonly [codes: RegExp, problem: Diagnosis])[] = [
  [/WRONG_VERSION_NUMBER|PACKET_LENGTH_TOO_LONG/, 'notTls'],
  [/^(UNABLE_TO_|DEPTH_ZERO|SELF_SIGNED|CERT_UNTRUSTED|CERT_SIGNATURE_FAILURE)/, 'unknownCa'],
  [/^(ERR_TLS_CERT_ALTNAME_INVALID|HOSTNAME_MISMATCH)/, 'wrongServerName'],
  [/^(CERT_HAS_EXPIRED|CERT_NOT_YET_VALID)/, 'serverCertificateExpired'],
  [/CERTIFICATE_REQUIRED/, 'clientCertificateMissing'],
  // A TLS 1.2 server reports a missing client certificate as a handshake failure.
  [/ALERT_(BAD_CERTIFICATE|CERTIFICATE|UNKNOWN_CA|ACCESS_DENIED|HANDSHAKE_FAILURE)/, 'clientCertificateRejected'],
  [/^ERR_OSSL_(PEM|X509|ASN1|UNSUPPORTED)/, 'clientCertificateUnreadable'],
];

/** What is wrong, if a socket failed because of TLS. */
export function diagnoseTls(thrown: unknown): { problem: Diagnosis | undefined; description: string } | undefined {
  const [code = ''] = codesOf(thrown);
  if (classify(code, false) !== 'tls' && !isUnreadableCertificate(thrown)) return undefined;
  const problem = tlsProblemOf(code);
  return { problem, description: descriptions[problem ?? 'tls'] };
}

function tlsProblemOf(code: string): Diagnosis | undefined {
  return tlsProblems.find(([codes]) => codes.test(code))?.[1];
}

const descriptions: Readonly<Record<HttpErrorCode | Diagnosis, string>> = {
  unresolved: 'host name not found',
  refused: 'cannot connect',
  timeout: 'request timed out',
  reset: 'connection closed before the response was complete',
  tooLarge: 'the response exceeds the size limit',
  overBudget: 'too many large responses are arriving at once for the memory limit',
  protocol: 'not a valid HTTP/1.1 exchange',
  aborted: 'request cancelled',
  closed: 'client shut down',
  tls: 'TLS failed',
  notTls: 'TLS failed: the server does not use TLS on this port',
  unknownCa: 'TLS failed: the server certificate is signed by an unknown CA',
  wrongServerName: 'TLS failed: the server certificate is issued for another name',
  serverCertificateExpired: 'TLS failed: the server certificate or its CA has expired or is not valid yet',
  clientCertificateMissing: 'TLS failed: the server requires a client certificate',
  clientCertificateRejected:
    'TLS failed: the server rejected the handshake, probably because the client certificate is missing or invalid',
  clientCertificateUnreadable: 'TLS failed: the client certificate and key are not a matching PEM pair',
};

/** Creates an error whose message is safe for logs and status: method, origin, description and a bare code. */
export function httpError(code: HttpErrorCode, request: HttpRequest, cause?: unknown, detail = 'Error'): HttpError {
  const problem = code === 'tls' ? tlsProblemOf(detail) : undefined;
  const suffix = detail === 'Error' ? '' : ` (${detail})`;
  const target = request.isTunnelled ? '' : `${request.method} ${request.origin}: `;
  const message = `${target}${descriptions[problem ?? code]}${suffix}`;
  const isPlainReset = code === 'reset' && request.origin.startsWith('http:');
  return new HttpError(code, message, withoutData(cause), isPlainReset ? 'mayRequireTls' : problem);
}

export function tooLarge(request: HttpRequest): HttpError {
  return httpError('tooLarge', request, undefined, formatLimit(request.maxBytes));
}

/** The response was the largest of those that together exceeded `limit` bytes. */
export function overBudget(request: HttpRequest, limit: number): HttpError {
  return httpError('overBudget', request, undefined, formatLimit(limit));
}

function formatLimit(bytes: number): string {
  return bytes < 1_048_576 ? `${bytes} bytes` : `${Math.floor(bytes / 1_048_576)} MiB`;
}

/**
 * undici's parser error carries the unparsed bytes. They come from the server, so they must not be logged as `cause`.
 */
function withoutData(cause: unknown): unknown {
  return propertyOf(cause, 'data') === undefined
    ? cause
    : new Error('The data is withheld', { cause: propertyOf(cause, 'code') });
}

/** Not `instanceof Error`: errors of Node's own modules come from another realm under Jest. */
function propertyOf(thrown: unknown, name: string): unknown {
  return typeof thrown === 'object' && thrown !== null ? Reflect.get(thrown, name) : undefined;
}
