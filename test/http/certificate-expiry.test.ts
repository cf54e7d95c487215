import { afterEach, expect, test } from '@jest/globals';

import { createHttpClient } from '../../src/http/client.ts';
import { ConnectionPool } from '../../src/http/connection-pool.ts';
import type { HttpRequest } from '../../src/ports/http.ts';
import { ManualClock } from '../kube/manual-clock.ts';
import { HttpServer } from '../ports/http-server.ts';
import { certificate } from '../ports/self-signed.ts';

/** TLS goes by the real time, so only the pool's clock reaches this. */
const notAfter = new Date('2045-01-01');
const cleanups: (() => Promise<void>)[] = [];

afterEach(async () => void (await Promise.all(cleanups.splice(0).map((cleanup) => cleanup()))));

/** A connection, a second before the certificate of `expiring` ends. */
async function connected(expiring: string) {
  const dates = (role: string) => (role === expiring ? { notAfter } : {});
  const root = certificate({ commonName: 'root', ...dates('CA') });
  const served = certificate({ issuer: root, ...dates('server') });
  const { cert, key } = certificate({ issuer: root, ...dates('client') });
  const server = await HttpServer.start({ cert: served.cert, key: served.key, ca: root.cert, requestCert: true });
  const clock = new ManualClock();
  await clock.advance(notAfter.getTime() - clock.now().wall);
  const options = { connections: 1, connectTimeout: 20_000, forPolls: true, tls: { ca: root.cert, cert, key } };
  const client = createHttpClient(options, new ConnectionPool(undefined, clock));
  cleanups.push(
    () => client.close(),
    () => server.stop(),
  );
  const request: HttpRequest = { method: 'GET', origin: server.origin, path: '/', timeout: 30_000, maxBytes: 100 };
  await client.send(request);
  return { server, clock, client, request };
}

test.each(['server', 'CA', 'client'])('a connection ends with the %s certificate, and only once', async (role) => {
  const { server, clock, client, request } = await connected(role);
  await clock.advance(999);
  await client.send(request);
  expect(server.fullHandshakes).toBe(1);
  await clock.advance(1);
  expect(await client.sendNow(request, () => true)).toEqual({ notSent: 'noOpenConnection' });
  await client.send(request);
  await client.send(request);
  expect([server.connections, server.fullHandshakes]).toEqual([2, 2]);
});

test('a resumed session ends with the certificate of the handshake that began it', async () => {
  const { server, clock, client, request } = await connected('server');
  for (const socket of server.sockets) socket.destroy();
  await client.send(request);
  expect([server.connections, server.fullHandshakes]).toEqual([2, 1]);
  await clock.advance(1000);
  await client.send(request);
  expect(server.fullHandshakes).toBe(2);
});
