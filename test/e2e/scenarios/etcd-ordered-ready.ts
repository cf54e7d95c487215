import { expect } from '@jest/globals';

import { Guard } from '../disruption/guarded.ts';
import { EtcdUser } from '../harness/users/etcd-user.ts';
import { everyGuard, expectEveryGuard, installDisruptionGuard } from '../harness/setup/every-guard.ts';
import { pasteSection, runAsUser } from '../harness/users/runbook.ts';
import { scenario } from '../harness/scenario.ts';
import { ids } from '../harness/scene.ts';

const page = 'docs/runbooks/quorum-lost.md';

export const orderedReady = scenario(
  'recovery: with OrderedReady the lost voters return once the StatefulSet is Parallel',
  async (scene) => {
    await installDisruptionGuard(scene);
    const { store, raft } = await scene.healthy(3, everyGuard, { podManagement: 'orderedReady' });
    await raft.conditionIs('DisruptionGuarded', { status: 'True' });
    // The StatefulSet then owns its PVCs, which must survive its deletion all the same.
    const guard = new Guard(scene);
    await guard.patchSet({ persistentVolumeClaimRetentionPolicy: { whenDeleted: 'Delete' } });
    const pvcs = () => guard.kubectl('get', 'pvc', '-o=jsonpath={.items[*].metadata.uid} {..deletionTimestamp}');
    const before = await pvcs();
    const user = await EtcdUser.withData(scene, store);
    await user.stopWriting();
    const survivor = store.running.find(({ key }) => key === store.pod('arc-0'));

    store.ungraceful();
    await store.scaleTo(1);
    const cause = /creates no pod while arc-0 is not Ready .*quorum-lost.md#if-no-pod-is-created/;
    await raft.conditionIs('QuorumHealthy', { reason: 'QuorumLost', message: cause });
    await expectEveryGuard(scene, raft, 'arc-0');
    await runAsUser(scene, 'kubectl scale statefulset/arc --replicas=3');
    await raft.conditionIs('QuorumHealthy', { message: new RegExp(`${cause.source}.*bring back the pods`) });
    await scene.pollsLater(1);
    expect(store.running).toHaveLength(1);

    user.note(await pasteSection(scene, page, 'If no pod is created'), page);
    await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
    await store.allReady(3);
    expect(store.running.map(({ pid }) => pid)).toContain(survivor?.pid);
    expect(await pvcs()).toBe(before);
    await expectEveryGuard(scene, raft, 'arc-0');
    await user.expectNoLoss(3, 'orderedReady');
  },
);
