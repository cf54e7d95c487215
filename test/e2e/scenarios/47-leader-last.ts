import { expect } from '@jest/globals';

import { expectSafe } from '../harness/invariants/unsafe.ts';
import { ids } from '../harness/scene.ts';
import type { Healthy, Scene } from '../harness/scene.ts';
import { scenario } from '../harness/scenario.ts';
import type { Scenario } from '../harness/scenario.ts';
import { longestOutage, watchAvailability } from '../harness/traffic/availability.ts';
import { scaleAndWait } from './47-member-first.ts';

/**
 * Scales from five voters to `target`, one replica per command. Before each step, the pod to be removed becomes the
 * leader.
 */
async function down(scene: Scene, { store, raft }: Pick<Healthy, 'store' | 'raft'>, target: number): Promise<void> {
  await scene.suite.permit('rbac-scaling');
  raft.changedByOthers();
  scene.skipTimings();
  for (let size = 5; size > target; size--) {
    await store.leadBy(`arc-${size - 1}`);
    await raft.becomes('the leader', ({ leader }) => leader === `arc-${size - 1}`);
    await scaleAndWait(scene, size - 1);
  }
  await raft.settledAs({ voters: ids(target) }, store);
}

const removedAbove = (target: number) => ids(5).slice(target).toReversed();

export const leaderLast = scenario('47o: planned 5→1, where each step removes the leader', async (scene) => {
  const known = { scaling: { removedMembersStayOut: true } };
  const { store, raft } = await scene.healthy(5, known);
  const stopWatching = watchAvailability(scene, store);
  await down(scene, { store, raft }, 1);
  const { outage, tolerance } = await stopWatching();
  console.log('five to one, the leader last each time', { outage, tolerance });
  expectSafe(tolerance).toBe(0);
  expect(outage).toBeLessThan(longestOutage());
  scene.expectDeletes(removedAbove(1).map((member) => ({ member, status: 200 })));
});

const compactor = { name: 'arc-compactor', role: 'compactor', seedSet: 'arc' } as const;
const beside = ['arc-reader-0', 'arc-reader-1', 'arc-compactor-0'];

export const writersAlone: Scenario = {
  ...scenario(
    '47p: planned 5→2→5 of writers with readers and a compactor, where each step down removes the leader',
    async (scene) => {
      const { store, raft } = await scene.healthy(5);
      await scene.store(1, compactor);
      const members = ['arc', 'arc-reader', compactor.name].map((statefulSet) => ({ statefulSet }));
      raft.beside(beside);
      await raft.apply({ members, scaling: { statefulSet: 'arc' } });
      await raft.settledAs({ voters: ids(5), tolerance: 2 }, store);
      store.ungraceful();
      const { length: before } = raft.history;
      const startedAt = performance.now();
      await down(scene, { store, raft }, 2);
      const took = [performance.now() - startedAt];
      await scaleAndWait(scene, 5);
      await raft.settledAs({ voters: ids(5), tolerance: 2 }, store);
      took.push(performance.now() - startedAt - (took[0] ?? 0));
      const tolerances = raft.history.slice(before).flatMap(({ object: { status } }) => status?.faultTolerance ?? []);
      console.log('5→2→5 writers', {
        seconds: took.map((time) => Math.round(time / 1000)),
        tolerance: Math.min(...tolerances),
      });
      expectSafe(Math.min(...tolerances)).toBe(0);
      scene.expectDeletes(removedAbove(2).map((member) => ({ member, status: 200 })));
      raft.expectRemovals(removedAbove(2).map((member) => `${member} Removed`));
    },
  ),
  generation: 'B',
  skipsSnapshots: true,
};
