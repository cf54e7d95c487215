import { Agent, Pool, ProxyAgent } from 'undici';
import type { Dispatcher } from 'undici';

import { AbortWatch } from '../ports/abort-watch.ts';
import { createClock } from '../ports/clock.ts';
import { HttpError } from '../ports/http.ts';
import type { HttpClient, HttpClientOptions, HttpRequest, HttpResponse, HttpStream, NotSent } from '../ports/http.ts';
import type { BodyBudget } from './body-buffer.ts';
import { ConnectionPool } from './connection-pool.ts';
import { Connector } from './connector.ts';
import { httpError, toHttpError, tooLarge } from './errors.ts';
import { Exchange, firstValues, toDispatchOptions } from './exchange.ts';

/** The production `HttpClient`, built on undici. Clients that share a `pool` share its memory budget. */
export function createHttpClient(options: HttpClientOptions, pool = new ConnectionPool()): HttpClient {
  return new UndiciClient(options, pool);
}

const clock = createClock();

class UndiciClient implements HttpClient {
  readonly #connector: Connector;
  /** Serves a client with one direct connection per origin, which is how pods are queried. */
  readonly #pool: ConnectionPool | undefined;
  /** Serves every other client, and all streams. */
  #agent: Dispatcher | undefined;
  readonly #bodies: BodyBudget;
  #isClosed = false;

  constructor(options: HttpClientOptions, pool: ConnectionPool) {
    this.#connector = new Connector(options);
    this.#bodies = pool.bodies;
    this.#pool = options.connections === 1 && options.proxy === undefined ? pool : undefined;
  }

  async send(request: HttpRequest): Promise<HttpResponse> {
    this.#checkUsable(request);
    if (!this.#pool) return this.#run(new Exchange(request, this.#bodies), this.#sharedAgent(request), request.timeout);
    const connection = this.#pool.connectionFor(this.#connector, request);
    const isReplayable = connection.socket !== undefined && this.#isReadOnly(request);
    const deadline = clock.now().monotonic + request.timeout;
    const exchange = new Exchange(request, this.#bodies);
    connection.acquire();
    try {
      return await this.#run(exchange, connection, request.timeout);
    } catch (error) {
      // A server may close an idle connection while a poll is on its way. That says nothing about its health.
      const wasStale = isReplayable && !exchange.hasResponse && error instanceof HttpError && error.code === 'reset';
      if (!wasStale) throw error;
      return await this.#run(new Exchange(request, this.#bodies), connection, deadline - clock.now().monotonic);
    } finally {
      connection.release();
      if (connection.handshake) request.onHandshake?.(connection.handshake);
    }
  }

  async sendNow(request: HttpRequest, mayStillSend: () => boolean): Promise<HttpResponse | NotSent> {
    if (!this.#pool) throw new TypeError('sendNow needs a client with one direct connection per origin');
    const connection = this.#pool.find(this.#connector, request);
    const socket = connection?.socket;
    if (!connection?.isIdle || !socket) return { notSent: 'noOpenConnection' };
    // undici waits one turn of the event loop before it reuses a socket (GHSA-35p6-xmwp-9g52), and reconnects if the
    // socket closes meanwhile. So the socket and the gate are checked in the turn of the write.
    let notSent: NotSent['notSent'] = 'noOpenConnection';
    const exchange = new Exchange(request, this.#bodies, () => {
      if (connection.socket !== socket) return false;
      if (mayStillSend()) return true;
      notSent = 'tooLate';
      return false;
    });
    connection.acquire();
    try {
      return await this.#run(exchange, connection, request.timeout);
    } catch (error) {
      if (exchange.isWritten || request.signal?.aborted === true) throw error;
      return { notSent };
    } finally {
      connection.release();
    }
  }

  async stream(request: HttpRequest): Promise<HttpStream> {
    this.#checkUsable(request);
    const { statusCode, headers, body } = await this.#openStream(request);
    // A reader gets the error from the iterator. Without a reader it must not end the process.
    body.on('error', () => {});
    const stop = (): void => void body.destroy(request.signal?.reason);
    if (request.signal?.aborted === true) stop();
    const watch = new AbortWatch(request.signal, stop);
    body.once('close', () => watch.end());
    return { status: statusCode, headers: firstValues(headers), body: chunksOf(body, this.#described(request)) };
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    this.#pool?.closeAll(this.#connector);
    await this.#agent?.destroy();
  }

  #checkUsable(request: HttpRequest): void {
    if (request.signal?.aborted === true) throw httpError('aborted', this.#described(request));
    if (this.#isClosed) throw httpError('closed', this.#described(request));
  }

  #isReadOnly({ method }: HttpRequest): boolean {
    return this.#connector.options.forPolls === true && (method === 'GET' || method === 'POST');
  }

  #sharedAgent({ origin }: HttpRequest): Dispatcher {
    return (this.#agent ??= createAgent(this.#connector, origin));
  }

  async #run(exchange: Exchange, dispatcher: Pick<Dispatcher, 'dispatch'>, timeout: number): Promise<HttpResponse> {
    const { request } = exchange;
    const timer = clock.after(timeout, () => exchange.expire());
    const watch = new AbortWatch(request.signal, () => exchange.fail(request.signal?.reason));
    try {
      request.signal?.throwIfAborted();
      dispatcher.dispatch(toDispatchOptions(request), exchange);
      return await exchange.response;
    } catch (error) {
      throw toHttpError(error, this.#described(request), exchange.isWritten);
    } finally {
      timer.cancel();
      watch.end();
    }
  }

  async #openStream(request: HttpRequest): Promise<Dispatcher.ResponseData> {
    const deadline = clock.deadline(request.timeout, request.signal);
    const { signal } = deadline;
    // undici ignores the signal while a request waits for a connection.
    const aborted = Promise.withResolvers<never>();
    const watch = new AbortWatch(signal, () => aborted.reject(signal.reason));
    try {
      const response = this.#sharedAgent(request).request({ ...toDispatchOptions(request), signal });
      return await Promise.race([response, aborted.promise]);
    } catch (error) {
      throw toHttpError(error, this.#described(request), false);
    } finally {
      watch.end();
      deadline.done();
    }
  }

  /** The request as error messages name it: with its proxy, but without the proxy's password. */
  #described(request: HttpRequest): HttpRequest {
    const { proxy } = this.#connector.options;
    if (proxy === undefined) return request;
    const { protocol, host } = new URL(proxy);
    return { ...request, origin: `${request.origin} through the proxy ${protocol}//${host}` };
  }
}

async function* chunksOf(body: AsyncIterable<Uint8Array>, request: HttpRequest): AsyncGenerator<Uint8Array, void> {
  let size = 0;
  try {
    for await (const chunk of body) {
      size += chunk.length;
      if (size > request.maxBytes) throw tooLarge(request);
      yield chunk;
    }
  } catch (error) {
    throw toHttpError(error, request, true);
  }
}

/** Milliseconds that an idle connection stays open. */
const keepAliveTimeout = 10_000;

/** A dispatcher with several connections per origin, direct or through a proxy. The API server is reached this way. */
function createAgent(connector: Connector, firstOrigin: string): Dispatcher {
  const { proxy, connections, connectTimeout } = connector.options;
  const pool = { pipelining: 1, keepAliveTimeout, connections };
  // The connector tunnels through a proxy. As in Go, an HTTP proxy gets plain requests without a tunnel.
  if (proxy === undefined || proxy.startsWith('socks5:') || firstOrigin.startsWith('https:'))
    return new Agent({ ...pool, connect: (to, callback) => connector.connect(to, callback) });
  return new ProxyAgent({
    ...pool,
    uri: proxy,
    allowH2: false,
    ...connector.proxyOptions(),
    // A proxy may accept the connection and never respond to CONNECT.
    clientFactory: (origin, options) => new Pool(origin, { ...options, headersTimeout: connectTimeout }),
  });
}
