import { ids } from '../harness/scene.ts';
import { scenario } from '../harness/scenario.ts';

export const ungracefulScaleDown = scenario('1: 5→3, killed without leave', async (scene) => {
  const { store, raft } = await scene.healthy(5);
  // Of etcd any pod may lead, one that goes as well.
  await store.leadBy('arc-0');

  store.ungraceful();
  await store.scaleTo(3);
  await raft.verdictIs('arc-4', 'Waiting', 'Settling');
  await raft.conditionIs('Reconciling', { status: 'True', reason: 'Settling', message: /arc-3.*arc-4/ });
  scene.expectDeletes([]);
  await raft.conditionIs('MembersInSync', { status: 'False', message: /Dead members not yet removed/ });

  await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
  scene.expectDeletes([
    { on: 'arc-0', member: 'arc-4', status: 200 },
    { on: 'arc-0', member: 'arc-3', status: 200 },
  ]);
  raft.expectRemovals(['arc-4 Removed', 'arc-3 Removed']);
  await scene.show('both removed');
  await raft.expectEvents('Healthy', 'Settling', 'RemovingVoter', 'Removed');
});
