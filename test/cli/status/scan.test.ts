import { setImmediate } from 'node:timers/promises';

import { expect, test } from '@jest/globals';

import { scan } from '../../../src/cli/commands/scan.ts';
import type { Session } from '../../../src/cli/kube/session.ts';
import { raftClusters } from '../../../src/controller/cache/resource.ts';
import { statefulSets } from '../../../src/kube/resource.ts';
import { waitUntil } from '../../testbed/wait-until.ts';
import { etcd, etcdContainer, fakeCluster } from '../fakes/fake-cluster.ts';
import { screen } from '../report/screen.ts';

const stores = 30;

/** A scan of one store per namespace, each of which waits for its entry in `waiting`. Every sleep ends at once. */
function startScan(output: string | null = 'json') {
  const waiting: (() => void)[] = [];
  const sets = Array.from({ length: stores }, (_, index) => ({
    metadata: { name: 'db', namespace: `team-${index}`, uid: String(index), resourceVersion: '1' },
    spec: { template: { spec: { containers: [{ image: 'etcd' }] } } },
  }));
  const listed = new Map<unknown, unknown>([
    [statefulSets, sets],
    [raftClusters, []],
  ]);
  const list = async (resource: unknown) =>
    listed.get(resource) ?? new Promise((_, reject) => waiting.push(() => reject(new Error('no response'))));
  const { terminal, written } = screen();
  const session = {
    api: { list },
    terminal,
    clock: { sleep: async () => {} },
    output: output ?? undefined,
  } as unknown as Session;
  return { waiting, written, verdict: scan(session, { allNamespaces: true }) };
}

test('scan keeps its concurrency limit when stores are slow', async () => {
  const { waiting } = startScan();
  await setImmediate();
  expect(waiting).toHaveLength(8);
});

test('a row is printed, aligned, while other stores are still queried', async () => {
  const { waiting, written } = startScan(null);
  await setImmediate();
  waiting[3]?.();
  await setImmediate();
  expect(written.out).toBe(
    'NAMESPACE  NAME  STORE  VOTERS  LIVE  DEAD  TOLERANCE  STATUS\n' +
      'team-3     db    etcd   -       -     -     -          Cannot query the pods.\n',
  );
});

test('a store that hangs blocks no other store, and keeps its row', async () => {
  const { waiting, written, verdict } = startScan();
  await waitUntil('all other stores', { timeout: 10_000, interval: 1 }, () => {
    for (const release of waiting.slice(1)) release();
    return waiting.length === stores;
  });
  for (const release of waiting) release();
  expect(await verdict).toBe('unknown');
  const { items } = JSON.parse(written.out) as { readonly items: readonly object[] };
  expect(items).toHaveLength(stores);
  expect(items[0]).toMatchObject({ namespace: 'team-0', notes: ['no response'] });
});

test('a TLS failure is named, and raises no doubt about quorum', async () => {
  // The pods serve plain HTTP.
  const container = { name: 'etcd', image: 'etcd', args: ['--listen-client-urls=https://0.0.0.0:2379'] };
  const { session, written } = await fakeCluster({ containers: [container], pods: [etcd, etcd] });
  expect(await scan(session, {})).toBe('unknown');
  expect(written.out).toMatch(
    /^db .* TLS fails \(AdminUnreachable\)\.\n\ndemo\/db: db-0, db-1: TLS failed: .*\)\. Set --scheme to HTTP\.$/m,
  );
  expect(written.out).not.toContain('quorum');
});

test('refused credentials are named', async () => {
  const refusing = () => [401, { code: 16, message: 'etcdserver: invalid auth token' }] as const;
  const { session, written } = await fakeCluster({ containers: [etcdContainer], pods: [refusing, refusing] });
  expect(await scan(session, {})).toBe('unknown');
  expect(written.out).toMatch(/^db .* Authentication fails \(AdminUnauthorized\)\.\n[^]*--password-secret=NAME/m);
});
