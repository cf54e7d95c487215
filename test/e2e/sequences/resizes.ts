import { expect } from '@jest/globals';

import { enforced, guard, minSafeReplicasOf } from '../guard/scaling.ts';
import { expectSafe } from '../harness/invariants/unsafe.ts';
import { scenario } from '../harness/scenario.ts';
import { ids } from '../harness/scene.ts';
import { fluxSync } from './gitops.ts';
import { commandAfter, Site, withSetFields } from './site.ts';

const toZero = 'kubectl scale statefulset arc --replicas=0';
const accessModes = ['ReadWriteOnce'];

const hibernation = scenario('hibernation with whenScaled: Delete', async (scene) => {
  const site = await Site.start(scene, { retention: { whenScaled: 'Delete' } });
  const refusal = await site.isRefused(toZero, 'whenScaled: Delete');
  expect(refusal).not.toContain('To hibernate');
  await site.follow('scale-down-guard', 'Hibernate');
  await site.raft.conditionIs('Suspended', { status: 'True' });
  await site.isRefused(toZero, 'whenScaled: Delete');
  await site.succeeds(commandAfter('To keep them, first run', refusal));
  await site.soonSucceeds(toZero);
  await site.expectDeleted('pod');
  await site.succeeds('kubectl scale statefulset arc --replicas=3');
  await site.follow('scale-down-guard', 'Resume');
  await site.expectIntact();
});

const scaleDowns = scenario('scale-downs with whenScaled: Delete, and no scale-down guard', async (scene) => {
  const site = await Site.start(scene, { replicas: 4, retention: { whenScaled: 'Delete' } });
  await site.store.leadBy('arc-0');
  await site.succeeds(`kubectl label namespace ${scene.namespace} raftcluster.dev/scale-down-guard-`);
  await site.isRefused('kubectl scale statefulset arc --replicas=2', 'whenScaled: Delete');
  await site.soonSucceeds('kubectl scale statefulset arc --replicas=3');
  await site.expectDeleted('pvc/data-arc-3');
  await site.expectIntact();
  scene.expectDeletes([{ member: 'arc-3' }]);

  const refusal = await site.isRefused(toZero, 'risks the data');
  await site.succeeds(commandAfter('no longer need the data, first run', refusal));
  await site.soonSucceeds(toZero);
  await site.expectDeleted('pod,pvc');
});

const grownVolumes = scenario('the StatefulSet is recreated to grow its volumes', async (scene) => {
  const storageClass = scene.namespace;
  const driver = 'disks.example.com';
  await scene.suite.bed.kube.apply([
    {
      apiVersion: 'storage.k8s.io/v1',
      kind: 'StorageClass',
      metadata: { name: storageClass },
      provisioner: driver,
      allowVolumeExpansion: true,
    },
    ...ids(3).map((pod) => ({
      apiVersion: 'v1',
      kind: 'PersistentVolume',
      metadata: { name: `${storageClass}-${pod}` },
      spec: {
        accessModes,
        capacity: { storage: '1Gi' },
        storageClassName: storageClass,
        csi: { driver, volumeHandle: pod },
      },
    })),
  ]);
  const site = await Site.start(scene, { etcd: { storageClass }, retention: { whenDeleted: 'Delete' } });
  const pods = await site.guard.surviving('Pod');
  await site.succeeds('kubectl delete statefulset arc --cascade=orphan');
  await site.raft.becomes('the missing StatefulSet', ({ statefulSets }) => statefulSets?.[0]?.replicas === 0);
  const { stderr } = await fluxSync(site, withSetFields(site.manifests, { replicas: undefined }));
  expectSafe(stderr).toMatch(/denied request: .* leaves out the members .* Create it with replicas: 3\./);
  expect(await fluxSync(site, site.manifests)).toMatchObject({ code: 0 });
  await site.expectIntact();

  await site.follow('scale-down-guard', 'Grow volumes');
  const sizes = await site.run('kubectl get statefulset,pvc -o jsonpath={..resources.requests.storage}');
  expect(sizes.stdout).toBe('20Gi 20Gi 20Gi 20Gi');
  await site.expectIntact();
  expect(await site.guard.surviving('Pod')).toEqual(pods);
});

const pendingPods = scenario('3→7 with pods that stay Pending, and back as the status advises', async (scene) => {
  const site = await Site.start(scene);
  const pvcs = ids(7)
    .slice(3)
    .map((pod) => `data-${pod}`);
  await scene.suite.bed.kube.apply(
    pvcs.map((name) => ({
      apiVersion: 'v1',
      kind: 'PersistentVolumeClaim',
      metadata: { name, namespace: scene.namespace },
      spec: { accessModes, storageClassName: 'exhausted', resources: { requests: { storage: '1Gi' } } },
    })),
  );
  await site.succeeds('kubectl scale statefulset arc --replicas=7');
  const advice = () => /scale back \((.*?)\)/.exec(JSON.stringify(site.raft.status.conditions))?.[1];
  await site.raft.becomes(
    'the advice to scale back',
    ({ absentees }) => absentees?.length === 4 && advice() !== undefined,
  );
  const scaleBack = String(advice());
  await site.succeeds('kubectl scale statefulset arc --replicas=6');
  await site.isRefused('kubectl scale statefulset arc --replicas=2', 'The lowest safe replica count is now 3');
  await site.succeeds(scaleBack);
  await site.succeeds(`kubectl delete pvc ${pvcs.join(' ')}`);
  await site.expectIntact();
});

const allToZero = scenario('kubectl scale --all --replicas=0 on three StatefulSets', async (scene) => {
  const names = ['arc', 'arc-b', 'arc-c'];
  const first = await scene.store(1);
  for (const name of names.slice(1)) await scene.store(1, { name, seedSet: 'arc' });
  const operator = await scene.operator();
  const specWith = (order: readonly string[]) => ({
    ...enforced,
    removal: { mode: 'Observe' },
    members: order.map((statefulSet) => ({ statefulSet, protectedOrdinals: [] })),
  });
  const raft = await scene.raftCluster(specWith(names));
  await raft.settledAs({ voters: names.map((name) => `${name}-0`), tolerance: 1 }, first);
  await guard(scene);
  // kubectl stops at the first refusal.
  const scaleAll = async () => {
    await raft.becomes('that each can be spared', () => names.every((name) => minSafeReplicasOf(raft, name) === 0));
    // No status can be written between the requests.
    operator.freeze();
    const args = ['-n', scene.namespace, 'scale', 'statefulset', '--all', '--replicas=0'];
    return scene.suite.bed.kubectl(args).finally(() => operator.thaw());
  };
  const stderr = expect.stringContaining('move it to the end of spec.members');
  expect(await scaleAll()).toMatchObject({ stdout: '', stderr });

  await raft.apply(specWith(['arc-b', 'arc-c', 'arc']));
  expect(await scaleAll()).toMatchObject({ stdout: 'statefulset.apps/arc scaled\n', stderr });
  await raft.becomes('a quorum of two', ({ leader, liveVoters }) => leader !== undefined && liveVoters === 2);
});

const plannedToOne = scenario('planned scaling from 2 to 1 with whenScaled: Delete', async (scene) => {
  await scene.suite.permit('rbac-scaling');
  const site = await Site.start(scene, { replicas: 2, retention: { whenScaled: 'Delete' } });
  scene.onlyPlannedSteps();
  const spec = { replicas: 1, scaleDownGuard: 'Off', scaling: { removedMembersStayOut: true } };
  await site.succeeds(`kubectl patch raft arc --type=merge -p '${JSON.stringify({ spec })}'`);
  await site.expectDeleted('pvc/data-arc-1');
  await site.expectIntact(1);
  scene.expectDeletes([{ member: 'arc-1' }]);
});

export const resizes = [hibernation, scaleDowns, plannedToOne, grownVolumes, pendingPods, allToZero];
