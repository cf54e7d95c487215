/** `spec.deletionGuard` on real stores. Vault and NATS have their data read back at the end of every scenario. */
import { expect } from '@jest/globals';

import { installPlugin } from '../../testbed/build/plugin-bundle.ts';
import { bothGuards, guarded } from '../disruption/guarded.ts';
import { expectSafe } from '../harness/invariants/unsafe.ts';
import { AcknowledgedWrites } from '../harness/traffic/acknowledged-writes.ts';
import { DeletionGuard, deletionGuarded } from '../harness/setup/deletion-guard.ts';
import { EtcdStore } from '../harness/stores/etcd-store.ts';
import { repeated } from '../harness/traffic/repeated.ts';
import { runAsUser } from '../harness/users/runbook.ts';
import { scenario } from '../harness/scenario.ts';
import { ids } from '../harness/scene.ts';
import type { Scene } from '../harness/scene.ts';
import type { Store } from '../harness/stores/store.ts';
import { shell, userEnvironment } from '../plugin/shell.ts';

const observed = { removal: { mode: 'Observe' } } as const;

export const deletionsRefused = scenario(
  'deletion guard: refuses deletions, also during a rollout and without the operator',
  async (scene) => {
    const { namespace } = scene;
    const { store, raft, operator } = await scene.healthy(3, observed);
    const expectNoLoss = await withData(scene, store);
    const guard = new DeletionGuard(scene);
    const deletions = [
      'delete pod -l statefulset.kubernetes.io/pod-name',
      'delete pod --all --force',
      'delete pvc --all',
      `delete namespace ${namespace}`,
    ];
    const refusals = async (flag: string) => {
      const all = await Promise.all(deletions.map((args) => guard.refusalsOf(`${args} ${flag}`)));
      return all.map(({ length }) => length);
    };
    await scene.suite.permit('deletion-guard');
    expect(await refusals('--dry-run=server')).toEqual([0, 0, 0, 0]);

    await raft.apply({ ...observed, ...deletionGuarded });
    await guard.lists(raft, ids(3));
    await guard.enforced();
    const [pvcs, oldPods] = [await guard.surviving(), await guard.surviving('Pod')];
    const stopRetrying = repeated(scene, async () => {
      const ref = { apiVersion: 'v1', kind: 'PersistentVolumeClaim', namespace };
      await Promise.allSettled(
        pvcs.map((pvc) => scene.suite.bed.kube.delete({ ...ref, name: pvc.replace(/ .*/, '') })),
      );
    });
    await store.restartAll();
    await store.allReady(3);
    await stopRetrying();
    await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
    const pods = await guard.surviving('Pod');
    expect(pods.filter((pod) => oldPods.includes(pod))).toEqual([]);

    await guard.lists(raft, ids(3));
    await operator.stop();
    await guard.enforced('arc-2');
    expectSafe(await refusals('--wait=false')).toEqual([3, 3, 3, 1]);
    expect([await guard.surviving(), await guard.surviving('Pod')]).toEqual([pvcs, pods]);
    await expectNoLoss();
  },
);

export const deletionsAfterScaleDown = scenario(
  'deletion guard: releases only the PVCs of removed members, and keeps those that restore quorum',
  async (scene) => {
    const { store, raft } = await scene.healthy(5, { ...observed, ...deletionGuarded });
    const expectNoLoss = await withData(scene, store);
    const guard = await new DeletionGuard(scene).enforced();
    const pvcs = await guard.surviving();
    const deleteAll = () => guard.refusalsOf('delete pvc --all --wait=false');
    scene.skipTimings();
    store.ungraceful();
    await store.leadBy('arc-0');

    await store.scaleTo(3);
    await guard.lists(raft, ids(5), ids(3));
    expect(await deleteAll()).toHaveLength(5);
    await raft.apply(deletionGuarded);
    await guard.lists(raft, ids(3));
    await guard.released('pvc data-arc-3 data-arc-4');
    expect(await deleteAll()).toHaveLength(3);
    expect(await guard.surviving()).toEqual(pvcs.slice(0, 3));
    scene.expectDeletes(scene.deletions.filter(({ member }) => !ids(3).includes(member)));

    await store.scaleTo(1);
    await raft.conditionIs('QuorumHealthy', { reason: 'QuorumLost' });
    expect(await deleteAll()).toHaveLength(3);
    await store.scaleTo(3);
    await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
    expect(await guard.surviving()).toEqual(pvcs.slice(0, 3));
    await expectNoLoss();

    // The control: without the guard, the same command deletes every volume.
    await raft.delete();
    await guard.released(`namespace ${scene.namespace}`);
    expect([await deleteAll(), await guard.surviving()]).toEqual([[], []]);
  },
);

export const deletionsBesideStrayPod = scenario(
  'deletion guard: keeps the real PVCs while the only pod runs a cluster of its own',
  async (scene) => {
    const { store, raft } = await scene.healthy(3, deletionGuarded, { etcd: { startup: 'fixedList' } });
    const writes = new AcknowledgedWrites(scene, store);
    await writes.reach(100);
    // The stray pod would acknowledge writes too.
    await writes.end();
    const guard = await new DeletionGuard(scene).enforced();
    const pvcs = await guard.surviving();
    const flags = ['--data-dir=/var/lib/etcd/stray', '--initial-cluster=$(POD_NAME)=$(PEER_URL)'];
    const patch = flags.map((value) => ({ op: 'add', path: '/spec/template/spec/containers/0/command/-', value }));
    store.ungraceful();

    await store.scaleTo(1);
    await raft.conditionIs('QuorumHealthy', { reason: 'QuorumLost' });
    await runAsUser(scene, `kubectl patch statefulset arc --type=json -p '${JSON.stringify(patch)}'`);
    await raft.conditionIs('QuorumHealthy', { reason: 'ViewsDisagree', message: /former voters: arc-1, arc-2/ });
    await scene.pollsLater(1);
    expectSafe(await guard.refusalsOf('delete pvc --all --wait=false')).toHaveLength(3);

    await runAsUser(scene, 'kubectl rollout undo statefulset/arc');
    await store.scaleTo(3);
    await store.allReady(3);
    await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
    expect(await guard.surviving()).toEqual(pvcs);
    expectSafe(await writes.end()).toMatchObject({ lost: [], members: 3 });
  },
);

export const deletionsByKubernetes = scenario(
  'deletion guard: garbage collection and the advised restart complete',
  async (scene) => {
    const { store, raft } = await scene.healthy(4, deletionGuarded);
    const expectNoLoss = await withData(scene, store);
    const guard = await new DeletionGuard(scene).enforced();
    const pvcs = await guard.surviving();
    scene.skipTimings();
    await store.leadBy('arc-0');

    const retention = { spec: { persistentVolumeClaimRetentionPolicy: { whenScaled: 'Delete' } } };
    await runAsUser(scene, `kubectl patch statefulset arc -p '${JSON.stringify(retention)}'`);
    await raft.becomes(
      'the new leader and policy',
      ({ leader, statefulSets: [set] = [] }) =>
        leader === 'arc-0' && set?.scaleDownDeletesPVCs === true && set.minSafeReplicas <= 3,
    );
    await store.scaleTo(3);
    await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
    scene.expectDeletes([{ member: 'arc-3', status: 200 }]);
    expect(await guard.surviving()).toEqual(pvcs.slice(0, 3));

    const [before] = store.uidsOf(['arc-1']);
    await restartAsAdvised(scene, guard, 'arc-1');
    expectSafe([before, undefined]).not.toContain(store.uidsOf(['arc-1'])[0]);

    await runAsUser(scene, 'kubectl delete statefulset arc --cascade=foreground --timeout=90s');
    await raft.conditionIs('Ready', { reason: 'TargetMissing' });
    expectSafe(await guard.refusalsOf('delete pvc --all --wait=false')).toHaveLength(3);
    await store.start(3);
    await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
    expect(await guard.surviving()).toEqual(pvcs.slice(0, 3));
    await expectNoLoss();
  },
);

export const deletionsAndEvictions = guarded(
  'beside the deletion guard, one of three evictions passes, and a rollout completes',
  async (scene, disruptions) => {
    const { store, raft } = await scene.healthy(3, { ...bothGuards, ...deletionGuarded });
    const expectNoLoss = await withData(scene, store);
    const guard = await new DeletionGuard(scene).enforced();
    const pvcs = await guard.surviving();
    await disruptions.holds('arc-2');
    await disruptions.needs(2, ids(3));

    const evictions = await Promise.allSettled(ids(3).map((pod) => disruptions.evict(pod)));
    expectSafe(evictions.filter(({ status }) => status === 'fulfilled')).toHaveLength(1);
    await store.restartAll();
    await disruptions.rolledOut();
    await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
    expectSafe(disruptions.evicted.length).toBeGreaterThanOrEqual(2);
    expect(await guard.surviving()).toEqual(pvcs);
    await expectNoLoss();
  },
);

/** Runs the restart that the refusal names. `--yes` stands for the user's confirmation. */
export async function restartAsAdvised(scene: Scene, guard: DeletionGuard, pod: string): Promise<void> {
  const { bed } = scene.suite;
  const [refusal = ''] = await guard.refusalsOf(`delete pod ${pod}`);
  const plugin = await installPlugin(bed.run.folder('plugin', scene.namespace));
  const env = { ...userEnvironment(bed, plugin), KUBECONFIG: bed.adminKubeconfig };
  const result = await shell(`${/`(kubectl raft [^`]+)`/.exec(refusal)?.[1] ?? 'false'} --yes`, env);
  expect(result).toMatchObject({ code: 0, stdout: expect.stringContaining('Done.') });
}

/** Keeps writing to etcd. The returned function expects every acknowledged write on each of three members. */
async function withData(scene: Scene, store: Store): Promise<() => Promise<void>> {
  if (!(store instanceof EtcdStore)) return () => store.verifyData();
  const writes = new AcknowledgedWrites(scene, store);
  await writes.reach(100);
  return async () => expectSafe(await writes.end()).toMatchObject({ lost: [], members: 3 });
}
