import { expect, test } from '@jest/globals';

import { raftClusterSpec } from '../../../src/api/raftcluster.ts';
import { stores } from '../../../src/api/stores.ts';
import { AdminAccess } from '../../../src/controller/admin/admin-access.ts';
import { projectPod } from '../../../src/controller/cache/projections.ts';
import { createMessaging } from '../../../src/messaging/client.ts';
import { ManualClock } from '../../kube/manual-clock.ts';
import { FakeServer } from '../../messaging/fake-server.ts';
import { certificate } from '../../ports/self-signed.ts';
import type { Certificate } from '../../ports/self-signed.ts';
import { httpResponse, ScriptedHttp } from '../../stores/scripted-http.ts';
import { FakeStore } from '../fakes/fake-store.ts';
import { pod } from '../fakes/objects.ts';

const root = certificate({ commonName: 'root' });
const valid = certificate({ commonName: 'nats', issuer: root });
const [hour, day] = [3_600_000, 86_400_000];
const { signal } = new AbortController();
const connect = createMessaging();

/** A NATS pod whose monitor port has no TLS, and always responds. */
async function natsWith({ cert, key }: Certificate, tls: string, ca?: string) {
  const server = await FakeServer.start({ tls: { cert, key, isFirst: tls === 'HandshakeFirst' } });
  const nats = { tls, port: server.target().port };
  const { admin } = raftClusterSpec.parse({
    store: { type: 'Nats' },
    members: [{ statefulSet: 'arc' }],
    admin: { nats },
    removal: { mode: 'Observe' },
  });
  const [driver, http, clock] = [new FakeStore(), new ScriptedHttp(httpResponse(200, '')), new ManualClock()];
  const access = new AdminAccess({
    store: stores.Nats,
    driver,
    admin,
    credentials: { kind: 'read', ...(ca !== undefined && { ca }) },
    clients: { reads: http, removals: http },
    clock,
    connectMessaging: (target) => connect({ ...target, timeout: 30_000 }),
  });
  const polled = { ...projectPod(pod('arc-0')), ip: '127.0.0.1' };
  const poll = async () => {
    await access.checkCertificates([polled], signal);
    const result = access.certificates.vet(polled, { kind: 'view', view: driver.view('arc-0') });
    return result.kind === 'view' ? 'ok' : result.message;
  };
  return { server, access, clock, poll, report: access.readNode(polled, signal).onCertificates };
}

test.each(['Enabled', 'HandshakeFirst'])('with TLS %s, polls share one handshake and send nothing', async (tls) => {
  const { server, access, poll } = await natsWith(valid, tls, root.cert);
  expect([await poll(), await poll(), await poll()]).toEqual(['ok', 'ok', 'ok']);
  await server.disconnected();
  expect([server.sockets.length, server.lines]).toEqual([1, []]);
  expect(access.certificates.status).toMatchObject([{ subject: 'nats', state: 'Valid' }, { subject: 'root' }]);
});

test.each([
  [
    'has expired',
    certificate({ commonName: 'nats', issuer: root, until: '210101' }),
    '"nats" expired at 2021-01-01T23:59:59Z',
  ],
  ['is from another CA', certificate({ commonName: 'nats' }), 'signed by an unknown CA'],
])('a pod is not live if the certificate of its client port %s', async (_, served, message) => {
  expect(await (await natsWith(served, 'Enabled', root.cert)).poll()).toContain(message);
});

test('a CA that is missing from the spec says nothing about the store', async () => {
  expect(await (await natsWith(valid, 'Enabled')).poll()).toBe('ok');
});

test('without TLS settings, the expiry that the server reports counts, and an unrelated reload hides no warning', async () => {
  const { server, access, clock, poll, report } = await natsWith(valid, 'Disabled');
  const { wall } = clock.now();
  const notAfter = wall + hour;
  report?.([{ loadedAt: wall - day, notAfter }]);
  report?.([{ loadedAt: wall, notAfter }]);
  expect([await poll(), access.certificates.status]).toMatchObject(['ok', [{ pod: 'arc-0', state: 'Expiring' }]]);
  await clock.advance(hour + 1000);
  expect(await poll()).toContain('The server certificate expired at');
  report?.([{ loadedAt: clock.now().wall, notAfter: wall + day }]);
  expect([await poll(), server.sockets]).toEqual(['ok', []]);
});
