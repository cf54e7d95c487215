/** A removed etcd member cannot restart on its data. These scenarios scale back up by following the status. */
import { expect } from '@jest/globals';

import { EtcdUser, messagesIn } from '../harness/users/etcd-user.ts';
import { ids } from '../harness/scene.ts';
import { scenario } from '../harness/scenario.ts';
import { scaleAndWait } from './47-member-first.ts';

export const downAndUp = scenario('old data: 5→3→5 with data, following the status', async (scene) => {
  // The last initial member starts late: the others have their quorum by then, and list it.
  const store = await scene.store(4, { etcd: { initialSize: 5 } });
  await store.scaleTo(5);
  await store.allReady(5);
  await scene.operator();
  const raft = await scene.raftCluster();
  await raft.settledAs({ voters: ids(5) }, store);
  const user = await EtcdUser.withData(scene, store);
  await store.leadBy('arc-0');
  store.ungraceful();
  await store.scaleTo(3);
  await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);

  await store.scaleTo(5);
  await raft.conditionIs('Ready', { reason: 'MemberMissing', message: /data-arc-3.* arc-4: .*Do not delete/ });
  await user.followStatus(5);
  await raft.settledAs({ voters: ids(5), tolerance: 2 }, store);
  expect(user.commands).toEqual([expect.stringContaining('data-arc-3'), expect.stringContaining('data-arc-4')]);
  await user.expectNoLoss(5, 'downAndUp');
  scene.expectDeletes(['arc-4', 'arc-3'].map((member) => ({ member, status: 200 })));
});

export const plannedDownAndUp = scenario('old data: planned 3→1→3 with data, following the status', async (scene) => {
  const scaling = { addMembers: true, removedMembersStayOut: true };
  const { store, raft } = await scene.healthy(3, { scaling }, { etcd: { addsItself: false } });
  await scene.suite.permit('rbac-scaling');
  const user = await EtcdUser.withData(scene, store);
  raft.changedByOthers();
  scene.skipTimings();
  await scaleAndWait(scene, 1);
  await user.run('kubectl scale raft/arc --replicas=3');
  await user.followStatus(3);
  await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
  await user.expectNoLoss(3, 'plannedDownAndUp');
  scene.expectDeletes(['arc-2', 'arc-1'].map((member) => ({ member, status: 200 })));
});

export const quickstart = scenario('old data: 5→3→5 with data, following the quickstart', async (scene) => {
  const { store, raft } = await scene.healthy(5);
  const user = await EtcdUser.withData(scene, store);
  await store.leadBy('arc-0');
  await store.scaleTo(3);
  await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
  await user.followPage('docs/quickstart.md', '5. Scale back up', { etcd: 'arc' });
  await raft.settledAs({ voters: ids(5), tolerance: 2 }, store);
  await user.expectNoLoss(5, 'quickstart');
  scene.expectDeletes(['arc-4', 'arc-3'].map((member) => ({ member, status: 200 })));
});

/** If both PVCs were deleted here, the two empty pods would form a second cluster, whose writes would be lost. */
export const fixedPeerList = scenario('old data: 3→1→3 with a fixed peer list and state new', async (scene) => {
  const scaling = { removedMembersStayOut: true };
  const { store, raft } = await scene.healthy(3, { scaling }, { etcd: { startup: 'fixedList' } });
  await scene.suite.permit('rbac-scaling');
  const user = await EtcdUser.withData(scene, store);
  raft.changedByOthers();
  scene.skipTimings();
  await raft.conditionIs('ScaleDownSafe', { message: /cannot be undone by scaling up/ });
  await scaleAndWait(scene, 1);
  await raft.expectEvents('ScaleDownOneWay');

  await user.run('kubectl scale raft/arc --replicas=3');
  await raft.conditionIs('Stalled', { reason: 'ScalingBlocked', message: /--initial-cluster-state=existing/ });
  await store.scaleTo(3);
  await raft.absenteeIs('arc-2', 'OldData', /Do not delete/);
  const messages = raft.history.flatMap(({ object }) => messagesIn(object.status ?? {}));
  expect(messages.filter((message) => message.includes('kubectl delete'))).toEqual([]);

  await user.followStatus(3);
  await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
  await user.run('kubectl delete pod arc-0');
  await store.leader();
  await store.everyNodeLists(ids(3));
  await raft.becomes('three live voters', ({ liveVoters }) => liveVoters === 3 && store.running.length === 3);
  await user.expectNoLoss(3);
  scene.expectDeletes(['arc-2', 'arc-1'].map((member) => ({ member, status: 200 })));
});

export const newerPvc = scenario('old data: a PVC that is newer than the removal is not named', async (scene) => {
  const { store, raft } = await scene.healthy(3, {}, { etcd: { startup: 'fixedList' } });
  const user = await EtcdUser.withData(scene, store);
  await store.leadBy('arc-0');
  await store.scaleTo(2);
  await raft.settledAs({ voters: ids(2) }, store);
  await user.run('kubectl delete pvc data-arc-2');
  await store.scaleTo(3);
  await raft.absenteeIs('arc-2', 'Joining', /Do not delete anything yet/);
  const position = raft.history.length;
  await user.run(
    `kubectl patch statefulset arc --type=json -p '${JSON.stringify([
      { op: 'replace', path: '/spec/updateStrategy', value: { type: 'OnDelete' } },
      { op: 'replace', path: '/spec/template/spec/containers/0/command/2', value: '--initial-cluster-state=existing' },
    ])}'`,
  );
  await raft.absenteeIs('arc-2', 'Joining', /Its PVC is newer than the removal/);
  const messages = raft.history.slice(position).flatMap(({ object }) => messagesIn(object.status ?? {}));
  expect(messages.filter((message) => message.includes('data-arc-2'))).toEqual([]);
  await store.scaleTo(2);
  await raft.settledAs({ voters: ids(2) }, store);
  await user.expectNoLoss(2);
  scene.expectDeletes([{ member: 'arc-2', status: 200 }]);
});
