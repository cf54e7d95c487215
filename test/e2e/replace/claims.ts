/** Stores on which a replacement looks safe, and would lose the data or start a second cluster. */
import { rmSync } from 'node:fs';
import { join } from 'node:path';

import { FOUNDERS_BOOTSTRAP } from '../../testbed/etcd-startup.ts';
import { expectSafe } from '../harness/invariants/unsafe.ts';
import { AcknowledgedWrites } from '../harness/traffic/acknowledged-writes.ts';
import type { EditSet } from '../harness/stores/edit-set.ts';
import { ids } from '../harness/scene.ts';
import type { Scene } from '../harness/scene.ts';
import { expectNothingLeft, startAdministrator } from './site.ts';
import { Volumes } from './volumes.ts';

export const claimCases = [
  ['etcd', 'an empty first pod leads alone, and the others have the data', emptyLeader],
  ['etcd', 'a script that does not add its only founder', async (scene: Scene) => founder(scene, 1)],
  ['etcd', 'a script that does not add its three founders', async (scene: Scene) => founder(scene, 3)],
] as const;

/** As after a restore in which one volume came back empty. All PVCs are of the same age. */
async function emptyLeader(scene: Scene): Promise<void> {
  const volumes = new Volumes(scene);
  const { agent } = volumes;
  const [store, admin] = await Promise.all([scene.store(3, { etcd: { initialSize: 1 } }), startAdministrator(scene)]);
  const writes = new AcknowledgedWrites(scene, store, 'arc-1');
  await writes.reach(50);
  await Promise.all(ids(3).map(async (pod) => agent.killAndStayDown(store.pod(pod))));
  const { name, uid } = (await volumes.pvcOf('arc-0')).metadata;
  rmSync(join(scene.suite.bed.run.folder('claims', scene.namespace, `${name}-${uid}`), 'data'), { recursive: true });
  agent.release(store.pod('arc-0'));

  const refusal = /arc-0 omits arc-1, arc-2[^]*only copies[^]*--others-have-data/;
  for (const pods of ['arc-1,arc-2', 'arc-1', 'arc-2'])
    await admin.until(`kubectl raft replace sts/arc --pod=${pods} --yes --accept-data-loss`, 2, refusal);
  await expectNothingLeft(scene);

  await agent.killAndStayDown(store.pod('arc-0'));
  for (const pod of ['arc-1', 'arc-2']) agent.release(store.pod(pod));
  await writes.more(20);
  expectSafe(await writes.end()).toMatchObject({ lost: [], members: 1 });
}

const withFoundersScript: EditSet = (server) => {
  (server as unknown as { command: string[] }).command[2] = FOUNDERS_BOOTSTRAP;
};

async function founder(scene: Scene, initialSize: number): Promise<void> {
  const volumes = new Volumes(scene);
  const options = { etcd: { startup: 'plainSample', initialSize }, edit: withFoundersScript } as const;
  const [store, admin] = await Promise.all([scene.store(3, options), startAdministrator(scene)]);
  const uids = async () => [store.uidsOf(ids(3)), (await volumes.pvcOf('arc-0')).metadata.uid];
  const before = await uids();
  await admin.until('kubectl raft replace sts/arc --pod=arc-0 --yes', 2, /founded the cluster[^]*--script-joins/);
  expectSafe(await uids()).toEqual(before);
  await store.everyNodeLists(ids(3));
  await expectNothingLeft(scene);
}
