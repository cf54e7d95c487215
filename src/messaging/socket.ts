import { connect, isIP } from 'node:net';
import type { Duplex } from 'node:stream';
import { checkServerIdentity, connect as connectTls } from 'node:tls';

import { diagnoseTls } from '../http/errors.ts';
import { handshakeOf, noteHandshake } from '../http/handshakes.ts';
import { MessagingError } from '../ports/messaging.ts';
import type { MessagingErrorCode, MessagingTarget } from '../ports/messaging.ts';
import type { TlsProblem } from '../ports/http.ts';
import { FrameError, framesOf, maxLineBytes } from './frames.ts';

/** Opens a stream to the target's port, without TLS. */
export type OpenStream = (target: MessagingTarget) => Promise<Duplex>;

export const openTcp: OpenStream = async ({ host, port }) => {
  if (isIP(host) === 0) throw new Error('not an IP address');
  return connect({ host, port, noDelay: true });
};

/**
 * The bytes of one connection: the server's greeting, the TLS handshake before or after it, and everything that follows.
 * The client library's own transport can neither be aborted while it connects nor use a tunnel.
 */
export class MessagingSocket {
  readonly closed: Promise<void>;
  readonly #target: MessagingTarget;
  readonly #failure = Promise.withResolvers<never>();
  /** The plain stream, and then the TLS stream on top of it. */
  readonly #streams: Duplex[] = [];
  #error: MessagingError | undefined;
  #greeting: Uint8Array | undefined;

  constructor(target: MessagingTarget) {
    this.#target = target;
    this.closed = this.#failure.promise.catch(() => {});
  }

  /** Why the socket is closed. Undefined while it is open. */
  get error(): MessagingError | undefined {
    return this.#error;
  }

  /** Whether the server accepted the connection and has sent nothing, as one does that expects TLS first. */
  get awaitsGreeting(): boolean {
    const [stream, secure] = this.#streams;
    return stream !== undefined && !secure && !this.#greeting && Reflect.get(stream, 'connecting') !== true;
  }

  /** Resolves once credentials may be sent. Rejects with `MessagingError`. */
  async open(openStream: OpenStream): Promise<void> {
    const { tls } = this.#target;
    const opening = openStream(this.#target).then(
      (stream) => this.#add(stream),
      (error: unknown) => {
        throw this.#failWith(error);
      },
    );
    const plain = await this.unlessClosed(opening);
    const first = tls?.isFirst === true ? await this.#secure(plain, tls) : plain;
    const { tls_required, tls_available } = await this.#readGreeting(first);
    if (!tls && tls_required === true) throw this.fail('tls', 'the server requires TLS', 'mayRequireTls');
    if (!tls || tls.isFirst) return;
    if (tls_required !== true && tls_available !== true)
      throw this.fail('tls', 'TLS failed: the server does not use TLS on this port', 'notTls');
    await this.#secure(plain, tls);
  }

  /** The greeting, and then each frame that the server sends. Ends when the socket closes. */
  async *received(): AsyncGenerator<Uint8Array> {
    const stream = this.#streams.at(-1);
    if (!stream || !this.#greeting) return;
    yield this.#greeting;
    try {
      yield* framesOf(stream.iterator({ destroyOnReturn: false }));
    } catch (error) {
      // The stream's error listener has recorded any other error.
      if (error instanceof FrameError) this.fail('closed', error.message);
    }
  }

  write(frame: Uint8Array): void {
    if (!this.#error) this.#streams.at(-1)?.write(frame);
  }

  /** Closes the socket in order, so that the server sees its handshake complete and logs no error. */
  async end(): Promise<void> {
    this.#streams.at(-1)?.resume().end();
    await this.closed;
  }

  /** Settles like `promise`, or rejects as soon as the socket closes. */
  unlessClosed<T>(promise: Promise<T>): Promise<T> {
    return Promise.race([promise, this.#failure.promise]);
  }

  /** Closes the socket without flushing it. Returns the first reason for which it was closed. */
  fail(code: MessagingErrorCode, text: string, problem?: TlsProblem): MessagingError {
    this.#error ??= messagingError(this.#target, code, text, problem);
    this.#failure.reject(this.#error);
    for (const stream of this.#streams.toReversed()) stream.destroy();
    return this.#error;
  }

  #add<Stream extends Duplex>(stream: Stream): Stream {
    this.#streams.push(stream);
    stream.on('error', (error) => this.#failWith(error));
    const onEnd = (): void => {
      // A TLS stream reports the end of the stream below it, after its own data or error.
      if (stream !== this.#streams.at(-1)) return;
      this.fail('closed', 'the server closed the connection', this.awaitsGreeting ? 'mayRequireTls' : undefined);
    };
    // A tunnel may stay half open.
    stream.on('end', onEnd).on('close', onEnd);
    if (this.#error) stream.destroy();
    return stream;
  }

  #failWith(thrown: unknown): MessagingError {
    const code: unknown = Reflect.get(Object(thrown), 'code');
    const suffix = typeof code === 'string' && /^\w{1,64}$/.test(code) ? ` (${code})` : '';
    const tls = diagnoseTls(thrown);
    if (tls) return this.fail('tls', `${tls.description}${suffix}`, tls.problem);
    return this.#greeting
      ? this.fail('closed', `the connection was lost${suffix}`)
      : this.fail('unreachable', `cannot connect to the client port${suffix}`);
  }

  async #secure(socket: Duplex, tls: NonNullable<MessagingTarget['tls']>): Promise<Duplex> {
    const { ca, cert, key, serverName = this.#target.host } = tls;
    try {
      const secure = connectTls({
        socket,
        // As in Go, every certificate in `ca` is trusted, including an intermediate without its issuer.
        ...(ca !== undefined && { ca, allowPartialTrustChain: true }),
        cert,
        key,
        // TLS does not allow an IP address as a server name.
        ...(isIP(serverName) === 0 && { servername: serverName }),
        checkServerIdentity: (_, peer) => checkServerIdentity(serverName, peer),
        rejectUnauthorized: tls.insecureSkipVerify !== true,
      });
      noteHandshake(secure);
      secure.once('error', (error) => this.#report(error));
      this.#add(secure);
      await this.unlessClosed(new Promise((resolve) => secure.once('secureConnect', resolve)));
      this.#report(secure);
      return secure;
    } catch (error) {
      throw this.#failWith(error);
    }
  }

  #report(socketOrError: object): void {
    const handshake = handshakeOf(socketOrError);
    if (handshake) this.#target.onlyHandshake?.(handshake);
  }

  /** Drops anything after the first line: before TLS, it could have been injected. */
  async #readGreeting(stream: Duplex): Promise<Readonly<Record<string, unknown>>> {
    const { promise, resolve } = Promise.withResolvers<Buffer>();
    let bytes = Buffer.alloc(0);
    const onData = (chunk: Buffer): void => {
      bytes = Buffer.concat([bytes, chunk]);
      const end = bytes.indexOf('\r\n');
      if (end === -1 && bytes.length <= maxLineBytes) return;
      stream.off('data', onData).pause();
      resolve(bytes.subarray(0, end + 2));
    };
    stream.on('data', onData);
    const line = await this.unlessClosed(promise);
    const info = parseGreeting(line.toString());
    if (!info) throw this.fail('unreachable', 'the port is not the client port of a NATS server');
    this.#greeting = line;
    return info;
  }
}

export function messagingError(
  { host, port }: MessagingTarget,
  code: MessagingErrorCode,
  text: string,
  problem?: TlsProblem,
): MessagingError {
  return new MessagingError(code, `${isIP(host) === 6 ? `[${host}]` : host}:${port}: ${text}`, problem);
}

function parseGreeting(line: string): Readonly<Record<string, unknown>> | undefined {
  try {
    const info: unknown = JSON.parse(/^INFO (\{.*)\r\n$/.exec(line)?.[1] ?? '');
    return Object.fromEntries(Object.entries(Object(info)));
  } catch {
    return undefined;
  }
}
