import type { Clock } from '../ports/clock.ts';
import type { CreateHttpClient, HttpClient, TlsOptions } from '../ports/http.ts';

/** Requests and watches apart: a watch holds its connection as long as it lives. */
export interface ApiClientPair {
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
export class ApiClients {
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
