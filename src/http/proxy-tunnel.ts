import type { Socket } from 'node:net';

import { Client, errors } from 'undici';

export interface Destination {
  /** An IPv6 address has no brackets. */
  readonly hostname: string;
  readonly port: number;
}

interface Tunnel {
  readonly proxy: URL;
  readonly socket: Socket;
  readonly to: Destination;
  readonly username: string;
  readonly password: string;
}

/** The prefix of the code of an error from a proxy. The rest of the code is the cause. */
export const proxyRefusal = 'proxy: ';

/** Turns a connection to an HTTP or SOCKS5 proxy into one to `to`. Destroys the socket if that fails. */
export async function tunnelThrough(proxy: URL, socket: Socket, to: Destination, timeout: number): Promise<void> {
  const [username, password] = [decodeURIComponent(proxy.username), decodeURIComponent(proxy.password)];
  const signal = AbortSignal.timeout(timeout);
  const destroy = (): void => void socket.destroy();
  signal.addEventListener('abort', destroy);
  try {
    const cause = await (proxy.protocol === 'socks5:' ? socks5 : httpConnect)({
      proxy,
      socket,
      to,
      username,
      password,
    });
    if (cause === undefined) return;
    destroy();
    if (signal.aborted) throw new errors.ConnectTimeoutError();
    throw Object.assign(new Error(`the proxy refused the connection (${cause})`), { code: proxyRefusal + cause });
  } finally {
    signal.removeEventListener('abort', destroy);
  }
}

/** Returns the cause of a failure. As in Go, the proxy resolves the name. Few users need SOCKS, so it is loaded late. */
async function socks5({ proxy, socket, to, username, password }: Tunnel): Promise<string | undefined> {
  const { default: socks } = await import('socks');
  return socks.SocksClient.createConnection({
    command: 'connect',
    existing_socket: socket,
    proxy: { type: 5, host: proxy.hostname, port: socket.remotePort ?? 0, userId: username, password },
    destination: { host: to.hostname, port: to.port },
  }).then(
    () => undefined,
    // Only the message is kept, because the error also holds the options.
    (error: Error) => error.message,
  );
}

/** Returns the cause of a failure. */
async function httpConnect({ proxy, socket, to, username, password }: Tunnel): Promise<string | undefined> {
  const path = `${to.hostname.includes(':') ? `[${to.hostname}]` : to.hostname}:${to.port}`;
  const basic = `Basic ${Buffer.from(`${username}:${password}`).toString('base64')}`;
  const headers = { host: path, ...(username !== '' && { 'proxy-authorization': basic }) };
  const client = new Client(proxy.origin, { connect: (_, callback) => queueMicrotask(() => callback(null, socket)) });
  return client.connect({ path, headers }).then(
    ({ statusCode }) => (statusCode === 200 ? undefined : `HTTP ${statusCode}`),
    () => 'no valid HTTP response',
  );
}
