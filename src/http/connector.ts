import { isIP, type Socket } from 'node:net';
import {
  checkServerIdentity,
  createSecureContext,
  TLSSocket,
  type PeerCertificate,
  type SecureContext,
} from 'node:tls';
import { buildConnector, type ProxyAgent } from 'undici';
import { certificatesIn, type Certificate } from '../ports/certificates.ts';
import type { HttpClientOptions, TlsOptions } from '../ports/http.ts';
import { noteHandshake } from './handshakes.ts';
import { tunnelThrough } from './proxy-tunnel.ts';

/** Milliseconds of silence before TCP keep-alive probes begin. Ten lost probes, 1 s apart, close the socket. */
const probeAfter = 30_000;

/** Shared by the clients for polls and actions. Parsed certificates take about 50 kB, so only open sockets keep them. */
const contexts = new WeakMap<TlsOptions, WeakRef<SecureContext>>();
const defaultTls: TlsOptions = {};

/** Opens the sockets of one client, all with the same CA and client certificate. */
export class Connector {
  readonly options: HttpClientOptions;
  #plain: buildConnector.connector | undefined;
  #ownCertificates: readonly Certificate[] | undefined;

  constructor(options: HttpClientOptions) {
    this.options = options;
  }

  /** The client certificate and its chain. */
  get ownCertificates(): readonly Certificate[] {
    return (this.#ownCertificates ??= certificatesIn(this.options.tls?.cert));
  }

  /** Resumes `session` if the server agrees. A resumed session skips certificate checks: pass only this server's own. */
  connect(to: buildConnector.Options, callback: buildConnector.Callback, session?: Buffer): void {
    const { proxy } = this.options;
    if (proxy === undefined) return this.#connectDirectly(to, callback, session);
    void this.#connectThrough(new URL(proxy), to).then(
      // oxlint-disable-next-line promise/no-callback-in-promise -- undici takes a callback
      (socket) => callback(null, socket),
      // oxlint-disable-next-line promise/no-callback-in-promise -- as above
      (error: Error) => callback(error, null),
    );
  }

  /** A socket to the server of `url`, through the proxy if there is one. */
  async open(url: URL): Promise<Socket> {
    return socketOf((callback) => this.connect(endpointOf(url), callback));
  }

  async #connectThrough(proxy: URL, to: buildConnector.Options): Promise<Socket> {
    const connect = buildConnector(this.proxyOptions().proxyTls);
    const socket = await socketOf((callback) => connect(endpointOf(proxy), callback));
    const destination = { hostname: to.hostname, port: Number(to.port || defaultPorts[to.protocol]) };
    await tunnelThrough(proxy, socket, destination, this.options.connectTimeout);
    if (to.protocol !== 'https:') return socket;
    return socketOf((callback) => this.#connectDirectly({ ...to, httpSocket: socket }, callback)).catch(
      (error: unknown) => {
        socket.destroy();
        throw error;
      },
    );
  }

  #connectDirectly(to: buildConnector.Options, callback: buildConnector.Callback, session?: Buffer): void {
    if (to.protocol !== 'https:') return (this.#plain ??= buildConnector(this.#socketOptions()))(to, callback);
    const { serverName, insecureSkipVerify } = this.options.tls ?? {};
    // undici returns the socket before its handshake, although its types do not say so.
    const connect: (...call: Parameters<buildConnector.connector>) => unknown = buildConnector({
      ...this.#socketOptions(),
      ...identity(serverName),
      ...defined({ session }),
      rejectUnauthorized: insecureSkipVerify !== true,
      secureContext: this.#secureContext(),
      // undici's cache is keyed by server name alone.
      maxCachedSessions: 0,
    });
    // undici would take the server name from `host`.
    const socket = connect(isIP(serverName ?? '') === 0 ? to : { ...to, host: '' }, (...result) => {
      result[1]?.on('error', closeOnAlert);
      callback(...result);
    });
    if (socket instanceof TLSSocket) noteHandshake(socket);
  }

  /** As in Go, the CA also verifies the proxy. The client certificate is for the server alone. */
  proxyOptions(): Pick<ProxyAgent.Options, 'requestTls' | 'proxyTls'> {
    const { tls = {} } = this.options;
    const { cert, key, serverName, insecureSkipVerify } = tls;
    const proxyTls = { ...this.#socketOptions(), ...trust(tls), rejectUnauthorized: insecureSkipVerify !== true };
    return { proxyTls, requestTls: { ...proxyTls, ...defined({ cert, key }), ...identity(serverName) } };
  }

  #socketOptions(): buildConnector.BuildOptions {
    // HTTP/1.1 only (docs/development/decisions/0001): the pools count one request for each connection.
    return { allowH2: false, timeout: this.options.connectTimeout, keepAlive: true, keepAliveInitialDelay: probeAfter };
  }

  #secureContext(): SecureContext {
    const { tls = defaultTls } = this.options;
    const context =
      contexts.get(tls)?.deref() ??
      createSecureContext({ ...trust(tls), ...defined({ cert: tls.cert, key: tls.key }) });
    contexts.set(tls, new WeakRef(context));
    return context;
  }
}

const defaultPorts: Readonly<Record<string, string>> = { 'http:': '80', 'https:': '443', 'socks5:': '1080' };

function endpointOf({ protocol, host, hostname, port }: URL): buildConnector.Options {
  return { protocol, host, hostname: hostname.replace(/^\[|\]$/g, ''), port: port || (defaultPorts[protocol] ?? '') };
}

async function socketOf(connect: (callback: buildConnector.Callback) => void): Promise<Socket> {
  return new Promise((resolve, reject) => connect((...[error, socket]) => (error ? reject(error) : resolve(socket))));
}

/** An IP address is verified, but TLS does not allow it as a server name. */
function identity(serverName: string | undefined): object {
  if (serverName === undefined || isIP(serverName) === 0) return defined({ servername: serverName });
  return { checkServerIdentity: (_: string, peer: PeerCertificate) => checkServerIdentity(serverName, peer) };
}

/**
 * A TLS 1.3 server rejects a client certificate after the handshake, with an alert. Node.js leaves the socket open, and
 * undici would then report only the close that follows.
 */
function closeOnAlert(this: { destroy(): void }, error: NodeJS.ErrnoException): void {
  if (error.code?.includes('_ALERT_') === true) this.destroy();
}

/** As in Go, every certificate in `ca` is trusted, including an intermediate without its issuer. */
function trust({ ca }: TlsOptions): object {
  return ca === undefined ? {} : { ca, allowPartialTrustChain: true };
}

function defined(options: object): object {
  return Object.fromEntries(Object.entries(options).filter(([, value]) => value !== undefined));
}
