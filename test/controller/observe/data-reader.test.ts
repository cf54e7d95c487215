import { expect, test } from '@jest/globals';

import { readPvcs } from '../../../src/controller/observe/data-reader.ts';
import type { KubeClient, ObjectKey } from '../../../src/kube/kube-client.ts';
import { KubeError } from '../../../src/kube/kube-error.ts';
import type { DataMatch, StoreDriver } from '../../../src/stores/common/driver.ts';
import { World } from '../fakes/world.ts';

/** A store whose comparison takes `duration` milliseconds and gives `result` for every member. */
function comparing(result: DataMatch, duration = 0) {
  const world = World.healthy();
  const hashes = { count: 0, result };
  const compareData: StoreDriver['compareData'] = async (_, others) => {
    hashes.count++;
    if (duration > 0) await world.clock.sleep(duration);
    return others.map(() => hashes.result);
  };
  Object.assign(world.driver, { compareData });
  const health = async () => {
    await world.reconcile();
    return world.status().conditions?.find(({ type }) => type === 'QuorumHealthy')?.reason;
  };
  return { world, hashes, health };
}

test('a healthy cluster is compared once, however slowly, and resting polls read no hash and no PVC', async () => {
  const { world, hashes, health } = comparing({ kind: 'same' }, 4000);
  expect(await health()).toBe('Healthy');
  for (let poll = 0; poll < 3; poll++) {
    await world.clock.advance(60_000);
    expect(await health()).toBe('Healthy');
  }
  expect(hashes.count).toBe(1);
  expect(world.kube.calls.filter(({ resource }) => resource === 'persistentvolumeclaims')).toEqual([]);
});

test('a difference holds through a failed read, and a costly comparison is not repeated at once', async () => {
  const { world, hashes, health } = comparing({ kind: 'different' }, 1000);
  expect([await health(), await health(), hashes.count]).toEqual(['SplitBrain', 'SplitBrain', 1]);
  hashes.result = { kind: 'failed', cause: 'no response', isForbidden: false };
  await world.clock.advance(11_000);
  expect([await health(), hashes.count]).toEqual(['ViewsDisagree', 2]);
  hashes.result = { kind: 'same' };
  await world.clock.advance(11_000);
  expect([await health(), hashes.count]).toEqual(['Healthy', 3]);
});

const created = '2027-01-31T12:00:00Z';

const get = (async (_: unknown, { name }: ObjectKey) => {
  if (name === 'notFound' || name === 'forbidden') throw new KubeError(name, name);
  if (name === 'defect') throw new TypeError('a defect');
  return {
    metadata: { name, uid: name, resourceVersion: '1', ...(name === 'there' && { creationTimestamp: created }) },
  };
}) as KubeClient['get'];
const read = async (...names: readonly string[]) => readPvcs({ get }, 'db', names, new AbortController().signal);

test('only a 404 counts as absent, and a PVC that cannot be dated is unreadable', async () => {
  expect(Object.fromEntries(await read('there', 'notFound', 'forbidden', 'undated'))).toEqual({
    there: { createdAt: Date.parse(created) },
    notFound: 'absent',
    forbidden: 'unreadable',
    undated: 'unreadable',
  });
});

test('a PVC that is being deleted is marked', async () => {
  const metadata = {
    name: 'a',
    uid: 'a',
    resourceVersion: '1',
    creationTimestamp: created,
    deletionTimestamp: created,
  };
  const found = await readPvcs(
    { get: async () => ({ metadata }) } as Pick<KubeClient, 'get'>,
    'db',
    ['a'],
    new AbortController().signal,
  );
  expect(found.get('a')).toEqual({ createdAt: Date.parse(created), isDeleting: true });
});

test('an error that is not from the API server is not hidden', async () => {
  await expect(read('defect')).rejects.toThrow('a defect');
});
