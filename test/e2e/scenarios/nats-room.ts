/** Scale-downs of NATS servers that are nearly full, and servers that are. */
import { expect } from '@jest/globals';

import { buildNatsCli } from '../../testbed/build/nats.ts';
import { testUserOf } from '../../testbed/nats-accounts.ts';
import { waitUntil } from '../../testbed/wait-until.ts';
import { expectSafe } from '../harness/invariants/unsafe.ts';
import { type HealthyNats, healthyNats, onNats } from '../harness/stores/nats-scenario.ts';
import type { NatsStream, StreamPlan } from '../harness/traffic/nats-stream.ts';
import { runAsUser } from '../harness/users/runbook.ts';
import { ids, type Scene } from '../harness/scene.ts';

const [kib, mib, gib] = [2 ** 10, 2 ** 20, 2 ** 30];

export const roomForData = onNats('2.15', 'room: twenty streams of 1 MiB block 5→3, and fifteen fit', async (scene) => {
  const nats = await healthyNats(scene, 5, { dataOn: 0, maxFileStore: 18 * mib });
  const streams = await addSpread(nats, 20);
  await Promise.all(streams.map((stream) => stream.writeMany(4, 256 * kib)));
  await blocksThenFits(scene, nats, streams, 15, /could need 21 MiB of file storage.* limit is 18 MiB/);
});

export const roomForReservations = onNats(
  '2.15',
  'room: twelve reservations of 1 GiB block 5→3, and nine fit',
  async (scene) => {
    const nats = await healthyNats(scene, 5, { dataOn: 0, maxFileStore: 10 * gib });
    const streams = await addSpread(nats, 12, { maxBytes: gib });
    await blocksThenFits(scene, nats, streams, 9, /could need 12 GiB of file storage.* limit is 10 GiB/);
  },
);

export const roomBySingleMoves = onNats(
  '2.15',
  'room: five half-full servers reach four with the moves in the status',
  async (scene) => {
    const { store, raft, user } = await healthyNats(scene, 5, { dataOn: 0, maxFileStore: 8 * mib });
    for (let index = 0; index < 20; index++) {
      const stream = await store.data.add({ name: `S${index}`, on: [index % 5] });
      await stream.writeMany(4, 256 * kib);
    }
    await user.planReplicas(4);

    const done = new Set<string>();
    await waitUntil('the evacuation of the rest', { timeout: 180_000, interval: 250 }, async () => {
      const [, command] = /not enough room.*`(nats request [^`]*)`/.exec(await user.messages()) ?? [];
      if (command === undefined || done.has(command)) return store.evacuated.length > 0;
      await runAsOwner(scene, store, command);
      done.add(command);
      return false;
    });
    expect(done.size).toBeGreaterThan(0);
    await raft.settledAs({ voters: ids(4), tolerance: 1 }, store);
    scene.expectDeletes([{ member: 'arc-4', status: 200 }]);
  },
);

export const fullServers = onNats('2.15', 'room: the status names servers that are full', async (scene) => {
  const { store, raft } = await healthyNats(scene, 3, { dataOn: 0, maxFileStore: 2 * mib });
  const stream = await store.data.add({ name: 'FLOOD', on: [2] });
  await waitUntil('a refused write', { timeout: 60_000, interval: 10 }, () =>
    stream.write(256 * kib).then(
      () => false,
      (error: unknown) => /insufficient resources/.test(String(error)),
    ),
  );
  const message = /Streams refuse writes\. Over a storage limit: arc-2\./;
  await raft.conditionIs('Ready', { status: 'False', reason: 'StoreAlarm', message });
  const problems = () => raft.status.members?.map(({ replicaProblem }) => replicaProblem);
  expect(problems()).toEqual([undefined, undefined, 'StorageFull']);

  await stream.delete();
  store.data.forget(stream);
  await raft.conditionIs('Ready', { status: 'True', message: /is the leader\.$/ });
  expect(problems()).toEqual([undefined, undefined, undefined]);
});

/** Runs the real `nats` CLI as a user of the streams' account. */
async function runAsOwner(scene: Scene, store: HealthyNats['store'], command: string): Promise<void> {
  const { user, password } = testUserOf('ORDERS');
  const script = [store.cliTarget('arc-0'), `export NATS_USER=${user} NATS_PASSWORD=${password}`, command];
  await runAsUser(scene, script.join('\n'), [await buildNatsCli(() => undefined)]);
}

/** Adds R3 streams evenly over five servers. */
async function addSpread({ store }: HealthyNats, count: number, more: Partial<StreamPlan> = {}) {
  const streams: NatsStream[] = [];
  for (let index = 0; index < count; index++) {
    const on = [0, 1, 2].map((offset) => (index + offset) % 5);
    streams.push(await store.data.add({ name: `S${index}`, on, ...more }));
  }
  return streams;
}

/** Nothing moves and every stream keeps working, until all but `fitting` of them are deleted. */
async function blocksThenFits(
  scene: Scene,
  { store, raft, user }: HealthyNats,
  streams: readonly NatsStream[],
  fitting: number,
  message: RegExp,
): Promise<void> {
  await user.planReplicas(3);
  await raft.conditionIs('Stalled', { status: 'True', reason: 'ScalingBlocked', message });
  await scene.pollsLater(1);
  expect({ pods: store.running.length, evacuated: store.evacuated }).toEqual({ pods: 5, evacuated: [] });
  await Promise.all(streams.map((stream) => stream.writeMany(1)));
  expectSafe((await store.data.readBack()).problems).toEqual([]);

  for (const stream of streams.slice(fitting)) {
    await stream.delete();
    store.data.forget(stream);
  }
  await raft.becomes('the first removal', ({ removals = [] }) => removals.length > 0);
  await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
  scene.expectDeletes([
    { member: 'arc-4', status: 200 },
    { member: 'arc-3', status: 200 },
  ]);
  await Promise.all(streams.slice(0, fitting).map((stream) => stream.writeMany(1)));
  await store.allCurrent();
}
