import type { Handshake, TlsOptions, TlsProblem } from './http.ts';

/**
 * Connects to one server, logs in, subscribes to responses and waits until the server has processed all of that. It never
 * reconnects and never tries another server. Rejects with `MessagingError`.
 */
export type ConnectMessaging = (target: MessagingTarget) => Promise<MessagingConnection>;

export interface MessagingTarget {
  /** An IP address. */
  readonly host: string;
  readonly port: number;
  /** The UID of the pod at that address. */
  readonly peer: string;
  /** If set, nothing is sent without TLS. With `isFirst`, the handshake precedes the server's greeting. */
  readonly tls?: TlsOptions & { readonly isFirst: boolean };
  /** Makes the connection end after its TLS handshake, without a login. It gets what the server presented, if anything. */
  readonly onlyHandshake?: (handshake: Handshake) => void;
  /** Undefined for an anonymous connection. */
  readonly user: MessagingUser | undefined;
  /** Milliseconds for connecting, and for each request. */
  readonly timeout: number;
  /** Closes the connection, which leaves the outcome of an open request unknown. */
  readonly signal: AbortSignal;
}

export interface MessagingUser {
  readonly username: string;
  readonly password: string;
}

export interface MessagingConnection {
  /**
   * Publishes once, in the turn of the event loop in which it is called, and returns the first response. Rejects with
   * `MessagingError`.
   */
  request(subject: string, body: string): Promise<Uint8Array>;
  /** Never throws. */
  close(): void;
}

/**
 * `unauthorized`: the server rejected the login. `forbidden`: it refused to publish or subscribe. `noResponders`: nothing
 * listens on the subject. After `timeout` and `closed`, a request may have had an effect.
 */
export type MessagingErrorCode =
  | 'unreachable'
  | 'tls'
  | 'unauthorized'
  | 'forbidden'
  | 'noResponders'
  | 'timeout'
  | 'closed';

/** The only error of this port. Its message never contains credentials or a message body. */
export class MessagingError extends Error {
  override readonly name = 'MessagingError';
  readonly code: MessagingErrorCode;
  readonly tlsProblem: TlsProblem | undefined;

  constructor(code: MessagingErrorCode, message: string, tlsProblem?: TlsProblem) {
    super(message);
    this.code = code;
    this.tlsProblem = tlsProblem;
  }
}
