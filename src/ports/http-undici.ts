import { Client, type Dispatcher } from 'undici';
import { AbortWatch } from './abort-watch.ts';
import type { Clock } from './clock.ts';
import { endOfTurn } from './end-of-turn.ts';
import type {
  CreateHttpClient,
  HttpAnswer,
  HttpClient,
  HttpClientOptions,
  HttpRequest,
  HttpStream,
  NotSent,
} from './http.ts';
import { WholeAnswer, flatten } from './http-whole-answer.ts';
import { HttpConnector } from './http-connector.ts';
import type { HttpError } from './http-error.ts';
import { failure, toHttpError } from './http-failure.ts';
import { Flight, Refusal } from './http-flight.ts';
import { PlainHttp } from './http-plain.ts';
import { createClock } from './real-clock.ts';
import { createAgent, keepAlive } from './undici-agent.ts';

/** The `HttpClient` of production. */
export const createHttpClient: CreateHttpClient = (options) => new UndiciHttpClient(options, createClock());

/** Milliseconds that a connection by plain HTTP is kept at least: until the next poll. One with TLS takes far more memory. */
const keepForPolls = 75_000;

/** One TCP connection from its handshake to its end. Compared by identity: a successor is not the same connection. */
interface Connection {
  readonly client: Client;
}

class UndiciHttpClient implements HttpClient {
  readonly #agent: Dispatcher;
  readonly #connector: HttpConnector;
  readonly #clock: Clock;
  /** By origin; kept only where an origin has one connection. */
  readonly #open = new Map<string, Connection>();
  readonly #single: boolean;
  /** ` through the proxy http://proxy:3128`, without the password that its address may hold; '' without one. */
  readonly #way: string;
  /** For requests that go to the server itself, where it has one connection. */
  readonly #plain: PlainHttp | undefined;

  constructor(options: HttpClientOptions, clock: Clock) {
    this.#clock = clock;
    this.#single = options.connections === 1;
    this.#connector = new HttpConnector(options, clock);
    this.#agent = createAgent(options, this.#connector);
    this.#way = options.proxy === undefined ? '' : ` through the proxy ${withoutPassword(options.proxy)}`;
    if (this.#single) this.#follow();
    const { connectTimeout, forPolls } = options;
    const keep = forPolls === true ? keepForPolls : keepAlive;
    this.#plain = this.#single && !options.proxy ? new PlainHttp(clock, { connectTimeout, keep }) : undefined;
  }

  send(request: HttpRequest): Promise<HttpAnswer> {
    return this.#plainFor(request)?.send(request) ?? this.#exchange(request, new Flight());
  }

  async sendNow(request: HttpRequest, mayStillSend: () => boolean): Promise<HttpAnswer | NotSent> {
    if (!this.#single) throw new TypeError('sendNow needs a client with one connection an origin');
    const plain = this.#plainFor(request);
    if (plain) return plain.sendNow(request, mayStillSend);
    const { origin } = new URL(request.origin);
    const connection = this.#open.get(origin);
    if (connection === undefined || !isIdle(connection)) return { notSent: 'noOpenConnection' };
    // undici lets one turn of the event loop pass before it writes to a connection that it has used before
    // (GHSA-35p6-xmwp-9g52), and opens another one if this one ends meanwhile. So both questions are asked again
    // where it writes, and nothing comes between the gate's yes and the write.
    const flight = new Flight(() => {
      if (this.#open.get(origin) !== connection) throw new Refusal('noOpenConnection');
      if (!mayStillSend()) throw new Refusal('tooLate');
    });
    try {
      return await this.#exchange(request, flight);
    } catch (error) {
      if (error instanceof Refusal) return { notSent: error.why };
      if (flight.written || request.signal?.aborted === true) throw error;
      return { notSent: 'noOpenConnection' };
    }
  }

  async stream(request: HttpRequest): Promise<HttpStream> {
    const flight = new Flight();
    const { statusCode, headers, body } = await this.#headers(request, flight);
    // Whoever reads sees the error; nobody reading must not end the process.
    body.on('error', () => {});
    const stop = (): void => void body.destroy(request.signal?.reason);
    if (request.signal?.aborted === true) stop();
    request.signal?.addEventListener('abort', stop, { once: true });
    body.once('close', () => request.signal?.removeEventListener('abort', stop));
    return {
      status: statusCode,
      headers: flatten(headers),
      body: pieces(body, this.#named(request)),
    };
  }

  async close(): Promise<void> {
    this.#plain?.close();
    await this.#agent.destroy();
  }

  #plainFor({ origin }: HttpRequest): PlainHttp | undefined {
    return origin.startsWith('http:') ? this.#plain : undefined;
  }

  async #exchange(request: HttpRequest, flight: Flight): Promise<HttpAnswer> {
    const { timeout, signal } = request;
    const whole = new WholeAnswer(this.#named(request), flight);
    const deadline = this.#clock.after(timeout, () => {
      whole.fail(new DOMException(`Not done within ${timeout} ms`, 'TimeoutError'));
    });
    const watch = new AbortWatch(signal, () => whole.fail(signal?.reason));
    try {
      signal?.throwIfAborted();
      this.#agent.dispatch(toUndici(request), whole);
      const answer = await whole.answer;
      await endOfTurn();
      return answer;
    } catch (error) {
      throw error instanceof Refusal ? error : this.#toHttpError(error, request, flight);
    } finally {
      deadline.cancel();
      watch.end();
    }
  }

  async #headers(request: HttpRequest, flight: Flight): Promise<Dispatcher.ResponseData> {
    const deadline = this.#clock.deadline(request.timeout, request.signal);
    try {
      return await this.#dispatch(request, flight, deadline.signal);
    } catch (error) {
      throw this.#toHttpError(error, request, flight);
    } finally {
      deadline.done();
    }
  }

  async #dispatch(request: HttpRequest, flight: Flight, signal: AbortSignal): Promise<Dispatcher.ResponseData> {
    const response = this.#agent.compose(flight.intercept).request({ ...toUndici(request), signal });
    // undici heeds a signal only once it has begun to write: while a request waits for a connection, nobody would.
    return orAborted(response, signal);
  }

  #toHttpError(thrown: unknown, request: HttpRequest, { written }: Flight): HttpError {
    return toHttpError(this.#connector.alertOr(thrown, request.origin), this.#named(request), written);
  }

  /** As messages name it. */
  #named(request: HttpRequest): HttpRequest {
    return this.#way === '' ? request : { ...request, origin: request.origin + this.#way };
  }

  #follow(): void {
    this.#agent.on('connect', (origin, targets) => {
      const client = targets.at(-1);
      if (client instanceof Client) this.#open.set(origin.origin, { client });
    });
    this.#agent.on('disconnect', (origin) => this.#open.delete(origin.origin));
  }
}

/** Its own limits of time are off: ours hold for the whole exchange. */
function toUndici({ origin, path, method, headers, body }: HttpRequest): Dispatcher.DispatchOptions {
  return { origin, path, method, headers: { ...headers }, body: body ?? null, headersTimeout: 0, bodyTimeout: 0 };
}

function withoutPassword(address: string): string {
  const { protocol, host } = new URL(address);
  return `${protocol}//${host}`;
}

function isIdle({ client }: Connection): boolean {
  return client.stats.connected && client.stats.size === 0;
}

async function* pieces(body: AsyncIterable<Uint8Array>, request: HttpRequest): AsyncGenerator<Uint8Array, void> {
  let size = 0;
  try {
    for await (const chunk of body) {
      size += chunk.length;
      if (size > request.maxBytes) throw failure('tooLarge', request, undefined, `more than ${request.maxBytes} bytes`);
      yield chunk;
    }
  } catch (error) {
    throw toHttpError(error, request, true);
  }
}

async function orAborted<T>(work: Promise<T>, signal: AbortSignal): Promise<T> {
  const aborted = Promise.withResolvers<never>();
  const abort = (): void => aborted.reject(signal.reason);
  if (signal.aborted) abort();
  signal.addEventListener('abort', abort, { once: true });
  try {
    return await Promise.race([work, aborted.promise]);
  } finally {
    signal.removeEventListener('abort', abort);
  }
}
