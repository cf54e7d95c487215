import { describe, expect, test } from '@jest/globals';

import { perStore } from '../../../src/api/stores.ts';
import { AdminAccessCache } from '../../../src/controller/admin/admin-access-cache.ts';
import { isAddressed } from '../../../src/controller/admin/admin-access.ts';
import type { AddressedPod } from '../../../src/controller/admin/admin-access.ts';
import { TlsClients } from '../../../src/controller/admin/tls-clients.ts';
import { isReadable, projectCluster, projectPod } from '../../../src/controller/cache/projections.ts';
import type { ReadableCluster } from '../../../src/controller/cache/projections.ts';
import type { ReadFailure, Reading } from '../../../src/membership/model/evidence.ts';
import { ManualClock } from '../../kube/manual-clock.ts';
import { testLog } from '../../kube/test-log.ts';
import { httpResponse, ScriptedHttp } from '../../stores/scripted-http.ts';
import { FakeKube } from '../fakes/fake-kube.ts';
import { FakeHttp, FakeStore } from '../fakes/fake-store.ts';
import { pod, raftCluster, secret } from '../fakes/objects.ts';

const key = 'store/arc';
const { signal } = new AbortController();

function cluster(admin: object, metadata: object = {}, spec: object = {}): ReadableCluster {
  const projected = projectCluster(raftCluster({ spec: { admin, ...spec }, metadata }));
  if (!isReadable(projected)) throw new Error('not readable');
  return projected;
}

function addressed(ip: string): AddressedPod {
  const projected = projectPod(pod('arc-0', { ip }));
  if (!isAddressed(projected)) throw new Error('no address');
  return projected;
}

function setUp(clients?: TlsClients) {
  const clock = new ManualClock();
  const kube = new FakeKube();
  const http = new FakeHttp();
  const store = new FakeStore();
  const accesses = new AdminAccessCache(
    kube,
    clock,
    clients ?? new TlsClients(http.create),
    perStore(() => store),
    testLog(),
  );
  kube.put(secret('token', { token: 'first' }));
  const reads = () => kube.count('get', 'secrets');
  return { clock, kube, http, accesses, reads };
}

const failed = (failure: ReadFailure): readonly Reading[] => [
  { pod: 'arc-0', podUid: 'u', queriedAt: 0, respondedAt: 0, result: { kind: 'failed', failure, message: '' } },
];
const responded: readonly Reading[] = [
  {
    pod: 'arc-0',
    podUid: 'u',
    queriedAt: 0,
    respondedAt: 0,
    result: { kind: 'view', view: new FakeStore().view('arc-0') },
  },
];

const withToken = { tokenSecretRef: { name: 'token', key: 'token' }, pollInterval: '60s' };

describe('the Secrets', () => {
  test('are read once per spec, and again when the spec changes or the RaftCluster is recreated', async () => {
    const { accesses, reads } = setUp();
    const first = await accesses.of(key, cluster(withToken), signal);
    expect(await accesses.of(key, cluster(withToken), signal)).toBe(first);
    expect(reads()).toBe(1);
    await accesses.of(key, cluster(withToken, { generation: 2 }), signal);
    expect(reads()).toBe(2);
    await accesses.of(key, cluster(withToken, { generation: 2, uid: 'another' }), signal);
    expect(reads()).toBe(3);
  });

  test('are read again once when a reconcile is requested', async () => {
    const { accesses, reads } = setUp();
    await accesses.of(key, cluster(withToken), signal);
    const requested = cluster(withToken, { annotations: { 'raftcluster.dev/requestedAt': 'now' } });
    await accesses.of(key, requested, signal);
    await accesses.of(key, requested, signal);
    expect(reads()).toBe(2);
  });

  test.each<[ReadFailure, number]>([
    ['unauthorized', 2],
    ['forbidden', 2],
    ['tls', 2],
    ['timeout', 1],
    ['unreachable', 1],
    ['invalid', 1],
  ])('after a poll with %s are read %i times', async (failure, times) => {
    const { accesses, reads, clock } = setUp();
    await accesses.of(key, cluster(withToken), signal);
    await clock.advance(2000);
    accesses.recordReadings(key, failed(failure));
    await accesses.of(key, cluster(withToken), signal);
    expect(reads()).toBe(times);
  });

  test('that stay rejected are reread with backoff, but at least every ten seconds', async () => {
    const { accesses, reads, clock } = setUp();
    const at: number[] = [];
    for (let second = 0; second < 130; second++) {
      const before = reads();
      await accesses.of(key, cluster(withToken), signal);
      if (reads() > before) at.push(second);
      accesses.recordReadings(key, failed('unauthorized'));
      await clock.advance(1000);
    }
    expect(at).toEqual([0, 2, 6, 14, 24, 34, 44, 54, 64, 74, 84, 94, 104, 114, 124]);
  });

  test('that work again are reread immediately after the next rejection', async () => {
    const { accesses, reads, clock } = setUp();
    for (let times = 0; times < 4; times++) {
      await accesses.of(key, cluster(withToken), signal);
      accesses.recordReadings(key, failed('unauthorized'));
      await clock.advance(30_000);
    }
    await accesses.of(key, cluster(withToken), signal);
    accesses.recordReadings(key, responded);
    await clock.advance(30_000);
    accesses.markSuspect(key);
    await accesses.of(key, cluster(withToken), signal);
    accesses.markSuspect(key);
    await clock.advance(2000);
    const before = reads();
    await accesses.of(key, cluster(withToken), signal);
    expect(reads()).toBe(before + 1);
  });

  test('that are missing are reread until they exist', async () => {
    const { accesses, kube, clock, reads } = setUp();
    kube.remove('secrets', 'token');
    expect((await accesses.of(key, cluster(withToken), signal)).missing).toContain('does not exist');
    await clock.advance(1999);
    await accesses.of(key, cluster(withToken), signal);
    expect(reads()).toBe(1);
    kube.put(secret('token', { token: 'late' }));
    await clock.advance(1);
    const access = await accesses.of(key, cluster(withToken), signal);
    expect(access.missing).toBeUndefined();
    expect(access.readNode(addressed('10.0.0.1'), signal).token).toBe('late');
  });

  test('are forgotten with the RaftCluster, and its connections closed', async () => {
    const { accesses, reads, http } = setUp();
    await accesses.of(key, cluster(withToken), signal);
    accesses.forget(key);
    expect(http.made.map(({ closed }) => closed)).toEqual([true, true]);
    await accesses.of(key, cluster(withToken), signal);
    expect(reads()).toBe(2);
  });
});

describe('an endpoint', () => {
  test.each([
    ['10.0.0.1', {}, 'http://10.0.0.1:8000'],
    ['fd00::7', { port: 9000 }, 'http://[fd00::7]:9000'],
    ['fd00::7', { scheme: 'HTTPS' }, 'https://[fd00::7]:8000'],
  ])('of a pod at %s with %j is %s', async (ip, admin, origin) => {
    const { accesses } = setUp();
    const access = await accesses.of(key, cluster(admin), signal);
    expect(access.readNode(addressed(ip), signal).origin).toBe(origin);
  });

  test('for removals has its own connection and timeout', async () => {
    const { accesses } = setUp();
    const access = await accesses.of(key, cluster({ requestTimeout: '3s', removeTimeout: '30s' }), signal);
    const read = access.readNode(addressed('10.0.0.1'), signal);
    const removal = access.removeNode(addressed('10.0.0.1'), signal);
    expect([read.timeout, removal.timeout]).toEqual([3000, 30_000]);
    expect([read.http, removal.http]).toMatchObject([{ number: 1 }, { number: 2 }]);
    expect(read).not.toHaveProperty('token');
  });

  test('trusts the CA and expects the name that the spec gives', async () => {
    const { accesses, http, kube } = setUp();
    kube.put(secret('tls', { 'ca.crt': 'PEM' }));
    const admin = { scheme: 'HTTPS', serverName: 'arc.example', caSecretRef: { name: 'tls', key: 'ca.crt' } };
    await accesses.of(key, cluster(admin), signal);
    expect(http.made[0]?.options).toMatchObject({ tls: { ca: 'PEM', serverName: 'arc.example' }, connections: 1 });
  });
});

describe('a pod that requires authentication', () => {
  test('gets the password of the store’s default user, or of the user in the spec, in its own session', async () => {
    const { accesses, kube } = setUp();
    kube.put(secret('root', { password: 'canary' }));
    const passwordSecretRef = { name: 'root' };
    const etcd = (admin: object, generation: number) =>
      cluster({ passwordSecretRef, ...admin }, { generation }, { store: { type: 'Etcd' } });
    const access = await accesses.of(key, etcd({}, 1), signal);
    const { session } = access.readNode(addressed('10.0.0.1'), signal);
    expect(session).toMatchObject({ username: 'root', password: 'canary' });
    expect(access.removeNode(addressed('10.0.0.1'), signal).session).toBe(session);
    const named = await accesses.of(key, etcd({ username: 'operator' }, 2), signal);
    expect(named.readNode(addressed('10.0.0.1'), signal).session).toMatchObject({ username: 'operator' });
  });

  const other = { name: 'basic', key: 'root-password' };
  test.each([
    ['without a default user, it comes from the Secret', 'Weaviate', {}, 'made-up'],
    ['unless the spec names one', 'Weaviate', { username: 'named' }, 'named'],
    ['with a default user, it also comes from the Secret', 'Etcd', {}, 'made-up'],
    ['unless another password of the Secret was chosen', 'Etcd', { passwordSecretRef: other }, 'root'],
    ['or usernameKey pairs them', 'Etcd', { passwordSecretRef: { ...other, usernameKey: 'username' } }, 'made-up'],
    ['without a default user, under any key', 'Weaviate', { passwordSecretRef: other }, 'made-up'],
  ])('the username: %s', async (_, type, admin, username) => {
    const { kube, accesses } = setUp();
    kube.put(secret('basic', { username: 'made-up', password: 'canary', 'root-password': 'canary' }));
    const spec = { passwordSecretRef: { name: 'basic' }, ...admin };
    const access = await accesses.of(key, cluster(spec, {}, { store: { type } }), signal);
    const { session } = access.readNode(addressed('10.0.0.1'), signal);
    expect(session).toMatchObject({ username, password: 'canary' });
  });

  test.each([
    ['with its own name if each pod has its own certificate', 'HTTPS', '{pod}.etcd.svc', 'arc-0.etcd.svc'],
    ['with the shared name if all pods have one certificate', 'HTTPS', 'etcd.svc', undefined],
    ['with its DNS name without TLS, for mesh sidecars', 'HTTP', undefined, 'arc-0.peers.store.svc:8000'],
  ])('is queried at its IP, %s', async (_, scheme, serverName, host) => {
    const http = new ScriptedHttp(httpResponse(200, ''));
    const { accesses } = setUp(new TlsClients(() => http));
    const access = await accesses.of(key, cluster({ scheme, ...(serverName !== undefined && { serverName }) }), signal);
    const node = access.readNode(addressed('10.0.0.1'), signal);
    await node.http.send({ method: 'GET', origin: node.origin, path: '/', timeout: 1, maxBytes: 1 });
    expect(http.sent.map(({ origin, headers, peer }) => [origin, headers?.['host'], peer])).toEqual([
      [`${scheme.toLowerCase()}://10.0.0.1:8000`, host, addressed('10.0.0.1').uid],
    ]);
  });
});

describe('the permission to remove', () => {
  const leader = projectPod(pod('arc-0'));
  const successor = projectPod(pod('arc-1'));

  test.each([
    ['allowed', false, true],
    ['unsupported', false, true],
    ['forbidden', true, true],
    ['unknown', false, true],
  ] as const)(
    'after a leader reported %s, needs a probe of that leader: %s, of another: %s',
    async (kind, same, other) => {
      const { accesses } = setUp();
      const access = await accesses.of(key, cluster({}), signal);
      expect(access.mayRemove).toBe('unknown');
      access.recordPermission(leader.uid, kind);
      expect(access.mayRemove).toBe(kind);
      expect([access.needsPermissionProbe(leader.uid), access.needsPermissionProbe(successor.uid)]).toEqual([
        same,
        other,
      ]);
    },
  );

  test('is probed again after a minute if the probe was inconclusive, not in every reconcile', async () => {
    const { accesses, clock } = setUp();
    const access = await accesses.of(key, cluster({}), signal);
    access.recordPermission(leader.uid, 'unknown');
    await clock.advance(59_000);
    expect(access.needsPermissionProbe(leader.uid)).toBe(false);
    await clock.advance(1000);
    expect(access.needsPermissionProbe(leader.uid)).toBe(true);
  });
});
