import { errors } from 'undici';
import { AbortWatch } from './abort-watch.ts';
import type { Clock } from './clock.ts';
import { endOfTurn } from './end-of-turn.ts';
import type { HttpAnswer, HttpRequest, NotSent } from './http.ts';
import { TooLarge } from './http-answer-reader.ts';
import { failure, toHttpError } from './http-failure.ts';
import { KeptWires } from './http-kept-wires.ts';
import { Exchange, Line } from './http-line.ts';
import type { Wire } from './http-wire.ts';

export interface PlainHttpOptions {
  /** Milliseconds. */
  readonly connectTimeout: number;
  /** Milliseconds that a connection is kept at least for the next request, and at most twice as long. */
  readonly keep: number;
}

/**
 * Requests over plain HTTP/1.1: what `send` and `sendNow` of an `HttpClient` with one connection an origin promise, at a fifth of
 * what undici takes of the processor. Of thousands of RaftClusters every pod is asked every minute, on a connection of its own.
 */
export class PlainHttp {
  readonly #clock: Clock;
  readonly #connectTimeout: number;
  readonly #kept: KeptWires;
  #lines = new Map<string, Line>();
  #isClosed = false;

  constructor(clock: Clock, { connectTimeout, keep }: PlainHttpOptions) {
    this.#clock = clock;
    this.#kept = new KeptWires(clock, keep);
    this.#connectTimeout = connectTimeout;
  }

  send(request: HttpRequest): Promise<HttpAnswer> {
    return this.#exchange(request, () => this.#lines.get(request.origin) ?? this.#open(request.origin));
  }

  async sendNow(request: HttpRequest, mayStillSend: () => boolean): Promise<HttpAnswer | NotSent> {
    const { origin } = request;
    const wire = this.#kept.get(origin);
    if (!wire) return { notSent: 'noOpenConnection' };
    // The event loop looks at its sockets: this one may have ended without anybody's having seen it yet.
    await new Promise((resolve) => setImmediate(resolve));
    if (this.#kept.get(origin) !== wire) return { notSent: 'noOpenConnection' };
    try {
      if (!mayStillSend()) return { notSent: 'tooLate' };
    } catch {
      return { notSent: 'noOpenConnection' };
    }
    // Nothing comes between the gate's yes and the write.
    return this.#exchange(request, () => this.#open(origin, true));
  }

  close(): void {
    this.#isClosed = true;
    for (const line of this.#lines.values()) line.close(new errors.ClientDestroyedError());
    this.#lines.clear();
    this.#kept.close();
  }

  /** Up to the write, where that need not wait, all happens in the turn of the call. */
  async #exchange(request: HttpRequest, lineFor: () => Line): Promise<HttpAnswer> {
    const { timeout, signal, maxBytes } = request;
    let exchange: Exchange | undefined;
    let line: Line | undefined;
    const deadline = this.#clock.after(timeout, () => {
      exchange?.fail(new DOMException(`Not done within ${timeout} ms`, 'TimeoutError'));
    });
    const watch = new AbortWatch(signal, () => exchange?.fail(signal?.reason));
    try {
      if (this.#isClosed) throw new errors.ClientDestroyedError();
      signal?.throwIfAborted();
      exchange = new Exchange(request);
      line = lineFor();
      line.ask(exchange);
      const answer = await exchange.answer;
      await endOfTurn();
      return answer;
    } catch (error) {
      if (exchange) line?.giveUp(exchange);
      if (error instanceof TooLarge) throw failure('tooLarge', request, undefined, `more than ${maxBytes} bytes`);
      throw toHttpError(error, request, exchange?.isWritten ?? false);
    } finally {
      deadline.cancel();
      watch.end();
    }
  }

  /** `isAlive`: the connection that was kept is known to be. */
  #open(origin: string, isAlive = false): Line {
    const line = new Line(origin, {
      clock: this.#clock,
      connectTimeout: this.#connectTimeout,
      kept: this.#kept.take(origin),
      isAlive,
      onIdle: (wire) => this.#forget(origin, wire),
    });
    this.#lines.set(origin, line);
    return line;
  }

  /** A new `Map` whenever nothing is left: the tables that one had before refer to all that was in them. */
  #forget(origin: string, wire: Wire | undefined): void {
    this.#lines.delete(origin);
    if (this.#lines.size === 0) this.#lines = new Map();
    if (wire) this.#kept.keep(wire);
  }
}
