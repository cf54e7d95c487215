import type { Clock } from '../ports/clock.ts';
import type { CreateHttpClient, HttpClient, HttpRequest, TlsOptions } from '../ports/http.ts';
import { leases, podDisruptionBudgets } from './resource.ts';
import type { Resource } from './resource.ts';

export type PoolName = 'lease' | 'budgetReads' | 'budgetWrites' | 'writes' | 'reads' | 'watches';

type Pools = Readonly<Record<PoolName, HttpClient>>;

/** The pool that is reserved for this request, if there is one. */
export function reservedPool(resource: Resource, method: HttpRequest['method']): PoolName | undefined {
  if (resource === leases) return 'lease';
  if (resource === podDisruptionBudgets) return method === 'GET' ? 'budgetReads' : 'budgetWrites';
  return undefined;
}

const connectTimeout = 5_000;
/** Milliseconds for requests in flight to finish after their pool is replaced. */
const drainTimeout = 60_000;

/**
 * The connections to one API server. A request occupies its connection until the response arrives, and an admission
 * webhook can hold a write for 30 s, so each kind of request has a pool of its own.
 *
 * The pools are replaced when the CA or client certificate changes: the server verifies the certificate on every
 * request, so a connection is useless once its certificate has expired.
 */
export class ConnectionPools {
  readonly #create: CreateHttpClient;
  readonly #clock: Clock;
  readonly #proxy: string | undefined;
  readonly #retired = new Set<Pools>();
  #current: { readonly tls: TlsOptions | undefined; readonly pools: Pools } | undefined;
  #closed = false;

  constructor(create: CreateHttpClient, clock: Clock, proxy: string | undefined) {
    this.#create = create;
    this.#clock = clock;
    this.#proxy = proxy;
  }

  /** The pools for `tls`. Pools with other TLS options are retired. */
  with(tls: TlsOptions | undefined): Pools {
    if (this.#current !== undefined && isSameTls(this.#current.tls, tls)) return this.#current.pools;
    if (this.#current !== undefined) this.#retire(this.#current.pools);
    const pools = this.#createPools(tls);
    this.#current = { tls, pools };
    if (this.#closed) void closeAll(pools);
    return pools;
  }

  /** Closes all connections permanently. */
  async close(): Promise<void> {
    this.#closed = true;
    await Promise.all([...this.#retired, ...(this.#current ? [this.#current.pools] : [])].map(closeAll));
  }

  /**
   * A pool opens a connection only when all of its others are busy. Together, the requests stay below the 245 that an
   * API server with default settings runs at once for ServiceAccounts, so that it does not queue the Lease either.
   */
  #createPools(tls: TlsOptions | undefined): Pools {
    const options = { ...(tls && { tls }), ...(this.#proxy !== undefined && { proxy: this.#proxy }), connectTimeout };
    const pool = (connections: number): HttpClient => this.#create({ ...options, connections });
    return {
      // The second serves the retry while the first is still trying to connect.
      lease: pool(2),
      // Closing a budget begins with a read, and a failed node closes hundreds at once.
      budgetReads: pool(32),
      budgetWrites: pool(128),
      writes: pool(64),
      // Webhooks do not delay reads. With 32, a startup with thousands of objects saturated the CPU and was slower.
      reads: pool(8),
      watches: pool(32),
    };
  }

  #retire(pools: Pools): void {
    this.#retired.add(pools);
    this.#clock.after(drainTimeout, () => {
      this.#retired.delete(pools);
      void closeAll(pools);
    });
  }
}

async function closeAll(pools: Pools): Promise<void> {
  await Promise.all(Object.values(pools).map(async (pool) => pool.close()));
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
