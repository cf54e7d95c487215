import { once } from 'node:events';
import { isIPv4 } from 'node:net';
import type { Socket } from 'node:net';

import { errors } from 'undici';

export interface Destination {
  /** An IPv6 address has no brackets. */
  readonly hostname: string;
  readonly port: number;
}

/** Turns a connection to an HTTP or SOCKS5 proxy into one to `to`. Destroys the socket if that fails. */
export async function tunnelThrough(proxy: URL, socket: Socket, to: Destination, timeout: number): Promise<void> {
  const closed = new AbortController();
  const onClose = (): void => closed.abort();
  socket.once('close', onClose).once('end', onClose);
  const signal = AbortSignal.any([closed.signal, AbortSignal.timeout(timeout)]);
  const read: Read = async (length) => {
    for (;;) {
      const bytes: unknown = socket.read(length);
      if (Buffer.isBuffer(bytes) && bytes.length === length) return bytes;
      await once(socket, 'readable', { signal });
    }
  };
  const login = [proxy.username, proxy.password].map((part) => decodeURIComponent(part));
  try {
    await (proxy.protocol === 'socks5:' ? socks5 : httpConnect)(socket, read, to, proxy.username ? login : []);
  } catch (error) {
    const cause = closed.signal.aborted ? refused('closed') : signal.aborted ? new errors.ConnectTimeoutError() : error;
    socket.destroy();
    throw cause;
  } finally {
    socket.off('close', onClose).off('end', onClose);
  }
}

type Read = (length: number) => Promise<Buffer>;

/** RFC 1928 and RFC 1929. As in Go, the proxy resolves the name. */
async function socks5(socket: Socket, read: Read, to: Destination, login: readonly string[]): Promise<void> {
  const counted = (text: string): number[] => [Buffer.byteLength(text), ...Buffer.from(text)];
  socket.write(Buffer.from(login.length > 0 ? [5, 2, 0, 2] : [5, 1, 0]));
  const [version, method] = await read(2);
  if (version !== 5) throw refused('not SOCKS5');
  if (method === 2 && login.length > 0) {
    socket.write(Buffer.from([1, ...login.flatMap(counted)]));
    if ((await read(2))[1] !== 0) throw refused('wrong username or password');
  } else if (method !== 0) throw refused('authentication required');
  const { hostname, port } = to;
  const address = isIPv4(hostname)
    ? [1, ...hostname.split('.').map(Number)]
    : hostname.includes(':')
      ? [4, ...bytesOfIpv6(hostname)]
      : [3, ...counted(hostname)];
  socket.write(Buffer.from([5, 1, 0, ...address, port >> 8, port & 0xff]));
  const [, reply, , type] = await read(4);
  if (reply !== 0) throw refused(`SOCKS5 reply ${reply}`);
  // The address and port that the proxy has bound.
  await read((type === 1 ? 4 : type === 4 ? 16 : (await read(1)).readUInt8()) + 2);
}

/** `address` is in the canonical form of a URL, which has no dotted part. */
function bytesOfIpv6(address: string): Buffer {
  const [head = '', tail = ''] = address.split('::').map((half) =>
    half
      .split(':')
      .map((group) => group.padStart(4, '0'))
      .join(''),
  );
  return Buffer.from(head + tail.padStart(32 - head.length, '0'), 'hex');
}

const maxHeadLength = 16 * 1024;

async function httpConnect(socket: Socket, read: Read, to: Destination, login: readonly string[]): Promise<void> {
  const authority = `${to.hostname.includes(':') ? `[${to.hostname}]` : to.hostname}:${to.port}`;
  const basic = Buffer.from(login.join(':')).toString('base64');
  const authorization = basic === '' ? '' : `Proxy-Authorization: Basic ${basic}\r\n`;
  socket.write(`CONNECT ${authority} HTTP/1.1\r\nHost: ${authority}\r\n${authorization}\r\n`);
  let head = '';
  while (!/\n\r?\n$/.test(head.slice(-3))) {
    if (head.length > maxHeadLength) throw refused('not HTTP');
    head += (await read(1)).toString('latin1');
  }
  const status = /^HTTP\/1\.[01] (\d{3})/.exec(head)?.[1];
  if (status !== '200') throw refused(status === undefined ? 'not HTTP' : `HTTP ${status}`);
}

/** The prefix of the code of an error from a proxy. The rest of the code is the cause. */
export const proxyRefusal = 'proxy: ';

function refused(cause: string): Error {
  return Object.assign(new Error(`the proxy refused the connection (${cause})`), { code: proxyRefusal + cause });
}
