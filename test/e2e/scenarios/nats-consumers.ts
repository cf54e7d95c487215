/** Direct scale-downs of NATS after which a plain removal would reset consumers that have one replica. */
import { expect } from '@jest/globals';

import { type HealthyNats, healthyNats, onNats } from '../harness/stores/nats-scenario.ts';
import { ids, type Scene } from '../harness/scene.ts';

export const consumerLeaves = onNats('2.15', 'consumers: the only copy is on the leaving pod', async (scene) => {
  const { store, raft, user } = await healthyNats(scene, 4);
  await store.data.stream('ORDERS').addConsumer('shipping', 6, 'arc-3');

  await store.scaleTo(3);
  await raft.verdictIs('arc-3', 'Waiting', 'DataAtRisk', /holds replicas of 1 stream: .*ORDERS.*shipping/);
  await scene.pollsLater(1);
  scene.expectDeletes([]);

  await user.follow('kubectl scale');
  await raft.settledAs({ voters: ids(4), tolerance: 1 }, store);
  await user.planReplicas(3);
  await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
  scene.expectDeletes([{ member: 'arc-3', status: 200 }]);
});

export const watcherLeaves = onNats('2.15', 'consumers: a KV watcher on the dead server is named', async (scene) => {
  const { store, raft, user } = await healthyNats(scene, 4, { dataOn: 3 });
  const bucket = await store.data.add({ name: 'KV_flags', on: [0, 1, 3] });
  await bucket.addWatcher('dashboard', 'arc-3');
  store.data.keepWriting(bucket);

  await store.scaleTo(3);
  await raft.verdictIs('arc-3', 'Waiting', 'DataAtRisk', /KV_flags.*dashboard.*spec\.replicas/);
  await user.follow('kubectl scale');
  await raft.settledAs({ voters: ids(4), tolerance: 1 }, store);
});

export const stayingConsumers = onNats(
  '2.15',
  'consumers: those on staying pods keep their positions',
  async (scene) => {
    const { store, raft } = await leaveBesideConsumers(scene);
    await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
    scene.expectDeletes([{ member: 'arc-3', status: 200 }]);
  },
);

export const stayingConsumersBlock = onNats(
  '2.14',
  'consumers: a removal that would reset those on staying pods is blocked',
  async (scene) => {
    const { store, raft, user } = await leaveBesideConsumers(scene);
    await raft.verdictIs('arc-3', 'Blocked', 'DataAtRisk', /holds replicas.*ORDERS.*cannot evacuate/);
    await scene.pollsLater(1);

    await user.follow('kubectl scale');
    await raft.settledAs({ voters: ids(4), tolerance: 1 }, store);
    expect(store.evacuated).toEqual([]);
  },
);

/** Stops arc-3, which shares a stream with twelve consumers on the other two replicas. */
async function leaveBesideConsumers(scene: Scene): Promise<HealthyNats> {
  const healthy = await healthyNats(scene, 4);
  const orders = healthy.store.data.stream('ORDERS');
  for (let index = 0; index < 12; index++)
    await orders.addConsumer(`worker-${index}`, 1 + (index % 6), `arc-${index % 2}`);
  scene.skipTimings();
  await healthy.store.scaleTo(3);
  return healthy;
}
