import { expect } from '@jest/globals';

import { requestAnnotation } from '../../../src/api/annotations.ts';
import { ids } from '../harness/scene.ts';
import type { Scene } from '../harness/scene.ts';
import { buildReleased, earlyCommit } from '../installation/released-operator.ts';
import { bothGuards, type Guard, guarded } from './guarded.ts';

export const liftedWhileRunning = guarded('the lift command works while the operator runs', async (scene, guard) => {
  const { raft, advice } = await blocked(scene, guard);
  await guard.liftAsAdvised(advice);
  await raft.conditionIs('DisruptionGuarded', { status: 'False', reason: 'GuardLifted' });
  // As a GitOps tool would.
  await raft.apply({ ...bothGuards, removal: { maxPerHour: 2 } });
  await raft.conditionIs('DisruptionGuarded', { status: 'False', reason: 'GuardLifted' });
  await expectUnblocked(guard);
});

export const liftedWhileDown = guarded('the lift command works while the operator is down', async (scene, guard) => {
  const { raft, operator, advice } = await blocked(scene, guard);
  await operator.stop();
  await guard.expectRefused(...ids(2));
  await guard.liftAsAdvised(advice);
  await expectUnblocked(guard);

  await scene.operator();
  await raft.conditionIs('DisruptionGuarded', { status: 'False', reason: 'GuardLifted' });
  expect(await guard.budgets()).toEqual([]);
});

export const liftedAfterRollback = guarded('the lift command works after a rollback', async (scene, guard) => {
  const { bundle } = await buildReleased(scene.suite.bed.run.folder('released'), earlyCommit);
  const { raft, operator, advice } = await blocked(scene, guard);
  await operator.stop();
  await scene.operator({ bundle });
  await raft.annotate({ [requestAnnotation]: 'rolled back' });
  await raft.shows(
    'a status of the released operator',
    ({ lastHandledReconcileAt }) => lastHandledReconcileAt === 'rolled back',
  );
  await guard.expectRefused(...ids(2));
  await guard.liftAsAdvised(advice);
  await expectUnblocked(guard);
});

/** Two voters, which can spare none, and a rollout that waits. The lift is advised only for drains, before it. */
async function blocked(scene: Scene, guard: Guard) {
  const healthy = await scene.healthy(2, bothGuards, { leave: 'none' });
  await guard.needs(2, ids(2));
  await guard.holds('arc-1');
  await healthy.raft.conditionIs('DisruptionGuarded', { reason: 'EvictionsBlocked', message: /To lift/ });
  const advice = { status: healthy.raft.status };
  await guard.kubectl('rollout', 'restart', 'statefulset/arc');
  await guard.rolloutHeld();
  await healthy.raft.conditionIs('DisruptionGuarded', { reason: 'RolloutWaiting', message: /three voters/ });
  await guard.expectRefused(...ids(2));
  return { ...healthy, advice };
}

async function expectUnblocked(guard: Guard): Promise<void> {
  await guard.kubectl('rollout', 'status', 'statefulset/arc', '--timeout=3m');
  expect(await guard.budgets()).toEqual([]);
  await guard.evict('arc-0');
}
