/** Removals of NATS servers that take effect, or could, while the server runs. */
import { expect } from '@jest/globals';

import { healthyNats, onNats } from '../harness/stores/nats-scenario.ts';
import { scenario } from '../harness/scenario.ts';
import { ids } from '../harness/scene.ts';

export const receiverFreezes = onNats('2.15', 'late removal: the server that received it freezes', async (scene) => {
  const { store, raft, user } = await healthyNats(scene, 5, { dataOn: 4 });
  await store.leadBy('arc-1');
  await store.at('arc-1').setFaults({ freezeOnRemoval: true });
  await user.planReplicas(4);
  await scene.deletion('the removal of arc-4', ({ member }) => member === 'arc-4');

  await user.planReplicas(5);
  await raft.becomes('a pending removal', ({ pendingRemovals = [] }) => pendingRemovals[0]?.member === 'arc-4');
  await raft.conditionIs('Scaled', {
    status: 'False',
    message: /may still take effect.*would lose its streams.*`kubectl delete pod arc-1 /,
  });
  await scene.pollsLater(2);
  expect((await store.object()).spec.replicas).toBe(4);

  await user.follow('kubectl delete pod');
  await raft.settledAs({ voters: ids(5), tolerance: 2 }, store);
  expect(raft.status.pendingRemovals ?? []).toEqual([]);
  const ledger = await store.data.add({ name: 'LEDGER', on: [4] });
  await ledger.addConsumer('reader', 5);
  await scene.pollsLater(1);
  await store.everyNodeLists(ids(5));
  scene.expectDeletes([{ member: 'arc-4', on: 'arc-1', status: undefined }]);
});

export const removedWhileRunning = scenario('late removal: a server that still runs is reported', async (scene) => {
  const { store, raft, user } = await healthyNats(scene, 4, { dataOn: 3 });
  await store.leadBy('arc-0');
  await store.at('arc-0').remove('arc-3');
  await raft.absenteeIs('arc-3', 'Removed', /removed while it was running/);
  await raft.conditionIs('MembersInSync', { status: 'False', reason: 'MemberMissing' });

  await user.follow('kubectl delete pod');
  // JetStream runs again. NATS admits the server five minutes after its removal, and 2.14 may do so at once.
  await raft.becomes(
    'arc-3 joining',
    ({ absentees = [], liveVoters }) => absentees[0]?.why === 'Joining' || liveVoters === 4,
  );
});
