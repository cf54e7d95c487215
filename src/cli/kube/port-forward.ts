import type { RequestOptions } from 'node:https';
import { Duplex, PassThrough, Writable } from 'node:stream';

import { KubeConfig, PortForward } from '@kubernetes/client-node';

import type { Authorization, KubeConnection } from '../../kube/kube-config.ts';
import { pods } from '../../kube/resource.ts';
import { CommandError, messageOf } from '../io/outcome.ts';
import { Forbidden } from './api.ts';

export interface PodPort {
  readonly namespace: string;
  readonly pod: string;
  readonly port: number;
}

/** Opens one TCP connection to a pod through the API server. Throws `Forbidden` or `CommandError`. */
export type Forward = (to: PodPort) => Promise<Tunnel>;

/** Milliseconds for the WebSocket handshake, which passes the API server, the kubelet and the container runtime. */
const handshakeTimeout = 10_000;

export function portForwarder(connection: KubeConnection): Forward {
  return async (to) => {
    const forwarder = new PortForward(new AuthorizedConfig(connection, await connection.authorize(false)));
    const tunnel = new Tunnel();
    try {
      await tunnel.attach(forwarder, to);
      return tunnel;
    } catch (error) {
      const cause = messageOf(error);
      if (!cause.endsWith('response: 403')) throw new CommandError(`Port forwarding failed: ${cause}.`);
      // A WebSocket starts with GET. Kubernetes 1.35 and newer also require create.
      throw new Forbidden({
        verb: 'get and create',
        resource: pods,
        subresource: 'portforward',
        namespace: to.namespace,
      });
    }
  };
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

/** Gives `PortForward` the proxy and credentials of all other requests, so that an exec plugin runs only once. */
class AuthorizedConfig extends KubeConfig {
  readonly #headers: Authorization['headers'];

  constructor({ server, proxy, userAgent = '' }: KubeConnection, { headers, tls = {} }: Authorization) {
    super();
    this.#headers = { ...headers, 'user-agent': userAgent };
    const { ca, cert, key, serverName, insecureSkipVerify = false } = tls;
    const base64 = (pem: string) => Buffer.from(pem).toString('base64');
    const cluster = {
      name: 'cluster',
      server: server.replace(/\/$/, ''),
      skipTLSVerify: insecureSkipVerify || server.startsWith('http:'),
      ...(ca !== undefined && { caData: base64(ca) }),
      ...(serverName !== undefined && { tlsServerName: serverName }),
      ...(proxy !== undefined && { proxyUrl: proxy }),
    };
    const pair = cert !== undefined && key !== undefined && { certData: base64(cert), keyData: base64(key) };
    this.loadFromClusterAndUser(cluster, { name: 'user', ...pair });
  }

  override async applyToHTTPSOptions(options: RequestOptions): Promise<void> {
    await super.applyToHTTPSOptions(options);
    Object.assign(options, { headers: this.#headers, handshakeTimeout });
  }
}
