/** One of a stream's three copies has lost a block file, and leads. The others must survive everything that we do. */
import { expect } from '@jest/globals';

import { loseBlock, SMALL_BLOCKS } from '../../testbed/nats-blocks.ts';
import { waitUntil } from '../../testbed/wait-until.ts';
import { Guard } from '../disruption/guarded.ts';
import { expectSafe } from '../harness/invariants/unsafe.ts';
import { measurePause } from '../harness/traffic/measure-pause.ts';
import { asNats } from '../harness/stores/nats-store.ts';
import type { NatsStore } from '../harness/stores/nats-store.ts';
import type { NatsStream } from '../harness/traffic/nats-stream.ts';
import { NatsUser } from '../harness/users/nats-user.ts';
import type { Scene } from '../harness/scene.ts';
import { Site } from './site.ts';

const waitOptions = { timeout: 90_000, interval: 500 };
const holders = ['arc-0', 'arc-1', 'arc-3'];
const { maxBytes, messages, size } = SMALL_BLOCKS;

export async function natsShortCopy(scene: Scene): Promise<void> {
  const site = await Site.start(scene, { replicas: 4, options: { nats: { dataOn: 0 } } });
  const { raft, admin } = site;
  const [store, guard, user] = [asNats(site.store), new Guard(scene), new NatsUser(scene, raft)];
  const ledger = await store.data.add({ name: 'LEDGER', on: [0, 1, 3], maxBytes });
  await ledger.writeMany(messages - ledger.acknowledged, size);
  const busy = await store.data.add({ name: 'BUSY', on: [0, 1, 3] });
  store.data.keepWriting(busy);
  site.measuresWith(() => measurePause(scene, async () => busy.write()));
  await allCopiesAreFull(store, ledger);
  await shorten(scene, store, ledger);
  const fuller = /has\s+messages\s+that\s+arc-0\s+lacks.*ORDERS\/LEDGER/s;

  await site.expectRefused('arc-1', fuller);
  await admin.until('kubectl raft restart sts/arc --yes', 1, fuller);
  await user.planReplicas(3);
  await raft.conditionIs('Stalled', { reason: 'ScalingBlocked', message: /Cannot move ORDERS\/LEDGER: arc-0 lacks/ });
  await user.planReplicas(4);
  await raft.conditionIs('Scaled', { status: 'True' });
  await raft.conditionIs('Ready', { reason: 'VoterNotLive', message: /Messages are missing on arc-0/ });
  const pods = store.uidsOf(holders);
  await store.restartAll();
  await raft.conditionIs('DisruptionGuarded', { message: fuller });
  await scene.pollsLater(1);
  expectSafe({ pods: store.uidsOf(holders), evacuated: store.evacuated }).toEqual({ pods, evacuated: [] });

  await site.replace('arc-0', await site.advisedFor('arc-0'));
  await guard.rolledOut();
  await allCopiesAreFull(store, ledger);
  await raft.conditionIs('Ready', { status: 'True', reason: 'Healthy' });
}

async function shorten(scene: Scene, store: NatsStore, ledger: NatsStream): Promise<void> {
  const claims = scene.suite.bed.run.folder('claims', scene.namespace);
  await store.downUntil('arc-0', async () => loseBlock(claims, 'arc-0', ledger.name));
  await store.leadBy('arc-0');
  await waitUntil('arc-0 to lead the stream', waitOptions, async () => {
    if ((await ledger.servers())[0] === 'arc-0') return true;
    await ledger.client.call(`$JS.API.STREAM.LEADER.STEPDOWN.${ledger.name}`, { placement: { preferred: 'arc-0' } });
    return false;
  });
  expect(await store.messagesOn('arc-0', ledger.name)).toBeLessThan(messages);
}

async function allCopiesAreFull(store: NatsStore, { name, acknowledged }: NatsStream): Promise<void> {
  await waitUntil(`every copy of ${name}`, waitOptions, async () => {
    for (const pod of holders) expect(await store.messagesOn(pod, name)).toBeGreaterThanOrEqual(acknowledged);
    return true;
  });
}
