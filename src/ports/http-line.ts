import { errors } from 'undici';
import type { HttpAnswer, HttpRequest } from './http.ts';
import { AnswerReader } from './http-answer-reader.ts';
import type { Clock, Timer } from './clock.ts';
import { Wire } from './http-wire.ts';
import type { WireEnd } from './http-wire.ts';

/** Milliseconds without an answer over a connection that was kept, until the question is asked over a new one. */
const silence = 500;

/** A request and the promise of its answer. */
export class Exchange {
  readonly text: string;
  readonly reader: AnswerReader;
  /** Whether it may be sent twice. */
  readonly isRepeatable: boolean;
  readonly #ended = Promise.withResolvers<HttpAnswer>();
  /** Whether it was handed to a connection. */
  isWritten = false;

  /** Throws where a header could be taken for more than one. */
  constructor(request: HttpRequest) {
    this.text = textOf(request);
    this.reader = new AnswerReader(request.maxBytes);
    this.isRepeatable = request.method === 'GET';
  }

  get answer(): Promise<HttpAnswer> {
    return this.#ended.promise;
  }

  succeed(answer: HttpAnswer): void {
    this.#ended.resolve(answer);
  }

  fail(error: unknown): void {
    this.#ended.reject(error);
  }
}

/** Who gets the connection of a line that nobody needs any more, if there is one. */
export type OnIdle = (wire: Wire | undefined) => void;

/** The one connection to a server, open only while it is used, and the requests that wait for it. */
export class Line implements WireEnd {
  readonly #origin: string;
  readonly #clock: Clock;
  readonly #connectTimeout: number;
  readonly #onIdle: OnIdle;
  readonly #waiting: Exchange[] = [];
  #current: Exchange | undefined;
  #wire: Wire | undefined;
  /** The connection is one that was kept, and nothing has come over it since: it may have died in silence. */
  #isDoubtful: boolean;
  /** Until the connection is there, or no longer doubtful. */
  #timer: Timer | undefined;

  /**
   * `kept` is a connection of an earlier line, and `isAlive` says that it is known not to have died; `onIdle` is called when there
   * is no request and the connection, if any, is free.
   */
  constructor(
    origin: string,
    {
      clock,
      connectTimeout,
      kept,
      isAlive,
      onIdle,
    }: {
      readonly clock: Clock;
      readonly connectTimeout: number;
      readonly kept: Wire | undefined;
      readonly isAlive: boolean;
      readonly onIdle: OnIdle;
    },
  ) {
    this.#origin = origin;
    this.#clock = clock;
    this.#connectTimeout = connectTimeout;
    this.#onIdle = onIdle;
    this.#wire = kept;
    this.#isDoubtful = kept !== undefined && !isAlive;
    kept?.handTo(this);
  }

  ask(exchange: Exchange): void {
    this.#waiting.push(exchange);
    if (!this.#current) this.#next();
  }

  /** Of an exchange that has failed: what may still arrive for it must not reach another one. */
  giveUp(exchange: Exchange): void {
    const at = this.#waiting.indexOf(exchange);
    if (at !== -1) this.#waiting.splice(at, 1);
    if (this.#current !== exchange) return;
    this.#hangUp();
    this.#next();
  }

  close(error: Error): void {
    const open = [...this.#waiting.splice(0), ...(this.#current ? [this.#current] : [])];
    for (const exchange of open) exchange.fail(error);
    this.#hangUp();
  }

  opened(wire: Wire): void {
    this.#timer?.cancel();
    if (this.#current) this.#write(wire, this.#current);
  }

  read(piece: Buffer): void {
    if (this.#isDoubtful) this.#timer?.cancel();
    this.#isDoubtful = false;
    const exchange = this.#current;
    // Nobody asked.
    if (!exchange) return this.lost();
    try {
      const answer = exchange.reader.read(piece);
      if (answer) this.#succeed(exchange, answer);
    } catch (error) {
      exchange.fail(error);
    }
  }

  /** The server, or the way to it, ended the connection. */
  lost(error?: Error): void {
    const exchange = this.#current;
    if (exchange && this.#isDoubtful) return this.#connectAnew();
    const answer = exchange?.reader.end();
    if (exchange && answer) this.#succeed(exchange, answer);
    else if (exchange) exchange.fail(error ?? new errors.SocketError('other side closed'));
    else this.#hangUp();
  }

  #next(): void {
    this.#timer?.cancel();
    this.#current = this.#waiting.shift();
    if (this.#current) {
      if (this.#wire && !(this.#isDoubtful && !this.#current.isRepeatable)) this.#write(this.#wire, this.#current);
      else this.#connectAnew();
    } else {
      const wire = this.#wire;
      this.#wire = undefined;
      this.#onIdle(wire);
    }
  }

  #connectAnew(): void {
    this.#timer?.cancel();
    this.#wire?.cut();
    this.#isDoubtful = false;
    if (this.#current) this.#current.isWritten = false;
    this.#wire = new Wire(this.#origin, this);
    const late = `No connection within ${this.#connectTimeout} ms`;
    this.#timer = this.#clock.after(this.#connectTimeout, () => {
      this.#current?.fail(new errors.ConnectTimeoutError(late));
    });
  }

  #write(wire: Wire, exchange: Exchange): void {
    exchange.isWritten = true;
    wire.write(exchange.text);
    if (this.#isDoubtful) this.#timer = this.#clock.after(silence, () => this.#connectAnew());
  }

  #succeed(exchange: Exchange, answer: HttpAnswer): void {
    exchange.succeed(answer);
    if (exchange.reader.isLast) this.#hangUp();
    this.#next();
  }

  #hangUp(): void {
    this.#timer?.cancel();
    this.#timer = undefined;
    this.#wire?.cut();
    this.#wire = undefined;
    if (!this.#current) this.#onIdle(undefined);
  }
}

function textOf({ origin, method, path, headers = {}, body }: HttpRequest): string {
  const host = headers['host'] ?? new URL(origin).host;
  let head = `${method} ${sendable(path)} HTTP/1.1\r\nhost: ${sendable(host)}\r\nconnection: keep-alive\r\n`;
  for (const name in headers) if (name !== 'host') head += `${sendable(name)}: ${sendable(headers[name] ?? '')}\r\n`;
  return body === undefined ? `${head}\r\n` : `${head}content-length: ${Buffer.byteLength(body)}\r\n\r\n${body}`;
}

const unsendable = /[^\t\x20-\x7e]/;

function sendable(text: string): string {
  if (unsendable.test(text)) throw new errors.InvalidArgumentError('A header cannot be sent');
  return text;
}
