/**
 * HTTP as the code may know it. One client belongs to one TLS configuration; it opens at most
 * `connections` connections an origin (admin APIs: 1), speaks HTTP/1.1 only, follows no redirect and, except for
 * polls, retries nothing.
 */
export interface HttpClient {
  /** Sends and reads the whole body. Errors: `HttpError`. Any status is an answer, not an error. */
  send(request: HttpRequest): Promise<HttpResponse>;
  /**
   * Sends only over an idle connection that is already open, and only if `mayStillSend` says so; both are checked in
   * the same turn of the event loop that hands the request to the connection. Otherwise nothing is sent: `notSent`.
   */
  sendNow(request: HttpRequest, mayStillSend: () => boolean): Promise<HttpResponse | NotSent>;
  /** Sends and hands over the body piece by piece. The request's deadline ends when the headers are there. */
  stream(request: HttpRequest): Promise<HttpStream>;
  /** Ends all connections; requests under way fail with code `closed`. */
  close(): Promise<void>;
}

export interface HttpRequest {
  readonly method: 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE';
  /** `http://10.0.0.7:8000` */
  readonly origin: string;
  /** The UID of the pod at `origin`. A connection or TLS session is reused only for the same peer and `host` header. */
  readonly peer?: string;
  /** Path and query, already encoded. */
  readonly path: string;
  /** A `host` is also the name that the server's certificate must be for, in place of the client's `serverName`. */
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string;
  /** Milliseconds for the whole exchange, connecting included. */
  readonly timeout: number;
  /** A larger body fails with code `tooLarge`. */
  readonly maxBytes: number;
  readonly signal?: AbortSignal;
}

export interface HttpResponse {
  readonly status: number;
  /** Names in lower case; of a repeated header the first. */
  readonly headers: Readonly<Record<string, string>>;
  readonly body: Uint8Array;
}

export interface NotSent {
  readonly notSent: 'noOpenConnection' | 'tooLate';
}

export interface HttpStream {
  readonly status: number;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: AsyncIterable<Uint8Array>;
}

export interface TlsOptions {
  /** PEM: each certificate in it is trusted, an intermediate one, too; without it the public roots count. */
  readonly ca?: string;
  readonly serverName?: string;
  readonly cert?: string;
  readonly key?: string;
  readonly insecureSkipVerify?: boolean;
}

export interface HttpClientOptions {
  readonly tls?: TlsOptions;
  /** `http://user:password@proxy:3128`, also `https` and `socks5`: all requests go through it. Without it, none does. */
  readonly proxy?: string;
  /** How many connections an origin may have. */
  readonly connections: number;
  /**
   * Every GET and POST of this client is a read. Its connections are kept from one poll to the next, and a read is sent
   * again, once, if the server had closed the kept connection.
   */
  readonly forPolls?: boolean;
  /** Milliseconds for a TCP and TLS handshake. */
  readonly connectTimeout: number;
}

export type CreateHttpClient = (options: HttpClientOptions) => HttpClient;

/** Why no answer arrived. Whether the request had an effect is unknown for every code but `unresolved`, `refused` and `tls`. */
export type HttpErrorCode =
  | 'unresolved'
  | 'refused'
  | 'tls'
  | 'timeout'
  | 'reset'
  | 'tooLarge'
  | 'protocol'
  | 'aborted'
  | 'closed';

/** What is wrong with the TLS settings. `mayRequireTls`: a plain connection was closed, as a TLS server would close it. */
export type TlsProblem =
  | 'mayRequireTls'
  | 'notTls'
  | 'unknownCa'
  | 'wrongServerName'
  | 'serverCertificateExpired'
  | 'clientCertificateMissing'
  | 'clientCertificateRejected'
  | 'clientCertificateUnreadable';

/** The only error that an `HttpClient` throws. Its message names the origin and what to look at, never a header or a body. */
export class HttpError extends Error {
  override readonly name = 'HttpError';
  readonly code: HttpErrorCode;
  readonly tlsProblem: TlsProblem | undefined;

  constructor(code: HttpErrorCode, message: string, cause?: unknown, tlsProblem?: TlsProblem) {
    super(message, { cause });
    this.code = code;
    this.tlsProblem = tlsProblem;
  }
}
