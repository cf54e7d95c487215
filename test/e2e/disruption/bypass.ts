import { expect } from '@jest/globals';

import { bypassKey } from '../../../src/api/disruption-guard.ts';
import { expectSafe } from '../harness/invariants/unsafe.ts';
import { AcknowledgedWrites } from '../harness/traffic/acknowledged-writes.ts';
import { DeletionGuard, deletionGuarded } from '../harness/setup/deletion-guard.ts';
import { ids } from '../harness/scene.ts';
import { adminOf } from '../restart/admin.ts';
import { bothGuards, bypassAdvice, guarded } from './guarded.ts';

const bypass = 'kubectl raft guard bypass arc';

export const bypassInBackoff = guarded(
  'the controller is woken from its backoff by a bypass, which ends with its revision',
  async (scene, guard) => {
    const { store, raft } = await scene.healthy(2, bothGuards, { leave: 'none' });
    const admin = await adminOf(scene);
    await guard.holds('arc-1');
    await admin.expect(bypass, 0, 'Nothing to bypass');
    await store.restartAll();
    await guard.backOffController();
    await guard.controllerIdle();

    scene.suite.bed.agent.hold(store.pod('arc-1'));
    await admin.expect(await guard.advised(raft, bypassAdvice), 0, 'To follow the rollout');
    await raft.conditionIs('DisruptionGuarded', { status: 'False', reason: 'RolloutsUnprotected' });
    await admin.expect('kubectl raft status arc', 1, 'RolloutsUnprotected: Kubernetes is rolling out');
    await guard.expectRefused('arc-0');
    scene.suite.bed.agent.release(store.pod('arc-1'));
    await guard.rolledOut();
    await raft.settledAs({ voters: ids(2) }, store);

    await store.restartAll();
    await raft.conditionIs('DisruptionGuarded', { status: 'True', reason: 'RolloutWaiting' });
    await guard.holds('arc-1');
    expectSafe(guard.evicted).toEqual([]);
  },
);

export const bypassWithoutOperator = guarded(
  'a bypass is cancelled while the operator is down',
  async (scene, guard) => {
    const { store, raft, operator } = await scene.healthy(3, bothGuards);
    const admin = await adminOf(scene);
    await guard.holds('arc-2');
    await operator.stop();
    await store.restartAll();
    await admin.expect(bypass, 1, /has not checked revision.*--yes/);
    await admin.expect(`${bypass} --yes --timeout=1s`, 2, /cancelled.*may be down/);
    expect((await store.object()).metadata.annotations?.[bypassKey]).toBeUndefined();

    await scene.operator();
    await guard.rolledOut();
    await raft.settledAs({ voters: ids(3) }, store);
    expectSafe(guard.evicted).toHaveLength(3);
  },
);

export const hangingVoters = guarded('two voters hang, and the advised bypass replaces them', async (scene, guard) => {
  const { store, raft } = await scene.healthy(3, { ...bothGuards, ...deletionGuarded });
  await new DeletionGuard(scene).enforced();
  await guard.holds('arc-2');
  const writes = new AcknowledgedWrites(scene, store);
  await writes.reach(50);
  store.ungraceful();
  for (const pod of ['arc-1', 'arc-2']) scene.suite.bed.agent.freeze(store.pod(pod));
  await guard.needs(3, ids(3));
  await store.restartAll();

  await (await adminOf(scene)).expect(await guard.advised(raft, bypassAdvice), 0, 'bypasses the guard');
  await guard.rolledOut();
  await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
  expectSafe(await writes.end()).toMatchObject({ lost: [], members: 3 });
});
