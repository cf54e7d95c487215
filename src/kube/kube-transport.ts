import type { Clock } from '../ports/clock.ts';
import { HttpError } from '../ports/http.ts';
import type { CreateHttpClient, HttpClient, HttpRequest, HttpResponse } from '../ports/http.ts';
import type { Metrics } from '../ports/metrics.ts';
import { ConnectionPools } from './connection-pools.ts';
import type { PoolName } from './connection-pools.ts';
import type { Authorization, KubeConnection } from './kube-config.ts';
import { KubeError } from './kube-error.ts';

/** A request to the API server: `what` names it in errors. */
export interface KubeRequest {
  readonly what: string;
  readonly method: HttpRequest['method'];
  /** Path and query, encoded. */
  readonly path: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string;
  /** Milliseconds. For a stream, this covers only the wait for its headers. */
  readonly timeout: number;
  readonly signal?: AbortSignal | undefined;
  /** The connections to use. Default: `reads` for a GET, otherwise `writes`. */
  readonly pool?: PoolName | undefined;
}

type Send<A> = (client: HttpClient, request: HttpRequest) => Promise<A>;

/** Far above etcd's limit for one object (1.5 MiB), and enough for a page of 500 large objects. */
const maxBytes = 64 * 1024 * 1024;
/** Milliseconds for which credentials are cached. */
const credentialsTtl = 1000;
/** Milliseconds and bytes for reading the body of a rejected watch. */
const errorBodyLimits = { timeout: 5_000, maxBytes: 64 * 1024 };

/**
 * Sends authenticated requests to one API server, and throws only `KubeError`. The only retry is one with reloaded
 * credentials after a 401, which means that the request had no effect. After a TLS failure, the next request reloads
 * them.
 */
export class KubeTransport {
  readonly #connection: KubeConnection;
  readonly #clock: Clock;
  readonly #metrics: Metrics;
  readonly #pools: ConnectionPools;
  readonly #origin: string;
  readonly #host: string;
  readonly #prefix: string;
  #authorization: { readonly found: Authorization; readonly until: number } | undefined;
  /** Set after a TLS failure, because the CA or client certificate may have been rotated. */
  #hasTlsFailed = false;

  constructor(connection: KubeConnection, createHttpClient: CreateHttpClient, clock: Clock, metrics: Metrics) {
    const { origin, host, pathname } = new URL(connection.server);
    this.#connection = connection;
    this.#clock = clock;
    this.#metrics = metrics;
    this.#origin = origin;
    this.#host = host;
    this.#prefix = pathname.replace(/\/$/, '');
    this.#pools = new ConnectionPools(createHttpClient, clock, connection.proxy);
  }

  /** Returns a 2xx response, and throws for any other. */
  async send(request: KubeRequest): Promise<HttpResponse> {
    try {
      const response = await this.#authorized(request, (client, authorized) => client.send(authorized));
      if (response.status >= 200 && response.status <= 299) return response;
      throw KubeError.fromResponse(response, request.what);
    } catch (error) {
      throw KubeError.from(error, request.what);
    }
  }

  /** Streams the body of a 200 response. Iteration throws `KubeError` if the stream breaks. */
  async stream(request: KubeRequest & { readonly signal: AbortSignal }): Promise<AsyncIterable<Uint8Array>> {
    try {
      const response = await this.#authorized({ ...request, pool: 'watches' }, (client, authorized) =>
        this.#open(client, authorized),
      );
      if (response.status === 200 && 'stream' in response) return withKubeErrors(response.stream, request.what);
      throw KubeError.fromResponse(response, request.what);
    } catch (error) {
      throw KubeError.from(error, request.what);
    }
  }

  /** Closes all connections. Calls in flight fail with `aborted`. */
  async close(): Promise<void> {
    await this.#pools.close();
  }

  async #authorized<A extends { readonly status: number }>(request: KubeRequest, send: Send<A>): Promise<A> {
    const response = await this.#try(request, send, this.#hasTlsFailed);
    return response.status === 401 ? this.#try(request, send, true) : response;
  }

  /** `fresh` reloads cached credentials. */
  async #try<A extends { readonly status: number }>(request: KubeRequest, send: Send<A>, fresh: boolean): Promise<A> {
    const authorization = await this.#credentials(request, fresh);
    const pool = request.pool ?? (request.method === 'GET' ? 'reads' : 'writes');
    try {
      const response = await send(this.#pools.with(authorization.tls)[pool], this.#toHttp(request, authorization));
      this.#count(request, String(response.status));
      this.#hasTlsFailed = false;
      return response;
    } catch (error) {
      this.#count(request, '<error>');
      this.#hasTlsFailed = error instanceof HttpError && error.code === 'tls';
      throw error;
    }
  }

  #count({ method }: KubeRequest, code: string): void {
    this.#metrics.count('rest_client_requests_total', { code, method, host: this.#host });
  }

  #toHttp(request: KubeRequest, { headers, repeatedHeaders }: Authorization): HttpRequest {
    const { method, timeout, body, signal } = request;
    const { userAgent } = this.#connection;
    return {
      method,
      timeout,
      origin: this.#origin,
      path: this.#prefix + request.path,
      headers: {
        accept: 'application/json',
        ...(userAgent !== undefined && { 'user-agent': userAgent }),
        ...request.headers,
        ...headers,
      },
      ...(repeatedHeaders && { repeatedHeaders }),
      maxBytes,
      ...(body !== undefined && { body }),
      ...(signal === undefined ? {} : { signal }),
    };
  }

  async #credentials(request: KubeRequest, fresh: boolean): Promise<Authorization> {
    const now = this.#clock.now().monotonic;
    if (!fresh && this.#authorization && now < this.#authorization.until) return this.#authorization.found;
    const found = await this.#findCredentials(request, fresh);
    this.#authorization = { found, until: now + credentialsTtl };
    return found;
  }

  /** Credentials may come from another process or over the network, so loading them has a deadline too. */
  async #findCredentials(request: KubeRequest, fresh: boolean): Promise<Authorization> {
    const late = Promise.withResolvers<never>();
    const end = (code: 'aborted' | 'timeout'): void =>
      late.reject(new KubeError(code, `${request.what}: timed out loading credentials`));
    const abort = (): void => end('aborted');
    const timer = this.#clock.after(request.timeout, () => end('timeout'));
    request.signal?.addEventListener('abort', abort, { once: true });
    if (request.signal?.aborted === true) abort();
    try {
      return await Promise.race([this.#connection.authorize(fresh), late.promise]);
    } catch (cause) {
      if (cause instanceof KubeError) throw cause;
      const message =
        `${request.what}: cannot load credentials: check the user and certificates in the kubeconfig, or the ` +
        'service account files';
      throw new KubeError('unauthorized', message, { cause });
    } finally {
      timer.cancel();
      request.signal?.removeEventListener('abort', abort);
    }
  }

  async #open(
    watches: HttpClient,
    request: HttpRequest,
  ): Promise<HttpResponse & { readonly stream?: AsyncIterable<Uint8Array> }> {
    const giveUp = new AbortController();
    const signals = request.signal === undefined ? [giveUp.signal] : [request.signal, giveUp.signal];
    const signal = AbortSignal.any(signals);
    const { status, headers, body } = await watches.stream({
      ...request,
      maxBytes: Number.POSITIVE_INFINITY,
      signal,
    });
    if (status === 200) return { status, headers, body: new Uint8Array(), stream: body };
    const timer = this.#clock.after(errorBodyLimits.timeout, () => giveUp.abort());
    try {
      return { status, headers, body: await collect(body, errorBodyLimits.maxBytes) };
    } finally {
      timer.cancel();
    }
  }
}

async function collect(body: AsyncIterable<Uint8Array>, limit: number): Promise<Uint8Array> {
  const chunks: Uint8Array[] = [];
  let size = 0;
  for await (const chunk of body) {
    chunks.push(chunk);
    size += chunk.length;
    if (size >= limit) break;
  }
  return Buffer.concat(chunks).subarray(0, limit);
}

async function* withKubeErrors(body: AsyncIterable<Uint8Array>, what: string): AsyncGenerator<Uint8Array, void> {
  try {
    yield* body;
  } catch (error) {
    throw KubeError.from(error, what);
  }
}
