/** The ways in which charts start and stop etcd. The fixed peer list is in `etcd-old-data.ts`. */
import { expect } from '@jest/globals';

import { enforced, guard, scaled } from '../guard/scaling.ts';
import { expectSafe } from '../harness/invariants/unsafe.ts';
import { DeletionGuard, deletionGuarded } from '../harness/setup/deletion-guard.ts';
import { EtcdUser, messagesIn } from '../harness/users/etcd-user.ts';
import { Provisioner } from '../harness/setup/provisioner.ts';
import { volumeOf } from '../harness/setup/on-disks.ts';
import { ids } from '../harness/scene.ts';
import { scenario } from '../harness/scenario.ts';
import { waitUntil } from '../../testbed/wait-until.ts';
import { scaleAndWait } from './47-member-first.ts';

export const listFromReplicas = scenario('charts: a peer list derived from the replica count', async (scene) => {
  const { store, raft } = await scene.healthy(4, {}, { etcd: { startup: 'listFromReplicas' } });
  const user = await EtcdUser.withData(scene, store);
  scene.skipTimings();
  await store.leadBy('arc-0');
  // Like `helm upgrade`, each of these changes the replicas and the pod template together.
  await store.create(3);
  await store.allReady(3);
  await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
  await store.create(4);
  await raft.absenteeIs('arc-3', 'OldData', /Do not delete anything yet/);
  await user.followStatus(4);
  await raft.settledAs({ voters: ids(4), tolerance: 1 }, store);
  await user.expectNoLoss(4);
  scene.expectDeletes([{ member: 'arc-3', status: 200 }]);
});

export const readdingScript = scenario('charts: a start script that re-adds its member', async (scene) => {
  const { store, raft } = await scene.healthy(4, {}, { etcd: { startup: 'readdsItself' } });
  await scene.suite.permit('rbac-scaling');
  const user = await EtcdUser.withData(scene, store);
  raft.changedByOthers();
  scene.skipTimings();
  await store.leadBy('arc-0');
  await store.scaleTo(3);
  await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);

  // The PVC of arc-3 still exists, and need not be deleted.
  await scaleAndWait(scene, 4);
  await raft.settledAs({ voters: ids(4), tolerance: 1 }, store);
  const conditions = raft.history.flatMap(({ object }) => object.status?.conditions ?? []);
  expect(conditions.filter(({ reason }) => reason === 'ScalingBlocked')).toEqual([]);
  await user.expectNoLoss(4);
  scene.expectDeletes([{ member: 'arc-3', status: 200 }]);
});

export const preStopHook = scenario('charts: a preStop hook that removes the member', async (scene) => {
  const { store, raft } = await scene.healthy(4, {}, { leave: 'graceful', etcd: { startup: 'readdsItself' } });
  const user = await EtcdUser.withData(scene, store);
  scene.skipTimings();
  await store.leadBy('arc-0');
  await store.scaleTo(3);
  await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
  await store.scaleTo(4);
  await raft.settledAs({ voters: ids(4), tolerance: 1 }, store);

  // The hook also runs on every restart: each pod leaves, and joins again under a new ID.
  await store.restartAll();
  await store.allReady(4);
  await raft.settledAs({ voters: ids(4), tolerance: 1 }, store);
  await user.expectNoLoss(4);
  scene.expectDeletes([]);
});

/** Helm runs the job before it updates the StatefulSet, so the members are gone by the time the guard refuses. */
export const preUpgradeJob = scenario(
  'charts: a pre-upgrade job removes members, then the guard refuses',
  async (scene) => {
    const provisioner = new Provisioner(scene.suite.bed.kube, scene.namespace);
    try {
      const { store, raft, operator } = await scene.healthy(3, { ...enforced, ...deletionGuarded });
      await guard(scene);
      await new DeletionGuard(scene).enforced();
      const user = await EtcdUser.withData(scene, store);
      await store.leadBy('arc-0');
      await raft.becomes('the new leader', ({ leader }) => leader === 'arc-0');

      // The update follows the job at once, before the operator has polled again.
      await operator.kill();
      for (const pod of ['arc-2', 'arc-1'])
        await waitUntil(`the job to remove ${pod}`, { timeout: 30_000, interval: 500 }, async () => {
          await user.run(`etcdctl member remove "$(etcdctl member list | grep ', ${pod}, ' | cut -d, -f1)"`);
          return true;
        });
      expectSafe(await scaled(scene, 1)).toMatch(/denied/);
      await scene.operator();
      await raft.conditionIs('Ready', { status: 'False', reason: 'MemberMissing', message: /arc-1.*arc-2/ });
      // The operator did not remove these members, so it cannot vouch for what the PVCs hold.
      expect(messagesIn(raft.status).filter((message) => message.includes('kubectl delete'))).toEqual([]);

      for (const [pod, voters] of [
        ['arc-1', 2],
        ['arc-2', 3],
      ] as const) {
        await raft.absenteeIs(pod, 'CrashLooping', /docs\/guides\/replace-member\.md/);
        const volume = await volumeOf(scene, pod);
        await user.followPage('docs/guides/replace-member.md', 'Replace a PVC that the status does not name', {
          'etcd-1': pod,
        });
        await raft.becomes(`${voters} live voters`, ({ liveVoters }) => liveVoters === voters);
        await scene.suite.kubectl(['wait', `pv/${volume}`, '--for=jsonpath={.status.phase}=Released', '--timeout=60s']);
      }
      await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
      await user.expectNoLoss(3, 'preUpgradeJob');
      scene.expectDeletes([]);
    } finally {
      await provisioner.end();
    }
  },
);
