import { DeletionGuard, deletionGuarded } from '../harness/setup/deletion-guard.ts';
import { EtcdUser } from '../harness/users/etcd-user.ts';
import { healthyWithDisks, replaceVolumes, volumeOf } from '../harness/setup/on-disks.ts';
import { ids } from '../harness/scene.ts';
import type { Healthy, Scene } from '../harness/scene.ts';
import { scenario } from '../harness/scenario.ts';

/**
 * Deletes the PVC of `arc-1` but retains its volume, then rebinds it with the guide's commands. Returns the volume's
 * name.
 */
export async function bindAgain(scene: Scene, { store, raft }: Healthy): Promise<string> {
  const user = await EtcdUser.withData(scene, store);
  const volume = await volumeOf(scene, 'arc-1');
  await replaceVolumes(scene, 'arc-1');
  const isKept = new RegExp(`PersistentVolume ${volume}, which holds its data, may still exist`);
  await raft.verdictIs('arc-1', 'Keep', 'MayHaveLostDisk', isKept);
  await user.followPage('docs/guides/replace-member.md', 'Rebind a retained volume', {
    'local-7': volume,
    'etcd-1': 'arc-1',
  });
  await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
  await raft.becomes('the volume of arc-1', ({ disks = [] }) => disks.length === 3);
  await user.expectNoLoss(3, 'keptVolume');
  scene.expectDeletes([]);
  return volume;
}

/** Pre-provisioned local volumes with the reclaim policy Retain, each on its own node. */
function volumesOf(storageClassName: string, count: number) {
  return Array.from({ length: count }, (_, index) => {
    const name = `${storageClassName}-${index}`;
    const matchExpressions = [{ key: 'kubernetes.io/hostname', operator: 'In', values: [`node-of-${name}`] }];
    const spec = {
      storageClassName,
      accessModes: ['ReadWriteOnce'],
      capacity: { storage: '1Gi' },
      persistentVolumeReclaimPolicy: 'Retain',
      // The test bed has one file system for all nodes.
      local: { path: `/mnt/disks/${name}` },
      nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions }] } },
    };
    return { apiVersion: 'v1', kind: 'PersistentVolume', metadata: { name }, spec };
  });
}

/** The operator cannot know what a pre-provisioned volume holds. */
export const keptVolume = scenario(
  '48c: a retained volume is rebound manually, then replaced by a pre-provisioned one',
  async (scene) => {
    const storageClass = `stock-of-${scene.namespace}`;
    await scene.suite.bed.kube.apply(volumesOf(storageClass, 5));
    const healthy = await healthyWithDisks(scene, 3, { spec: deletionGuarded, options: { etcd: { storageClass } } });
    await new DeletionGuard(scene).enforced('arc-1');
    healthy.store.ungraceful();
    const volume = await bindAgain(scene, healthy);

    await scene.suite.kubectl(['delete', 'pv', volume, '--wait=false']);
    await replaceVolumes(scene, 'arc-1');
    const wasThere = /may contain data: PersistentVolume stock-of-\S+ existed before its PVC/;
    await healthy.raft.verdictIs('arc-1', 'Keep', 'MayHaveLostDisk', wasThere);
    await scene.pollsLater();
    scene.expectDeletes([]);
  },
);
