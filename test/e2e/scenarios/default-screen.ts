/** The commands on the default screen of `kubectl raft status` are enough to end these incidents. */
import { expect } from '@jest/globals';
import { globSync, rmSync } from 'node:fs';
import { join } from 'node:path';

import { peerIdOf } from '../../../src/stores/nats/peer-id.ts';
import { expectSafe } from '../harness/invariants/unsafe.ts';
import { EtcdUser } from '../harness/users/etcd-user.ts';
import { healthyNats, onNats } from '../harness/stores/nats-scenario.ts';
import { asNats } from '../harness/stores/nats-store.ts';
import { scenario } from '../harness/scenario.ts';
import { ids } from '../harness/scene.ts';
import { ScreenUser } from '../harness/users/screen-user.ts';

export const scaledToOne = scenario('screen: 3→1 without an operator, and back', async (scene) => {
  const [store, user] = await Promise.all([scene.store(3), ScreenUser.in(scene)]);
  const client = await EtcdUser.withData(scene, store);
  store.ungraceful();
  await store.scaleTo(1);
  const { commands } = await user.read('sts/arc', /Quorum is lost\. 2 dead voters\./);
  expect(commands).toEqual([expect.stringMatching(/^kubectl get pvc/), expect.stringMatching(/^kubectl scale/)]);
  await user.run(...commands);
  await client.writesMore();
  await user.read('sts/arc', /Healthy\./);
  await client.expectNoLoss(3);
});

export const natsDirectoryDeleted = onNats(
  '2.15',
  'screen: the directory of a running server is deleted',
  async (scene) => {
    const [{ store }, user] = await Promise.all([healthyNats(scene, 3), ScreenUser.in(scene)]);
    await store.leadBy('arc-0');
    const volumes = scene.suite.bed.run.folder('claims', scene.namespace);
    const directories = globSync(join(volumes, '*-arc-2-*/jetstream'));
    expect(directories).toHaveLength(1);
    for (const directory of directories) rmSync(directory, { recursive: true });
    // The server notices when it needs a new block file.
    await store.data.stream('ORDERS').writeMany(24, 512 * 1024);
    const stopped = /arc-2: A replica has stopped after a failed write.* --pod=arc-2 /;
    const { commands } = await user.read('sts/arc', stopped);
    await user.read('arc', stopped);
    await user.run(...commands.map((command) => `${command} --yes`));
    await user.read('sts/arc', /Healthy\./);
  },
);

/** The test bed names only the members of its first StatefulSet. */
const oldIds = ['old-0', 'old-1'].map(peerIdOf);

export const natsSetDeleted = onNats('2.15', 'screen: the voters of a deleted StatefulSet', async (scene) => {
  const [store, user] = await Promise.all([scene.store(3).then(asNats), ScreenUser.in(scene)]);
  const old = await scene.store(2, { name: 'old', nats: { joins: 'arc', dataOn: 0 } });
  await store.everyNodeLists([...ids(3), ...oldIds]);
  await store.leadBy('arc-0');
  old.ungraceful();
  await old.delete('Background');
  scene.skipTimings();
  const {
    commands: [, decommission = ''],
  } = await user.read('sts/arc', /permanently gone.* raft init .*"decommission"/);

  // As after the steps of `init`.
  const raft = await scene.raftCluster({ removal: { mode: 'Observe' } });
  raft.changedByOthers();
  await scene.operator();
  await user.read('arc', /permanently gone.*"decommission"/);
  await user.run(decommission);
  const { commands } = await user.read('arc', /follow the steps from/);
  const [leaveObserve = ''] = /kubectl patch .*/.exec(await user.run(...commands)) ?? [];
  await user.run(leaveObserve);
  await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
  expectSafe(scene.deletions.map(({ member }) => member).toSorted()).toEqual(oldIds.toSorted());
  scene.expectDeletes(scene.deletions.map(({ member }) => ({ member })));
});
