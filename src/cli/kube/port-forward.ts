import type { RequestOptions } from 'node:https';
import type { Socket } from 'node:net';
import { Duplex, PassThrough, Writable } from 'node:stream';
import { isDeepStrictEqual } from 'node:util';

import { KubeConfig, PortForward } from '@kubernetes/client-node';

import { Connector } from '../../http/connector.ts';
import type { KubeConnection } from '../../kube/kube-config.ts';
import { KubeError } from '../../kube/kube-error.ts';
import { pods } from '../../kube/resource.ts';
import type { Clock } from '../../ports/clock.ts';
import { CommandError, wordsOf } from '../io/outcome.ts';
import { Forbidden } from './api.ts';
import { withRetries } from './retry.ts';

export interface PodPort {
  readonly namespace: string;
  readonly pod: string;
  readonly port: number;
}

/** Opens one TCP connection to a pod through the API server. Throws `Forbidden` or `CommandError`. */
export type Forward = (to: PodPort) => Promise<Tunnel>;

/** Milliseconds for the WebSocket handshake, which passes the API server, the kubelet and the container runtime. */
const defaultTimeout = 10_000;

export function portForwarder(connection: KubeConnection, clock: Clock, timeout = defaultTimeout): Forward {
  const { server, proxy, userAgent = '' } = connection;
  const url = new URL(server);
  let connector: Connector | undefined;

  const open = async (to: PodPort, fresh: boolean): Promise<Tunnel> => {
    const { headers, repeatedHeaders, tls } = await connection.authorize(fresh);
    const options = { ...(tls && { tls }), ...(proxy && { proxy }), connections: 1, connectTimeout: timeout };
    if (!connector || !isDeepStrictEqual(connector.options, options)) connector = new Connector(options);
    const socket = await connector.open(url);
    const deadline = clock.after(timeout, () => socket.destroy(new Error('the handshake timed out')));
    const tunnel = new Tunnel();
    try {
      const all = { ...headers, ...repeatedHeaders, host: url.host, 'user-agent': userAgent };
      await tunnel.attach(new PortForward(new OverSocket(server, socket, all)), to);
      return tunnel;
    } catch (error) {
      socket.destroy();
      const status = Number(/response: (\d+)$/.exec(wordsOf(error))?.[1]);
      if (status === 401 && !fresh) return open(to, true);
      throw new KubeError('network', wordsOf(error), { status: status || undefined });
    } finally {
      deadline.cancel();
    }
  };

  return async (to) =>
    withRetries(clock, 'read', async () => open(to, false)).catch((error: unknown) => {
      if (!(error instanceof KubeError && error.status === 403))
        throw new CommandError(`Port forwarding failed: ${wordsOf(error)}.`);
      // A WebSocket starts with GET. Kubernetes 1.35 and newer also require create.
      const { namespace } = to;
      throw new Forbidden({ verb: 'get and create', resource: pods, subresource: 'portforward', namespace });
    });
}

/** A forwarded connection. */
export class Tunnel extends Duplex {
  /** The error that the node reported, such as a refused connection. */
  failure: string | undefined;
  readonly #input = new PassThrough();
  #close = (): void => {};

  constructor() {
    super({ allowHalfOpen: false });
    // The tunnel can fail before a reader attaches an error handler.
    this.on('error', () => {});
  }

  async attach(forwarder: PortForward, { namespace, pod, port }: PodPort): Promise<void> {
    const output = sink((chunk) => this.push(chunk));
    const errors = sink((chunk) => {
      this.failure = chunk.toString();
      this.destroy(Object.assign(new Error(this.failure), { code: 'ECONNREFUSED' }));
    });
    const socket = await forwarder.portForward(namespace, pod, [port], output, errors, this.#input);
    if (typeof socket === 'function') throw new TypeError('a tunnel must not reconnect');
    socket.on('close', () => this.push(null));
    this.#close = () => socket.terminate();
  }

  override _read(): void {}

  override _write(chunk: Buffer, _: BufferEncoding, done: (error?: Error | null) => void): void {
    this.#input.write(chunk, done);
  }

  override _destroy(error: Error | null, done: (error: Error | null) => void): void {
    this.#close();
    done(error);
  }
}

/** Each channel starts with its port number, which client-node turns into an empty chunk. */
function sink(take: (chunk: Buffer) => void): Writable {
  return new Writable({
    write(chunk: Buffer, _, done) {
      if (chunk.length > 0) take(chunk);
      done();
    },
  });
}

/** Gives `PortForward` an open socket, so that tunnels have the proxy, TLS and credentials of all other requests. */
class OverSocket extends KubeConfig {
  readonly #options: object;

  constructor(server: string, socket: Socket, headers: object) {
    super();
    this.#options = { headers, createConnection: () => socket };
    this.loadFromClusterAndUser({ name: 'cluster', server, skipTLSVerify: false }, { name: 'user' });
  }

  override async applyToHTTPSOptions(options: RequestOptions): Promise<void> {
    Object.assign(options, this.#options);
  }
}
