import { expect, test } from '@jest/globals';

import { perStore } from '../../../src/api/stores.ts';
import { AdminAccessCache } from '../../../src/controller/admin/admin-access-cache.ts';
import { reviewInterval } from '../../../src/controller/admin/certificate-watch.ts';
import { TlsClients } from '../../../src/controller/admin/tls-clients.ts';
import { isReadable, projectCluster } from '../../../src/controller/cache/projections.ts';
import { KubeError } from '../../../src/kube/kube-error.ts';
import type { KubeErrorCode } from '../../../src/kube/kube-error.ts';
import { ManualClock } from '../../kube/manual-clock.ts';
import { testLog } from '../../kube/test-log.ts';
import { FakeKube } from '../fakes/fake-kube.ts';
import { FakeHttp, FakeStore } from '../fakes/fake-store.ts';
import { raftCluster, secret } from '../fakes/objects.ts';

const key = 'store/arc';
const { signal } = new AbortController();

/** A RaftCluster with TLS whose Secret works, and is due to be reread. */
async function due() {
  const admin = { scheme: 'HTTPS', tokenSecretRef: { name: 'token', key: 'token' } };
  const cluster = projectCluster(raftCluster({ spec: { admin } }));
  if (!isReadable(cluster)) throw new Error('not readable');
  const [clock, kube, log] = [new ManualClock(), new FakeKube(), testLog()];
  const drivers = perStore(() => new FakeStore());
  const accesses = new AdminAccessCache(kube, clock, new TlsClients(new FakeHttp().create), drivers, log);
  kube.put(secret('token', { token: 'first' }));
  const first = await accesses.of(key, cluster, signal);
  await clock.advance(reviewInterval);

  /** Reconciles with an API server that fails with `code`, or works, and then lets `pause` milliseconds pass. */
  const reconcile = async (code: KubeErrorCode | undefined, pause = 30_000) => {
    kube.before = async () => (code ? Promise.reject(new KubeError(code, `GET secrets: ${code}`)) : undefined);
    const access = await accesses.of(key, cluster, signal);
    await clock.advance(pause);
    return access;
  };
  return { accesses, clock, kube, log, first, reconcile };
}

test('a failed reread keeps the credentials, and is retried after 30 seconds', async () => {
  const { accesses, clock, kube, first, reconcile } = await due();
  const failedAt = clock.now().monotonic;
  expect(await reconcile('unavailable', 0)).toBe(first);
  expect(accesses.retryAt(key)).toBe(failedAt + 30_000);
  kube.put(secret('token', { token: 'second' }));
  await clock.advance(29_999);
  expect(await reconcile(undefined, 1)).toBe(first);
  expect(await reconcile(undefined)).not.toBe(first);
  expect(accesses.retryAt(key)).toBe(Infinity);
});

test('a failed reread is logged once for each cause, and again after a read has succeeded', async () => {
  const { accesses, log, reconcile } = await due();
  for (const code of ['timeout', 'timeout', 'unavailable', 'timeout'] as const) await reconcile(code);
  await reconcile(undefined, reviewInterval);
  expect(accesses.retryAt(key)).toBe(Infinity);
  await reconcile('timeout');
  expect(log.lines).toEqual(
    ['timeout', 'unavailable', 'timeout'].map((code) => ({
      level: 'warn',
      fields: { raftCluster: key, code, error: `GET secrets: ${code}` },
      message: expect.stringContaining('Cannot reread the Secrets'),
    })),
  );
});

test('a failed reread is not logged if the reconcile was cancelled', async () => {
  const { log, reconcile } = await due();
  await reconcile('aborted');
  expect(log.lines).toEqual([]);
});

test('a failed reread is an error once the store rejects the credentials', async () => {
  const { accesses, reconcile } = await due();
  await reconcile('unavailable', 0);
  accesses.markSuspect(key);
  await expect(reconcile('unavailable')).rejects.toThrow('unavailable');
});
