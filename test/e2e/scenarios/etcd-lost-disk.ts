/** A desired etcd pod loses its volume, and a user restores its vote by following the runbook or the status. */
import { expect } from '@jest/globals';

import { DeletionGuard, deletionGuarded } from '../harness/setup/deletion-guard.ts';
import { EtcdUser } from '../harness/users/etcd-user.ts';
import { healthyWithDisks, replaceVolumes } from '../harness/setup/on-disks.ts';
import { Provisioner } from '../harness/setup/provisioner.ts';
import { ids } from '../harness/scene.ts';
import type { Healthy, Scene } from '../harness/scene.ts';
import { scenario } from '../harness/scenario.ts';

const page = 'docs/guides/replace-member.md';

/** Writes data, then deletes the PVC of the follower `arc-1`. */
async function loseVolume(scene: Scene, { store, raft }: Pick<Healthy, 'store' | 'raft'>): Promise<EtcdUser> {
  const user = await EtcdUser.withData(scene, store);
  await store.leadBy('arc-0');
  store.ungraceful();
  await replaceVolumes(scene, 'arc-1');
  await raft.verdictIs('arc-1', 'Keep', 'MayHaveLostDisk', /is crash-looping/);
  await raft.expectEvents('MayHaveLostDisk');
  return user;
}

export const lostDisk = scenario('lost disk: following the runbook', async (scene) => {
  const { store, raft } = await scene.healthy(3);
  const user = await loseVolume(scene, { store, raft });
  await user.followPage(page, 'Remove the member of a lost disk', { 'etcd-1': 'arc-1' });
  await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
  expect(await store.leader()).toBe('arc-0');
  await user.expectNoLoss(3, 'lostDisk');
  scene.expectDeletes([]);
});

export const lostDiskByStatus = scenario('lost disk: following the status', async (scene) => {
  const healthy = await scene.healthy(3, deletionGuarded);
  await new DeletionGuard(scene).enforced('arc-1');
  const user = await loseVolume(scene, healthy);
  await user.followStatus(3);
  await healthy.raft.settledAs({ voters: ids(3), tolerance: 1 }, healthy.store);
  await user.expectNoLoss(3, 'lostDiskByStatus');
  scene.expectDeletes([]);
});

export const lostDiskBySample = scenario('lost disk: following the log of the sample script', async (scene) => {
  const healthy = await scene.healthy(3);
  const user = await loseVolume(scene, healthy);
  const [command = 'false'] = /etcdctl member remove \w+/.exec(user.logOf('arc-1')) ?? [];
  await user.run(command, 'config/samples/etcd.yaml');
  await healthy.raft.settledAs({ voters: ids(3), tolerance: 1 }, healthy.store);
  await user.expectNoLoss(3, 'lostDiskBySample');
  scene.expectDeletes([]);
});

/** Before the removal, the empty pod takes the old member ID and writes it to its new volume, which needs a second wipe. */
export const lostDiskFixedPeers = scenario(
  'lost disk: replaced by the operator on a fixed peer list',
  async (scene) => {
    const provisioner = new Provisioner(scene.suite.bed.kube, scene.namespace);
    try {
      await scene.suite.permit('rbac-scaling');
      const spec = { scaling: { addMembers: true }, ...deletionGuarded };
      const { store, raft } = await healthyWithDisks(scene, 3, { spec, options: { etcd: { startup: 'fixedList' } } });
      const user = await EtcdUser.withData(scene, store);
      raft.changedByOthers();
      await user.run('kubectl scale raft/arc --replicas=3');
      await user.run(
        `kubectl patch statefulset arc --type=json -p '[{"op":"replace","path":"/spec/template/spec/containers/0/command/2","value":"--initial-cluster-state=existing"}]'`,
      );
      await store.allReady(3);
      await store.leadBy('arc-0');
      const pods = new Set(store.running.map(({ uid }) => uid));
      await raft.becomes(
        'the new pods',
        ({ disks = [] }) => disks.filter(({ podUid }) => pods.has(podUid)).length === 3,
      );

      await new DeletionGuard(scene).enforced('arc-1');
      store.ungraceful();
      await replaceVolumes(scene, 'arc-1');
      await raft.becomes('a learner that cannot start, and the hint', ({ members = [] }) =>
        members.some(({ suffrage, message }) => suffrage === 'Nonvoter' && message.includes('delete pvc data-arc-1')),
      );
      await user.followStatus(3);
      await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
      await user.expectNoLoss(3);
      scene.expectDeletes([{ member: 'arc-1', status: 200 }]);
    } finally {
      await provisioner.end();
    }
  },
);

/** etcd accepts a second member of the same name if its peer URL differs. */
export const leftOverMember = scenario(
  'lost disk: the pod has rejoined while its old member is still listed',
  async (scene) => {
    const { store, raft } = await scene.healthy(5, {}, { etcd: { flags: ['--strict-reconfig-check=false'] } });
    const user = await EtcdUser.withData(scene, store);
    const { agent } = scene.suite.bed;
    await store.leadBy('arc-0');
    await agent.killAndStayDown(store.pod('arc-1'));
    const id = "$(etcdctl member list | grep ', arc-1, ' | cut -d, -f1)";
    await user.run(`etcdctl member update "${id}" --peer-urls=http://former.arc:2380`);
    await user.run('kubectl delete pvc data-arc-1 --wait=false && kubectl delete pod arc-1');
    agent.release(store.pod('arc-1'));
    await raft.becomes('the left-over member', ({ members = [] }) =>
      members.some(({ message }) => /left over.*etcdctl member remove/.test(message)),
    );
    await user.followStatus(5);
    await raft.settledAs({ voters: ids(5), tolerance: 2 }, store);
    await user.expectNoLoss(5);
    scene.expectDeletes([]);
  },
);
