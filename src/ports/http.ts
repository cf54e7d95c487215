import type { Certificate } from './certificates.ts';

/**
 * An HTTP/1.1 client for one TLS configuration. It opens at most `connections` connections per origin (1 for admin
 * APIs), follows no redirects, and retries only polls.
 */
export interface HttpClient {
  /** Sends a request and reads the whole body. Throws `HttpError`, but never because of the HTTP status. */
  send(request: HttpRequest): Promise<HttpResponse>;
  /**
   * Sends only over an open, idle connection, and only if `mayStillSend` returns true. Both are checked in the turn of
   * the event loop that writes the request. Otherwise it sends nothing and returns `notSent`.
   */
  sendNow(request: HttpRequest, mayStillSend: () => boolean): Promise<HttpResponse | NotSent>;
  /** Sends a request and streams the body. The timeout applies only until the headers arrive. */
  stream(request: HttpRequest): Promise<HttpStream>;
  /** Closes all connections. Requests in flight fail with code `closed`. */
  close(): Promise<void>;
}

export interface HttpRequest {
  readonly method: 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE';
  /** `http://10.0.0.7:8000` */
  readonly origin: string;
  /** The UID of the pod at `origin`. A connection or TLS session is reused only for the same peer and `host` header. */
  readonly peer?: string;
  /** It goes through a tunnel, so an error does not name `origin`, which it never reached. */
  readonly isTunnelled?: true;
  /** Path and query, already encoded. */
  readonly path: string;
  /** A `host` header also overrides the client's `serverName` for verifying the server's certificate. */
  readonly headers?: Readonly<Record<string, string>>;
  /** Headers that are sent once for each value. */
  readonly repeatedHeaders?: Readonly<Record<string, readonly string[]>>;
  readonly body?: string;
  /**
   * Milliseconds until the last byte of the response, connecting included. A large response may then wait for its turn
   * to be decoded, which only `signal` cuts short.
   */
  readonly timeout: number;
  /** A larger body fails with code `tooLarge`. */
  readonly maxBytes: number;
  readonly signal?: AbortSignal;
  /** Drops the open connection and the TLS session first, so that the server's current certificate is verified. */
  readonly needsHandshake?: boolean;
  /**
   * Called when the request ends, with the full handshake that its connection rests on. That is the same object until
   * there is another. Only for `send`, on a client with one direct connection per origin.
   */
  readonly onHandshake?: (handshake: Handshake) => void;
}

/** What a server presented in a full TLS handshake. */
export interface Handshake {
  /** Its own certificate, then each issuer. */
  readonly chain: readonly Certificate[];
  /** Why it was not accepted. */
  readonly rejection?: TlsProblem | 'other';
}

export interface HttpResponse {
  readonly status: number;
  /** Names are in lower case. A repeated header has its first value. */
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
  /** PEM. Every certificate in it is trusted, including intermediates. Defaults to the public roots. */
  readonly ca?: string;
  readonly serverName?: string;
  readonly cert?: string;
  readonly key?: string;
  readonly insecureSkipVerify?: boolean;
}

export interface HttpClientOptions {
  readonly tls?: TlsOptions;
  /** The proxy for all requests, such as `http://user:password@proxy:3128` (also `https` and `socks5`). */
  readonly proxy?: string;
  /** The maximum number of connections per origin. */
  readonly connections: number;
  /**
   * Declares that every GET and POST is a read. Connections are kept between polls, and a read is retried once if the
   * server had closed the kept connection.
   */
  readonly forPolls?: boolean;
  /** Milliseconds for a TCP and TLS handshake. */
  readonly connectTimeout: number;
}

export type CreateHttpClient = (options: HttpClientOptions) => HttpClient;

/** Why no response arrived. The request may have had an effect, except after `unresolved`, `refused` and `tls`. */
export type HttpErrorCode =
  | 'unresolved'
  | 'refused'
  | 'tls'
  | 'timeout'
  | 'reset'
  | 'tooLarge'
  /** Dropped to make room for other responses. It may be of any size. */
  | 'overBudget'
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

/**
 * The only error that an `HttpClient` throws. Its message names the origin and what happened, never a header or body.
 */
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

/** A timeout during which this process was short of CPU. Its message has the remedy, so no other advice should follow. */
export class ShortOfCpu extends HttpError {
  constructor(message: string, cause: HttpError) {
    super('timeout', message, cause);
  }
}
