/** Node drains and rolling updates of a real etcd, with the disruption guard and, as a control, without it. */
import { expect } from '@jest/globals';

import { expectSafe } from '../../e2e/harness/invariants/unsafe.ts';
import type { Scenario } from '../../e2e/harness/scenario.ts';
import { ids } from '../../e2e/harness/scene.ts';
import type { Scene } from '../../e2e/harness/scene.ts';
import { waitUntil } from '../../testbed/wait-until.ts';
import { DisruptedEtcd } from './disrupted-etcd.ts';

/** The default of Bitnami's etcd chart. */
const CHART_BUDGET = 'create pdb arc --selector=app=arc --min-available=51%';

const guardedDrain = onEtcd('a drain waits for the removal of two dead voters, then continues', async (scene) => {
  const etcd = await DisruptedEtcd.start(scene, 5);
  await etcd.enableGuard();
  await etcd.leaveDeadVoters();
  const { pods } = etcd;
  const release = async () => {
    // kubectl retries each of at least two pods every 5 s.
    await waitUntil('kubectl to retry', { timeout: 60_000, interval: 500 }, () => etcd.evictions.length >= 4);
    await etcd.raft.conditionIs('DisruptionGuarded', { status: 'True', reason: 'EvictionsBlocked' });
    expectSafe(new Set(etcd.evictions)).toEqual(new Set([429]));
    expect(etcd.stillRunning(pods)).toEqual(ids(3));
    await etcd.removeDeadVoters();
  };
  const { leastTolerance, allowed } = await etcd.measure('drain with dead voters, guarded', async () => {
    const [drained] = await Promise.all([etcd.drain(), release()]);
    expect(etcd.stillRunning(drained)).toEqual([]);
  });
  expectSafe(leastTolerance).toBe(0);
  expect(allowed).toBe(3 - etcd.stillRunning(pods).length);
  await etcd.expectNoLoss(3);
});

const unguardedDrain = onEtcd('control: with a percentage budget, the same drain loses quorum', async (scene) => {
  const etcd = await DisruptedEtcd.start(scene, 5);
  await etcd.kubectl(CHART_BUDGET);
  await etcd.leaveDeadVoters();
  const { leastTolerance } = await etcd.measure('drain with dead voters, unguarded', () => etcd.drain());
  expect(leastTolerance).toBeLessThan(0);
  await etcd.expectNoLoss(5);
});

const guardedRollout = onEtcd('a rollout waits for the removal of two dead voters, then continues', async (scene) => {
  const etcd = await DisruptedEtcd.start(scene, 5);
  await etcd.enableGuard();
  await etcd.leaveDeadVoters();
  const { pods } = etcd;
  const release = async () => {
    await etcd.raft.conditionIs('DisruptionGuarded', { status: 'True', reason: 'RolloutWaiting' });
    await scene.pollsLater(1);
    expect(etcd.stillRunning(pods)).toEqual(ids(3));
    await etcd.removeDeadVoters();
  };
  const result = await etcd.measure('rollout with dead voters, guarded', () =>
    Promise.all([etcd.restart(), release()]),
  );
  expectSafe(result).toMatchObject({ leastTolerance: 0, allowed: 3 });
  expect(etcd.stillRunning(pods)).toEqual([]);
  await etcd.expectNoLoss(3);
});

const unguardedRollout = onEtcd('control: with a percentage budget, the same rollout loses quorum', async (scene) => {
  const etcd = await DisruptedEtcd.start(scene, 5);
  await etcd.kubectl(CHART_BUDGET);
  await etcd.leaveDeadVoters();
  const { leastTolerance } = await etcd.measure('rollout with dead voters, unguarded', () => etcd.restart());
  expect(leastTolerance).toBeLessThan(0);
  await etcd.expectNoLoss(5);
});

const healthyRollouts = onEtcd(
  'rollouts of three healthy voters, alternately without and with the guard',
  async (scene) => {
    const etcd = await DisruptedEtcd.start(scene, 3);
    for (let round = 0; round < 2; round++) {
      const plain = await etcd.measure('healthy rollout, unguarded', () => etcd.restart());
      expect(plain.allowed).toBe(0);
      await etcd.enableGuard();
      const guarded = await etcd.measure('healthy rollout, guarded', () => etcd.restart());
      expectSafe(guarded).toMatchObject({ leastTolerance: 0, allowed: 3 });
      await etcd.disableGuard();
    }
    await etcd.expectNoLoss(3);
  },
);

export const disruptions = [unguardedDrain, guardedDrain, unguardedRollout, guardedRollout, healthyRollouts];

function onEtcd(title: string, run: (scene: Scene) => Promise<void>): Scenario {
  return { title: `disruptions: ${title}`, run, store: 'etcd', version: '3.7', skipsSnapshots: true };
}
