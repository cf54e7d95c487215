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
  /** Milliseconds, for a stream until its headers are there. */
  readonly timeout: number;
  readonly signal?: AbortSignal | undefined;
}

type Send<A> = (clients: ApiClientPair, request: HttpRequest) => Promise<A>;

/** Far more than one object may have in etcd (1.5 MiB), enough for a page of 500 large ones. */
const maxBytes = 64 * 1024 * 1024;
/** Milliseconds that credentials serve without another look at where they come from. */
const credentialsTtl = 1000;
/** Milliseconds and bytes for the body of a refused watch. */
const errorBodyLimits = { timeout: 5_000, maxBytes: 64 * 1024 };

/**
 * HTTP to one API server with its credentials. Throws only `KubeError`. Tries nothing twice but for one fresh look at
 * the credentials after 401, an answer that says that nothing was done. After a failure of TLS the next request looks.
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
  /** The CA or the client certificate may be another one by now. */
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

  /** Answers with a 2xx; anything else is an error. */
  async send(request: KubeRequest): Promise<HttpResponse> {
    try {
      const response = await this.#authorized(request, ({ requests }, authorized) => requests.send(authorized));
      if (response.status >= 200 && response.status <= 299) return response;
      throw KubeError.fromResponse(response, request.what);
    } catch (error) {
      throw KubeError.from(error, request.what);
    }
  }

  /** The body of a 200 as it arrives; iterating it throws `KubeError` when the stream breaks. */
  async stream(request: KubeRequest & { readonly signal: AbortSignal }): Promise<AsyncIterable<Uint8Array>> {
    try {
      const response = await this.#authorized(request, ({ watches }, authorized) => this.#open(watches, authorized));
      if (response.status === 200 && 'stream' in response) return withKubeErrors(response.stream, request.what);
      throw KubeError.fromResponse(response, request.what);
    } catch (error) {
      throw KubeError.from(error, request.what);
    }
  }

  /** Ends all connections; calls under way fail with code `aborted`. */
  async close(): Promise<void> {
    await this.#clients.close();
  }

  async #authorized<A extends { readonly status: number }>(request: KubeRequest, send: Send<A>): Promise<A> {
    const response = await this.#try(request, send, this.#hasTlsFailed);
    return response.status === 401 ? this.#try(request, send, true) : response;
  }

  /** `fresh`: whatever is cached of the credentials is read again. */
  async #try<A extends { readonly status: number }>(request: KubeRequest, send: Send<A>, fresh: boolean): Promise<A> {
    const { headers, tls } = await this.#credentials(request, fresh);
    try {
      const response = await send(this.#clients.with(tls), this.#toHttp(request, headers));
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

  #toHttp(request: KubeRequest, authorization: Authorization['headers']): HttpRequest {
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
        ...authorization,
      },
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

  /** They may come from another process or over the network, so they have a deadline too. */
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

/** Requests and watches apart: a watch holds its connection as long as it lives. */
interface ApiClientPair {
  readonly requests: HttpClient;
  readonly watches: HttpClient;
}

const connectTimeout = 5_000;
/** Enough: with 32 a start with thousands of objects did more at once than a processor can, and was slower. */
const requestConnections = 8;
const watchConnections = 32;
/** Milliseconds that requests have to end when their connections are given up. */
const drainTimeout = 60_000;

/**
 * The connections to one API server. They are made anew when the CA or the client certificate has changed: a server judges
 * a certificate again with every request, so that a connection is of no use once that has expired.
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

  /** The connections made with `tls`; those made otherwise are given up. */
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

  /** Ends all connections, for good. */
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
