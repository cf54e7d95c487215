import { expect } from '@jest/globals';

import { ApiProxy } from '../harness/operator/api-proxy.ts';
import type { Write } from '../harness/operator/api-proxy.ts';
import { OperatorKiller } from '../harness/operator/operator-killer.ts';
import { onDisks } from '../harness/setup/on-disks.ts';
import { ids } from '../harness/scene.ts';
import type { Scene } from '../harness/scene.ts';
import { scenario } from '../harness/scenario.ts';
import { statusIn } from '../harness/operator/status-writes.ts';

/** In any order, because two removals that are due together can go either way. */
function expectDeletesOf(scene: Scene, expected: readonly string[]): void {
  const members = scene.deletions.map(({ member }) => member);
  const isSame = members.toSorted().join() === expected.toSorted().join();
  scene.expectDeletes((isSame ? members : expected).map((member) => ({ member, status: 200 })));
}

export const lostDiskReplaced = scenario(
  '48: a desired pod loses its volume and becomes a voter again',
  async (scene) => {
    await onDisks(scene, 3, async ({ store, loseDisks, whole }) => {
      const leader = await store.leader();
      await loseDisks(leader);
      await whole();
      expectDeletesOf(scene, [leader]);
    });
  },
);

export const lostDisksReplaced = scenario(
  '48b: the leader and another of five pods lose their volumes, then one does during a rolling restart',
  async (scene) => {
    await onDisks(scene, 5, async ({ store, loseDisks, whole }) => {
      const leader = await store.leader();
      const other = ids(5).find((name) => name !== leader) ?? '';
      await loseDisks(leader, other);
      await whole();
      await store.restartAll();
      await loseDisks(other);
      await store.allReady(5);
      await whole();
      expectDeletesOf(scene, [leader, other, other]);
    });
  },
);

export const lostThreeTimes = scenario('48m: the same pod loses its volume three times', async (scene) => {
  await onDisks(scene, 3, async ({ loseDisks, whole }) => {
    for (let time = 0; time < 3; time++) {
      await loseDisks('arc-1');
      await whole();
    }
    expectDeletesOf(scene, ['arc-1', 'arc-1', 'arc-1']);
  });
});

export const lostWhileScaling = scenario(
  '48n: a remaining pod loses its volume during a scale-down, and another during a planned step',
  async (scene) => {
    await onDisks(scene, 5, async ({ store, raft, loseDisks, whole }) => {
      await store.scaleTo(4);
      await loseDisks('arc-1');
      await whole(4);

      await scene.suite.permit('rbac-scaling');
      raft.changedByOthers();
      await scene.suite.kubectl(['scale', 'raft/arc', '--replicas=3', '-n', scene.namespace]);
      await raft.shows('the planned removal', ({ removal }) => removal?.planned === true);
      await loseDisks('arc-2');
      await whole(3);
      expectDeletesOf(scene, ['arc-1', 'arc-2', 'arc-3', 'arc-4']);
    });
  },
);

/** The steps are a removal, its completion, and each change to the recorded disks. */
function stepIn(write: Write): string | undefined {
  const { removal, removals = [], disks = [] } = statusIn(write) ?? {};
  if (removal) return `removal of ${removal.member}`;
  const members = disks.map(({ member }) => member).join();
  return removals.length > 0 ? `disks of ${members} after ${removals.at(-1)?.member}` : undefined;
}

export const lostThroughKills = scenario(
  '48o: the leader loses its volume, and the operator is killed at each step of the replacement',
  async (scene) => {
    const proxy = await ApiProxy.start(scene.suite.bed.controlPlane.access);
    try {
      await onDisks(
        scene,
        3,
        async ({ store, raft, operator, loseDisks, whole }) => {
          await operator.kill();
          const operators = await OperatorKiller.start(scene, proxy, stepIn);
          const leader = await store.leader();
          const isRemoved = () => raft.status.removals?.some(({ result }) => result === 'Removed') === true;
          await Promise.all([
            loseDisks(leader),
            operators.killUntil('three live voters', () => isRemoved() && raft.status.liveVoters === 3),
          ]);
          await whole();
          console.log('a lost disk through kills', operators.steps);
          expect(operators.steps.length).toBeGreaterThanOrEqual(3);
          expectDeletesOf(scene, [leader]);
        },
        { spec: { admin: { removeTimeout: '15s' } } },
      );
    } finally {
      proxy.close();
    }
  },
);
