import type { Clock } from '../ports/clock.ts';
import { HttpError } from '../ports/http.ts';
import type { CreateHttpClient, HttpClient, HttpRequest, HttpResponse, TlsOptions } from '../ports/http.ts';
import type { Metrics } from '../ports/metrics.ts';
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
}

type Send<A> = (clients: ApiClientPair, request: HttpRequest) => Promise<A>;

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
  readonly #clients: ApiClients;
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
    this.#clients = new ApiClients(createHttpClient, clock, connection.proxy);
  }

  /** Returns a 2xx response, and throws for any other. */
  async send(request: KubeRequest): Promise<HttpResponse> {
    try {
      const response = await this.#authorized(request, ({ requests }, authorized) => requests.send(authorized));
      if (response.status >= 200 && response.status <= 299) return response;
      throw KubeError.fromResponse(response, request.what);
    } catch (error) {
      throw KubeError.from(error, request.what);
    }
  }

  /** Streams the body of a 200 response. Iteration throws `KubeError` if the stream breaks. */
  async stream(request: KubeRequest & { readonly signal: AbortSignal }): Promise<AsyncIterable<Uint8Array>> {
    try {
      const response = await this.#authorized(request, ({ watches }, authorized) => this.#open(watches, authorized));
      if (response.status === 200 && 'stream' in response) return withKubeErrors(response.stream, request.what);
      throw KubeError.fromResponse(response, request.what);
    } catch (error) {
      throw KubeError.from(error, request.what);
    }
  }

  /** Closes all connections. Calls in flight fail with `aborted`. */
  async close(): Promise<void> {
    await this.#clients.close();
  }

  async #authorized<A extends { readonly status: number }>(request: KubeRequest, send: Send<A>): Promise<A> {
    const response = await this.#try(request, send, this.#hasTlsFailed);
    return response.status === 401 ? this.#try(request, send, true) : response;
  }

  /** `fresh` reloads cached credentials. */
  async #try<A extends { readonly status: number }>(request: KubeRequest, send: Send<A>, fresh: boolean): Promise<A> {
    const authorization = await this.#credentials(request, fresh);
    try {
      const response = await send(this.#clients.with(authorization.tls), this.#toHttp(request, authorization));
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

/** Watches have their own pool, because each holds a connection for its whole lifetime. */
interface ApiClientPair {
  readonly requests: HttpClient;
  readonly watches: HttpClient;
}

const connectTimeout = 5_000;
/** With 32, a startup with thousands of objects saturated the CPU and was slower. */
const requestConnections = 8;
const watchConnections = 32;
/** Milliseconds for requests in flight to finish after their pool is replaced. */
const drainTimeout = 60_000;

/**
 * The connection pools for one API server. They are replaced when the CA or client certificate changes: the server
 * verifies the certificate on every request, so a connection is useless once its certificate has expired.
 */
class ApiClients {
  readonly #create: CreateHttpClient;
  readonly #clock: Clock;
  readonly #proxy: string | undefined;
  readonly #retired = new Set<ApiClientPair>();
  #current: { readonly tls: TlsOptions | undefined; readonly pair: ApiClientPair } | undefined;
  #closed = false;

  constructor(create: CreateHttpClient, clock: Clock, proxy: string | undefined) {
    this.#create = create;
    this.#clock = clock;
    this.#proxy = proxy;
  }

  /** The pools for `tls`. Pools with other TLS options are retired. */
  with(tls: TlsOptions | undefined): ApiClientPair {
    if (this.#current !== undefined && isSameTls(this.#current.tls, tls)) return this.#current.pair;
    if (this.#current !== undefined) this.#retire(this.#current.pair);
    const options = { ...(tls && { tls }), ...(this.#proxy !== undefined && { proxy: this.#proxy }), connectTimeout };
    const pair = {
      requests: this.#create({ ...options, connections: requestConnections }),
      watches: this.#create({ ...options, connections: watchConnections }),
    };
    this.#current = { tls, pair };
    if (this.#closed) void closePair(pair);
    return pair;
  }

  /** Closes all connections permanently. */
  async close(): Promise<void> {
    this.#closed = true;
    await Promise.all([...this.#retired, ...(this.#current ? [this.#current.pair] : [])].map(closePair));
  }

  #retire(pair: ApiClientPair): void {
    this.#retired.add(pair);
    this.#clock.after(drainTimeout, () => {
      this.#retired.delete(pair);
      void closePair(pair);
    });
  }
}

async function closePair({ requests, watches }: ApiClientPair): Promise<void> {
  await Promise.all([requests.close(), watches.close()]);
}

function isSameTls(one: TlsOptions | undefined, other: TlsOptions | undefined): boolean {
  if (one === undefined || other === undefined) return one === other;
  return (
    one.ca === other.ca &&
    one.cert === other.cert &&
    one.key === other.key &&
    one.serverName === other.serverName &&
    one.insecureSkipVerify === other.insecureSkipVerify
  );
}
