/** Rollouts of an etcd whose pods crash on a typo in their ConfigMap. */
import { expect } from '@jest/globals';

import { allowDeletionKey } from '../../../src/api/deletion-guard.ts';
import { waitUntil } from '../../testbed/wait-until.ts';
import { expectSafe } from '../harness/invariants/unsafe.ts';
import { AcknowledgedWrites } from '../harness/traffic/acknowledged-writes.ts';
import { DeletionGuard, deletionGuarded } from '../harness/setup/deletion-guard.ts';
import { type EditSet, withSnapshotPvc, withVariableFrom } from '../harness/stores/edit-set.ts';
import { ids, type Scene } from '../harness/scene.ts';
import type { StoreOptions } from '../harness/stores/store.ts';
import { adminOf } from '../restart/admin.ts';
import { bothGuards, type Guard, guarded, restartAdvice } from './guarded.ts';

const setting = 'ETCD_MAX_TXN_OPS';

export const releasedToController = guarded(
  'the controller replaces a stopped pod without quorum, despite its backoff',
  async (scene, guard) => {
    const { expectRecovery } = await crashing(scene, guard, ['arc-1', 'arc-2']);
    await fixTemplate(guard);
    await guard.backOffController();
    await expectRecovery();
    expectSafe(guard.evicted).toContain('arc-0');
    expectSafe(guard.evicted).not.toContain('arc-2');
  },
);

export const repairedByRestart = guarded(
  'without quorum, the advised restart gives the fix to the stopped pods',
  async (scene, guard) => {
    const { raft, expectRecovery } = await crashing(scene, guard, ['arc-0', 'arc-1']);
    await fixTemplate(guard);
    const command = await guard.advised(raft, restartAdvice);
    expectSafe(guard.evicted).toEqual([]);
    const output = /only its stopped pods are replaced: arc-0, arc-1[^]*Deleted stopped pod[^]*Done\./;
    await (await adminOf(scene)).expect(`${command} --yes`, 0, output);
    expect(await guard.kubectl('get', 'pods', '-o=jsonpath={.items[*].metadata.annotations}')).not.toContain(
      allowDeletionKey,
    );
    await expectRecovery();
  },
);

export const dataOnEmptyDir = guarded(
  'stopped pods are kept if only their snapshots are on a PVC',
  async (scene, guard) => {
    const etcd = await crashing(scene, guard, ids(3), { etcd: { storage: 'emptyDir' }, edit: withSnapshotPvc });
    await etcd.store.restartAll();
    await expectKept(scene, guard, etcd, '/var/lib/etcd/data is not on a PVC');
  },
);

export const otherDataDirectory = guarded(
  'stopped pods are kept if the template moves their data',
  async (scene, guard) => {
    const etcd = await crashing(scene, guard, ids(3));
    await guard.addFlags('--data-dir=/var/lib/etcd/other');
    await expectKept(scene, guard, etcd, 'keeps it in another place');
  },
);

async function crashing(scene: Scene, guard: Guard, pods: readonly string[], options: StoreOptions = {}) {
  const edit: EditSet = (server, spec) => {
    withVariableFrom('settings', setting)(server, spec);
    options.edit?.(server, spec);
  };
  await configure(scene, '128');
  const etcd = { startup: 'fixedList', ...options.etcd } as const;
  const { store, raft } = await scene.healthy(3, { ...bothGuards, ...deletionGuarded }, { etcd, edit });
  await new DeletionGuard(scene).enforced();
  await guard.holds('arc-2');
  const writes = new AcknowledgedWrites(scene, store);
  await writes.reach(50);
  const uids = store.uidsOf(ids(3));
  await configure(scene, 'typo');
  await Promise.all(pods.map((pod) => store.crash(pod)));
  for (const pod of pods) await guard.crashLoops(pod);
  const expectRecovery = async () => {
    await guard.rolledOut();
    await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
    expectSafe(await writes.end()).toMatchObject({ lost: [], members: 3 });
  };
  return { store, raft, writes, uids, expectRecovery };
}

/** Neither the operator nor the plugin replaces a pod, so every write is there once the typo is fixed. */
async function expectKept(
  scene: Scene,
  guard: Guard,
  etcd: Awaited<ReturnType<typeof crashing>>,
  cause: string,
): Promise<void> {
  const { store, raft, writes, uids } = etcd;
  const admin = await adminOf(scene);
  await raft.conditionIs('DisruptionGuarded', { reason: 'RolloutWaiting', message: new RegExp(cause) });
  await admin.expect('kubectl raft guard bypass arc', 1, cause);
  await admin.expect('kubectl raft restart sts/arc --outdated --yes', 1, cause);
  // Longer than a pod has to be stopped before it is released.
  await guard.crashLoops('arc-2', 18);
  await configure(scene, '128');
  await waitUntil(
    'three Ready pods',
    { timeout: 90_000 },
    async () => (await store.object()).status?.readyReplicas === 3,
  );
  await writes.more(50);
  await scene.pollsLater(1);
  expectSafe(store.uidsOf(ids(3))).toEqual(uids);
  expectSafe(await writes.end()).toMatchObject({ lost: [], members: 3 });
}

async function fixTemplate(guard: Guard): Promise<void> {
  await guard.kubectl('set', 'env', 'statefulset/arc', `${setting}=128`);
}

async function configure({ suite, namespace }: Scene, value: string): Promise<void> {
  const metadata = { name: 'settings', namespace };
  await suite.bed.kube.apply([{ apiVersion: 'v1', kind: 'ConfigMap', metadata, data: { [setting]: value } }]);
}
