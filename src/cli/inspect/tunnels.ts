import type { Socket } from 'node:net';

import type { buildConnector } from 'undici';

import type { CachedPod } from '../../controller/cache/projections.ts';
import { BodyBudget } from '../../http/body-buffer.ts';
import { createHttpClient } from '../../http/client.ts';
import { ConnectionPool } from '../../http/connection-pool.ts';
import type { Connection } from '../../http/connection-pool.ts';
import { Connector } from '../../http/connector.ts';
import type { HttpClient, HttpClientOptions, HttpRequest, TlsOptions } from '../../ports/http.ts';
import { CommandError, wordsOf } from '../io/outcome.ts';
import { Forbidden } from '../kube/api.ts';
import type { Forward, Tunnel } from '../kube/port-forward.ts';

type Pod = Pick<CachedPod, 'namespace' | 'name' | 'uid'>;

/** The tunnels to the pods of one store. Only pods that were given to `prepare` can be reached. */
export class Tunnels {
  readonly #forward: Forward;
  /** By UID. */
  readonly #pods = new Map<string, Pod>();
  readonly #unused = new Map<string, Tunnel>();
  readonly #latest = new Map<string, Tunnel>();
  readonly #failures = new Map<string, string>();
  readonly #all: Tunnel[] = [];
  #port = 0;

  constructor(forward: Forward) {
    this.#forward = forward;
  }

  /** Opens a tunnel to every pod first, so that the time this takes does not count against a member. Throws `Forbidden`. */
  async prepare(pods: readonly Pod[], port: number): Promise<void> {
    this.#port = port;
    const prepare = async (pod: Pod): Promise<void> => {
      try {
        this.#unused.set(pod.uid, await this.#open(pod, port));
        this.#pods.set(pod.uid, pod);
      } catch (error) {
        if (error instanceof Forbidden) throw error;
        this.#failures.set(pod.uid, wordsOf(error));
      }
    };
    await Promise.all(pods.map(prepare));
  }

  /** A connection that nothing has used yet. */
  async take(uid: string, port: number): Promise<Tunnel> {
    const pod = this.#pods.get(uid);
    if (!pod) throw new CommandError('The pod has no tunnel.');
    const unused = port === this.#port ? this.#unused.get(uid) : undefined;
    if (unused) this.#unused.delete(uid);
    return unused?.readable === true ? unused : this.#open(pod, port);
  }

  /** Why the admin API of this pod could not be reached, if Kubernetes reported a cause. */
  failureOf(uid: string): string | undefined {
    const reported = this.#latest.get(uid)?.failure;
    if (reported === undefined) return this.#failures.get(uid);
    return /refused/i.test(reported)
      ? `Nothing listens on localhost:${this.#port} in the pod.`
      : `Port forwarding failed: ${reported}`;
  }

  close(): void {
    for (const tunnel of this.#all) tunnel.destroy();
  }

  async #open({ namespace, name, uid }: Pod, port: number): Promise<Tunnel> {
    const tunnel = await this.#forward({ namespace, pod: name, port });
    this.#all.push(tunnel);
    if (port === this.#port) this.#latest.set(uid, tunnel);
    return tunnel;
  }
}

/** Milliseconds for a TLS handshake through a tunnel. */
const connectTimeout = 10_000;

/**
 * The operator's HTTP client over port forwarding. Its `sendNow`, which carries every change to a store, sends nothing.
 * With `forPolls`, `send` repeats a request whose connection was reset.
 */
export function createTunnelClient(tunnels: Tunnels, tls: TlsOptions | undefined, forPolls = true): HttpClient {
  const options = { ...(tls && { tls }), connections: 1, connectTimeout, forPolls };
  const client = createHttpClient(options, new TunnelPool(tunnels));
  return {
    send: async (request) => client.send({ ...request, isTunnelled: true }),
    sendNow: async (request, mayStillSend) => client.sendNow(request, mayStillSend),
    stream: async (request) => client.stream({ ...request, isTunnelled: true }),
    close: async () => client.close(),
  };
}

/** Shared, because `scan` queries several stores at once. */
const bodies = new BodyBudget(512 * 1_048_576);

class TunnelPool extends ConnectionPool {
  readonly #tunnels: Tunnels;
  /** By pod UID. */
  readonly #connectors = new Map<string, Connector>();

  constructor(tunnels: Tunnels) {
    super(undefined, undefined, bodies);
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
