import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import type { AddressInfo } from 'node:net';

import { expect, test } from '@jest/globals';

import { tunnelThrough } from '../../src/http/proxy-tunnel.ts';

type Reply = string | readonly number[];

/** The error of a tunnel through a proxy that sends one of `replies` for each message, and then nothing. */
async function failureOf(scheme: string, replies: readonly Reply[], timeout = 60_000): Promise<unknown> {
  const pending = [...replies];
  const server = createServer((peer) => {
    peer.on('error', () => undefined);
    peer.on('data', () => pending.length > 0 && peer.write(Buffer.from(pending.shift() as string)));
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  const socket = connect(port, '127.0.0.1');
  try {
    await once(socket, 'connect');
    const proxy = new URL(`${scheme}://me:canary@127.0.0.1:${port}`);
    const error = await tunnelThrough(proxy, socket, { hostname: '127.0.0.1', port }, timeout).catch((e: unknown) => e);
    expect(socket.destroyed).toBe(true);
    expect(JSON.stringify(error, Object.getOwnPropertyNames(error))).not.toContain('canary');
    return error;
  } finally {
    socket.destroy();
    server.close();
  }
}

test.each<[string, string, readonly Reply[], RegExp]>([
  ['http', 'rejects the password', ['HTTP/1.1 407 Proxy Authentication Required\r\n\r\n'], /HTTP 407/],
  ['http', 'speaks another protocol', ['SSH-2.0-OpenSSH\r\n'], /no valid HTTP response/],
  [
    'socks5',
    'rejects the password',
    [
      [5, 2],
      [1, 1],
    ],
    /authentication failed/i,
  ],
  [
    'socks5',
    'cannot reach the server',
    [
      [5, 0],
      [5, 5, 0, 1, 0, 0, 0, 0, 0, 0],
    ],
    /ConnectionRefused/,
  ],
])('the error names the cause if the %s proxy %s', async (scheme, _, replies, cause) => {
  expect(await failureOf(scheme, replies)).toMatchObject({ message: expect.stringMatching(cause) });
});

test.each(['http', 'socks5'])('a silent %s proxy causes a timeout', async (scheme) => {
  expect(await failureOf(scheme, [], 100)).toMatchObject({ code: 'UND_ERR_CONNECT_TIMEOUT' });
});
