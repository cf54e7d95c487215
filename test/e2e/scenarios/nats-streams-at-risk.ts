/** Direct scale-downs of NATS after which a plain removal would lose messages. */
import { expect } from '@jest/globals';

import { waitUntil } from '../../testbed/wait-until.ts';
import { expectSafe } from '../harness/invariants/unsafe.ts';
import { DeletionGuard, deletionGuarded } from '../harness/setup/deletion-guard.ts';
import { type HealthyNats, healthyNats, onNats } from '../harness/stores/nats-scenario.ts';
import { scenario } from '../harness/scenario.ts';
import { ids, type Scene } from '../harness/scene.ts';

export const onlyCopyLeaves = scenario('streams: the only copy is on the leaving pod', async (scene) => {
  const { store, raft, user } = await healthyNats(scene, 4, { dataOn: 3 }, deletionGuarded);
  const guard = await new DeletionGuard(scene).enforced();
  const pvcs = await guard.surviving();
  const ledger = await store.data.add({ name: 'LEDGER', account: 'BILLING', on: [3] });
  await ledger.addConsumer('reader', 5);
  store.data.keepWriting(ledger);

  await store.scaleTo(3);
  await raft.verdictIs('arc-3', 'Blocked', 'DataAtRisk', /may hold 1 stream that no responding member has: .*LEDGER/);
  await raft.conditionIs('Stalled', { status: 'True', reason: 'DataAtRisk' });
  await raft.expectEvents('DataAtRisk');
  await scene.pollsLater(1);
  expectSafe(await guard.refusalsOf('delete pvc --all --wait=false')).toHaveLength(4);

  await user.follow('kubectl scale');
  await raft.settledAs({ voters: ids(4), tolerance: 1 }, store);
  expect(await guard.surviving()).toEqual(pvcs);
  expect(store.evacuated).toEqual([]);
});

export const allReplicasLeave = onNats('2.15', 'streams: all three replicas leave in 7→4', async (scene) => {
  const { store, raft, user } = await healthyNats(scene, 7);
  const ledger = await store.data.add({ name: 'LEDGER', on: [4, 5, 6] });
  await ledger.addConsumer('reader', 5);
  store.data.keepWriting(ledger);

  await store.scaleTo(4);
  for (const pod of ['arc-4', 'arc-5', 'arc-6'])
    await raft.verdictIs(pod, 'Blocked', 'DataAtRisk', /no responding member has: .*LEDGER/);
  await scene.pollsLater(1);

  await user.follow('kubectl scale');
  await raft.settledAs({ voters: ids(7), tolerance: 3 }, store);
  expect(store.evacuated).toEqual([]);
});

export const survivorLags = onNats('2.15', 'streams: two replicas leave, and the third lags', async (scene) => {
  const { store, raft, user } = await healthyNats(scene, 5);
  const { agent } = scene.suite.bed;
  const ledger = await store.data.add({ name: 'LEDGER', on: [2, 3, 4] });
  await ledger.addConsumer('reader', 5);
  await ledger.writeMany(90);
  await agent.killAndStayDown(store.pod('arc-2'));
  await ledger.writeMany(100);

  await store.shrinkTo(3);
  agent.release(store.pod('arc-2'));
  await waitUntil('an evacuation', { timeout: 90_000 }, () => store.evacuated.length > 0);
  await scene.pollsLater(2);
  for (const pod of ['arc-3', 'arc-4']) await raft.verdictIs(pod, 'Waiting', 'DataAtRisk', /holds replicas.*LEDGER/);
  expect(await store.messagesOn('arc-2', 'LEDGER')).toBeLessThan(ledger.acknowledged);

  await user.follow('kubectl scale');
  await raft.settledAs({ voters: ids(5), tolerance: 2 }, store);
});

export const lagAndRestart = onNats('2.15', 'streams: one replica leaves, one lags, one restarts', async (scene) => {
  const { store, raft } = await leaveLaggingReplica(scene);
  await raft.verdictIs('arc-4', 'Waiting', 'DataAtRisk', /holds replicas.*LEDGER/);
  await scene.pollsLater(2);
  scene.expectDeletes([]);

  scene.suite.bed.agent.release(store.pod('arc-1'));
  await raft.settledAs({ voters: ids(4), tolerance: 1 }, store);
  scene.expectDeletes([{ member: 'arc-4', status: 200 }]);
});

export const lagAndRestartBlocks = onNats(
  '2.14',
  'streams: one replica leaves, one lags, one restarts, and the removal is blocked',
  async (scene) => {
    const { store, raft, user } = await leaveLaggingReplica(scene);
    await raft.verdictIs('arc-4', 'Blocked', 'DataAtRisk', /cannot evacuate/);
    await scene.pollsLater(1);
    scene.suite.bed.agent.release(store.pod('arc-1'));
    await raft.becomes('four live voters', ({ liveVoters }) => liveVoters === 4);
    await raft.verdictIs('arc-4', 'Blocked', 'DataAtRisk', /holds replicas.*LEDGER.*cannot evacuate/);

    await user.follow('kubectl scale');
    await raft.settledAs({ voters: ids(5), tolerance: 2 }, store);
  },
);

export const acceptedStreamLoss = onNats(
  '2.15',
  'streams: scaling up does not undo an accepted loss',
  async (scene) => {
    const { store, raft, user } = await healthyNats(scene, 4, { dataOn: 3 });
    const ledger = await store.data.add({ name: 'LEDGER', on: [3] });
    await ledger.addConsumer('reader', 5);
    await store.scaleTo(3);
    await raft.verdictIs('arc-3', 'Blocked', 'DataAtRisk', /LEDGER.*kubectl scale.*copy its volume.*kubectl patch/);
    scene.expectDeletes([]);

    await user.follow('kubectl patch');
    await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
    scene.expectDeletes([{ member: 'arc-3', status: 200 }]);
    await store.scaleTo(4);
    await raft.absenteeIs('arc-3', 'RejoinDelay');

    // The loss is real, although the PVC was kept. This also shows that the check of every scenario can fail.
    // The server that has returned may respond from its old copy until it has deleted that.
    await waitUntil('the loss to show', { timeout: 90_000, interval: 1000 }, async () => {
      await expect(store.verifyData()).rejects.toThrow(/LEDGER has 0 of 10 messages.*LEDGER has consumer reader at/s);
      return true;
    });
    store.data.forget(ledger);
  },
);

/** Of the stream's replicas, arc-4 is gone, arc-1 stays down, and arc-2 runs without the last 100 messages. */
async function leaveLaggingReplica(scene: Scene): Promise<HealthyNats> {
  const healthy = await healthyNats(scene, 5, { dataOn: 3 });
  const { store } = healthy;
  const { agent } = scene.suite.bed;
  scene.skipTimings();
  const ledger = await store.data.add({ name: 'LEDGER', on: [1, 2, 4] });
  await ledger.addConsumer('reader', 5);
  await agent.killAndStayDown(store.pod('arc-2'));
  await ledger.writeMany(100);
  await agent.killAndStayDown(store.pod('arc-1'));
  await store.shrinkTo(4);
  agent.release(store.pod('arc-2'));
  const held = await waitUntil('the replica on arc-2', { timeout: 60_000 }, () => store.messagesOn('arc-2', 'LEDGER'));
  expect(held).toBeLessThanOrEqual(10);
  return healthy;
}
