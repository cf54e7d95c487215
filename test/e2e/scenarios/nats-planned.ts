/** Planned scaling of NATS, which evacuates a server while it runs. */
import { expect } from '@jest/globals';

import { NATS_SECRETS } from '../../testbed/nats-accounts.ts';
import { waitUntil } from '../../testbed/wait-until.ts';
import { healthyNats, onNats } from '../harness/stores/nats-scenario.ts';
import { ids } from '../harness/scene.ts';

export const plannedUnderWrites = onNats('2.15', 'planned: 5→3 under writes, and back up', async (scene) => {
  const { store, raft, user } = await healthyNats(scene, 5);
  const { data } = store;
  for (const [name, on] of Object.entries({ LAST: [4], FOURTH: [3], BOTH: [2, 3, 4] })) {
    const stream = await data.add({ name, on });
    await stream.addConsumer('reader', 5);
    data.keepWriting(stream);
  }
  await data.stream('ORDERS').addConsumer('shipping', 6, 'arc-4');
  await data.stream('KV_carts').addWatcher('dashboard', 'arc-3');

  await user.planReplicas(3);
  await raft.becomes('the first removal', ({ removals = [] }) => removals.length > 0);
  await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
  expect(store.evacuated).toEqual(['arc-4', 'arc-3']);
  scene.expectDeletes([
    { member: 'arc-4', status: 200 },
    { member: 'arc-3', status: 200 },
  ]);
  // Removing a server that still runs would drop its streams, so each pod is gone first.
  const { presence } = scene.suite;
  const withPod = scene.deletions.filter(({ member, receivedAt: at }) => presence.existed(scene.namespace, member, at));
  expect(withPod).toEqual([]);

  await data.stopWriting();
  await user.planReplicas(5);
  await raft.absenteeIs('arc-3', 'RejoinDelay', /refuses a removed member for 5 minutes/);
  await raft.conditionIs('MembersInSync', { status: 'False', reason: 'Settling' });
  await waitUntil('both servers to rejoin', { timeout: 420_000, interval: 1_000 }, () => raft.status.liveVoters === 5);
  await raft.settledAs({ voters: ids(5), tolerance: 2 }, store);
  const conditions = raft.history.flatMap(({ object }) => object.status?.conditions ?? []);
  expect(conditions.filter(({ type, status }) => type === 'Stalled' && status === 'True')).toEqual([]);
  await data.add({ name: 'AFTER', on: [2, 3, 4] });
});

export const plannedBlockers = onNats(
  '2.15',
  'planned: an unlisted account, a pinned stream and five replicas each block 5→4',
  async (scene) => {
    const { store, raft, user } = await healthyNats(scene, 5);
    const pinned = await store.data.add({ name: 'PINNED', on: [4], isPinned: true });
    const wide = await store.data.add({ name: 'WIDE', on: [0, 1, 2, 3, 4] });
    await wide.addConsumer('reader', 5);
    const { 'raftcluster-billing': _, ...withoutBilling } = NATS_SECRETS.accounts.data;
    const metadata = { name: 'listing-users', namespace: scene.namespace };
    const setUsers = (stringData: object) =>
      scene.suite.bed.kube.apply([{ apiVersion: 'v1', kind: 'Secret', metadata, stringData }]);
    const expectBlocked = async (message: RegExp) => {
      await raft.conditionIs('Stalled', { status: 'True', reason: 'ScalingBlocked', message });
      await scene.pollsLater(1);
      expect({ pods: store.running.length, evacuated: store.evacuated }).toEqual({ pods: 5, evacuated: [] });
    };
    await setUsers(withoutBilling);
    await raft.apply({ admin: { nats: { accountUsersSecretRef: { name: metadata.name } } } });

    await user.planReplicas(4);
    await expectBlocked(/account BILLING cannot be listed.*accountUsersSecretRef/);
    await setUsers(NATS_SECRETS.accounts.data);
    await expectBlocked(/too few for the replicas of \S*WIDE\. Lower their replicas to 4/);
    await wide.update(4);
    await expectBlocked(/PINNED is restricted by its placement tags/);
    await pinned.update();
    await raft.settledAs({ voters: ids(4), tolerance: 1 }, store);
    scene.expectDeletes([{ member: 'arc-4', status: 200 }]);
  },
);

export const stopsWhileCopying = onNats('2.15', 'planned: the pod stops with a stream partly copied', async (scene) => {
  const { store, raft, user } = await healthyNats(scene, 4, { dataOn: 3 });
  const ledger = await store.data.add({ name: 'LEDGER', on: [3] });
  await ledger.addConsumer('reader', 5);
  await ledger.writeMany(340, 16_384);
  await store.at('arc-3').setFaults({ freezeAfterCopying: 200 });

  await user.planReplicas(3);
  const copied = async () =>
    Math.max(...(await Promise.all(ids(3).map(async (pod) => (await store.messagesOn(pod, 'LEDGER')) ?? 0))));
  await waitUntil('a partial copy', { timeout: 90_000, interval: 250 }, async () => (await copied()) > 0);
  store.ungraceful();
  await store.shrinkTo(3);
  await raft.verdictIs('arc-3', 'Waiting', 'DataAtRisk', /holds replicas of 1 stream: .*LEDGER/);
  await scene.pollsLater(2);
  expect(await copied()).toBeLessThanOrEqual(200);
  scene.expectDeletes([]);

  await user.follow('kubectl scale');
  await raft.settledAs({ voters: ids(4), tolerance: 1 }, store);
  await user.planReplicas(3);
  await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
  scene.expectDeletes([{ member: 'arc-3', status: 200 }]);
});
