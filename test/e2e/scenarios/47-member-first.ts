import { expect } from '@jest/globals';

import { enforced, guard } from '../guard/scaling.ts';
import { expectSafe } from '../harness/invariants/unsafe.ts';
import { ids } from '../harness/scene.ts';
import type { Scene } from '../harness/scene.ts';
import { scenario } from '../harness/scenario.ts';
import { longestOutage, watchAvailability } from '../harness/traffic/availability.ts';

/** Sets the RaftCluster's replicas, and waits for the Scaled condition. */
export async function scaleAndWait(scene: Scene, replicas: number): Promise<void> {
  const { suite, namespace } = scene;
  await suite.kubectl(['scale', 'raft/arc', `--replicas=${replicas}`, '-n', namespace]);
  await suite.kubectl(['wait', 'raft/arc', '--for=condition=Scaled', '--timeout=3m', '-n', namespace]);
}

export const memberFirst = scenario(
  '47f: planned 5→1 under the scale-down guard while a client writes',
  async (scene) => {
    const { store, raft } = await scene.healthy(5, { ...enforced, scaling: { removedMembersStayOut: true } });
    await guard(scene);
    await scene.suite.permit('rbac-scaling');
    raft.changedByOthers();
    scene.skipTimings();
    await store.leadBy('arc-4');
    const startedAt = performance.now();

    const toThree = watchAvailability(scene, store);
    await scaleAndWait(scene, 3);
    const first = await toThree();
    await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
    const toOne = watchAvailability(scene, store);
    await scaleAndWait(scene, 1);
    const second = await toOne();
    await raft.settledAs({ voters: ids(1), tolerance: 0 }, store);

    console.log(`five to one in ${Math.round((performance.now() - startedAt) / 1000)} s`, first, second);
    expectSafe([first.tolerance, second.tolerance]).toEqual([1, 0]);
    expect(Math.max(first.outage, second.outage)).toBeLessThan(longestOutage());
    scene.expectDeletes(['arc-4', 'arc-3', 'arc-2', 'arc-1'].map((member) => ({ member, status: 200 })));
    raft.expectRemovals(['arc-4 Removed', 'arc-3 Removed', 'arc-2 Removed', 'arc-1 Removed']);
  },
);
