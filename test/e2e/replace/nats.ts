/** A scene on NATS ends by reading every message and consumer position back. Its R1 streams are on the first pod. */
import { expect } from '@jest/globals';

import { waitUntil } from '../../testbed/wait-until.ts';
import { expectSafe } from '../harness/invariants/unsafe.ts';
import { measurePause } from '../harness/traffic/measure-pause.ts';
import { asNats } from '../harness/stores/nats-store.ts';
import type { Scene } from '../harness/scene.ts';
import { Site } from './site.ts';

async function start(scene: Scene, rights: 'namespace' | 'cluster' = 'namespace'): Promise<Site> {
  const site = await Site.start(scene, { rights });
  const orders = asNats(site.store).data.stream('ORDERS');
  site.measuresWith(() => measurePause(scene, async () => orders.write()));
  return site;
}

/** A read through a client could be served by another replica, so this compares the pod's own copies. */
async function expectRefilled(site: Site, pod: string): Promise<void> {
  const store = asNats(site.store);
  await site.expectWhole(pod);
  await store.data.stopWriting();
  await waitUntil(`every replica on ${pod}`, { timeout: 60_000, interval: 500 }, async () => {
    for (const name of ['ORDERS', 'INVOICES', 'KV_carts', 'KV_rates'])
      expect(await store.messagesOn(pod, name)).toBeGreaterThanOrEqual(store.data.stream(name).acknowledged);
    return true;
  });
}

export async function natsLeaderMoves(scene: Scene): Promise<void> {
  const site = await start(scene);
  await site.changeStorageClass();
  await site.store.leadBy('arc-1');
  await site.replace('arc-1');
  expect(await site.storageClassOf('arc-1')).toBe('fast');
  await expectRefilled(site, 'arc-1');
}

export async function natsDamaged(scene: Scene): Promise<void> {
  const site = await start(scene);
  await site.expectRefused('arc-0', /may not get back.*RECEIPTS.*AUDIT/s);
  await site.damage('arc-2', true);
  await site.expectRefused('arc-2', /The real run needs --no-backup\./);
  // A wrong mount or `store_dir` gives the same error, so only the full report offers the replacement.
  const status = 'kubectl raft status arc';
  expect(await site.admin.until(status, 1, /is not a directory.*add -o wide/s)).not.toContain('raft replace');
  await site.replace('arc-2', await site.admin.advisedOn(`${status} -o wide`, 'arc-2'));
  await expectRefilled(site, 'arc-2');
}

export async function natsOnlyCopyOnDeadNode(scene: Scene): Promise<void> {
  const site = await start(scene, 'cluster');
  const { data } = asNats(site.store);
  await site.loseNode('arc-0', 'Terminating');
  await site.expectRefused('arc-0', /No running pod has a copy of BILLING.RECEIPTS, ORDERS.AUDIT\./);
  for (const name of ['AUDIT', 'RECEIPTS']) data.forget(data.stream(name));
  const output = await site.replace('arc-0', `${await site.commandFor('arc-0')} --accept-data-loss`);
  expectSafe(output).not.toContain('To delete it');
  await expectRefilled(site, 'arc-0');
}
