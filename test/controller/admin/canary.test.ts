import { expect, test } from '@jest/globals';

import { createHttpClient } from '../../../src/http/client.ts';
import { createEtcdDriver } from '../../../src/stores/etcd/driver.ts';
import { leaksIn } from '../../e2e/harness/invariants/leaks.ts';
import { HttpServer } from '../../ports/http-server.ts';
import { selfSigned } from '../../ports/self-signed.ts';
import { httpResponse } from '../../stores/scripted-http.ts';
import { FakeEtcd } from '../../stores/etcd/fake-etcd.ts';
import { secret } from '../fakes/objects.ts';
import { World } from '../fakes/world.ts';

const password = 'canary/root+password=of&32?characters';
const token = 'canary-token-of-etcd.4711';

/** An etcd that issues a token, and rejects every other request with an error that echoes it. */
const echoing = () =>
  new FakeEtcd((path, _, { headers, body }) =>
    path === '/v3/auth/authenticate' && !body?.includes('wrong')
      ? httpResponse(200, { token })
      : httpResponse(400, { code: 3, message: `no: ${headers?.['authorization']} ${body}` }),
  );

test('neither a password nor its token appears in a log line, event or status, even if etcd echoes them', async () => {
  const driver = createEtcdDriver();
  const servers: FakeEtcd[] = [];
  const http = (): FakeEtcd => {
    const etcd = echoing();
    servers.push(etcd);
    return etcd;
  };
  const world = World.healthy({
    store: { type: 'Etcd' },
    admin: { passwordSecretRef: { name: 'root', key: 'password' } },
  });
  world.kube.put(secret('root', { password }));
  await world.settleAt(4);
  world.store.remove = async (node, _, mayStillSend) => driver.remove({ ...node, http: http() }, '1f', mayStillSend);
  await world.reconcile();
  await world.reconcile();
  world.store.reading = async (_, node) => driver.read({ ...node, http: http() });
  await world.reconcile();
  await world.reconcile();
  const sent = JSON.stringify(servers.flatMap((etcd) => etcd.sent));
  expect(leaksIn(sent, [password, token])).not.toEqual([]);
  const shown = JSON.stringify([world.log.lines, world.events, world.status(), await world.series()]);
  expect(shown).toContain('***');
  expect(leaksIn(shown, [password, token])).toEqual([]);
});

const { cert, key } = selfSigned();

test.each([
  ['belongs to another certificate', selfSigned().key],
  ['is truncated', key.slice(0, 90)],
  ['has no PEM markers', 'canary-of-a-private-key'],
])('a client private key that %s appears nowhere, although it makes every connection fail', async (_, given) => {
  const world = World.healthy({
    store: { type: 'Etcd' },
    admin: { scheme: 'HTTPS', clientCertificateSecretRef: { name: 'client' } },
  });
  world.kube.put(secret('client', { 'tls.crt': cert, 'tls.key': given }));
  await world.reconcile();
  const options = world.http.made.map((client) => client.options).find(({ tls }) => tls?.key !== undefined);
  expect(options?.tls?.key).toBe(given.trim());
  const etcd = await HttpServer.start({ cert, key });
  const http = createHttpClient({ connections: 1, connectTimeout: 5_000, ...options });
  const refused = await createEtcdDriver().read({ http, origin: etcd.origin, timeout: 5_000 });
  await Promise.all([http.close(), etcd.stop()]);
  world.store.reading = () => refused;
  await world.reconcile();
  await world.reconcile();
  const shown = JSON.stringify([world.log.lines, world.events, world.status(), await world.series()]);
  expect(shown).toContain('TLS failed');
  expect(leaksIn(shown, [given])).toEqual([]);
});
