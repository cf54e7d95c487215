import type { Socket } from 'node:net';

import type { buildConnector } from 'undici';

import { createHttpClient } from '../../http/client.ts';
import { ConnectionPool } from '../../http/connection-pool.ts';
import type { Connection } from '../../http/connection-pool.ts';
import { Connector } from '../../http/connector.ts';
import type { HttpClient, HttpClientOptions, HttpRequest, TlsOptions } from '../../ports/http.ts';
import type { Tunnels } from './tunnels.ts';

/** Milliseconds for a TLS handshake through a tunnel. */
const connectTimeout = 10_000;

/** The operator's HTTP client over port forwarding. Its `sendNow`, which carries every change to a store, sends nothing. */
export function createTunnelClient(tunnels: Tunnels, tls: TlsOptions | undefined): HttpClient {
  const options = { ...(tls && { tls }), connections: 1, connectTimeout, forPolls: true };
  return createHttpClient(options, new TunnelPool(tunnels));
}

class TunnelPool extends ConnectionPool {
  readonly #tunnels: Tunnels;
  /** By pod UID. */
  readonly #connectors = new Map<string, Connector>();

  constructor(tunnels: Tunnels) {
    super();
    this.#tunnels = tunnels;
  }

  override connectionFor({ options }: Connector, request: HttpRequest): Connection {
    const { peer = '' } = request;
    const connector = this.#connectors.get(peer) ?? new TunnelConnector(options, this.#tunnels, peer);
    this.#connectors.set(peer, connector);
    return super.connectionFor(connector, request);
  }

  override find(): undefined {
    return undefined;
  }

  override closeAll(): void {
    for (const connector of this.#connectors.values()) super.closeAll(connector);
  }
}

class TunnelConnector extends Connector {
  readonly #tunnels: Tunnels;
  readonly #uid: string;

  constructor(options: HttpClientOptions, tunnels: Tunnels, uid: string) {
    super(options);
    this.#tunnels = tunnels;
    this.#uid = uid;
  }

  override connect(to: buildConnector.Options, callback: buildConnector.Callback): void {
    void this.#connect(to, callback);
  }

  async #connect(to: buildConnector.Options, callback: buildConnector.Callback): Promise<void> {
    const isTls = to.protocol === 'https:';
    // A URL omits the default port of its scheme.
    const tunnel = await this.#tunnels.take(this.#uid, Number(to.port) || (isTls ? 443 : 80)).catch(() => undefined);
    if (!tunnel) return callback(Object.assign(new Error('no tunnel'), { code: 'EHOSTUNREACH' }), null);
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- undici and TLS need only a duplex stream
    const socket = tunnel as unknown as Socket;
    if (!isTls) return callback(null, socket);
    try {
      super.connect({ ...to, httpSocket: socket }, callback);
    } catch (error) {
      // The certificate or key is not PEM.
      callback(error instanceof Error ? error : new Error('TLS failed'), null);
    }
  }
}
