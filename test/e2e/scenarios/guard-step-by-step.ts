import { expect } from '@jest/globals';

import { enforced, expectQuorumSince, guard, scaled, sizes } from '../guard/scaling.ts';
import { follow } from '../guard/page.ts';
import { waitUntil } from '../../testbed/wait-until.ts';
import { expectSafe } from '../harness/invariants/unsafe.ts';
import { scenario } from '../harness/scenario.ts';
import type { Scenario } from '../harness/scenario.ts';
import { ids } from '../harness/scene.ts';
import type { Scene } from '../harness/scene.ts';

export const nineToThree: Scenario = {
  ...scenario('guard: 9→3 with the documented commands, without a graceful leave', (scene) =>
    stepByStep(scene, [9, 5, 3]),
  ),
  skipsSnapshots: true,
};

export const sevenToTwo: Scenario = {
  ...scenario('guard: 7→2 with the documented commands, and 2→1 is refused', async (scene) => {
    await stepByStep(scene, [7, 4, 3, 2]);
    expect(await scaled(scene, 1)).toContain(
      'a cluster of two voters needs both. The lowest safe replica count is now 2',
    );
  }),
  skipsSnapshots: true,
};

async function stepByStep(scene: Scene, steps: readonly number[]): Promise<void> {
  const [from = 0, to = 0] = [steps[0], steps.at(-1)];
  const { store, raft } = await scene.healthy(from, { ...enforced, removal: { maxPerHour: 16 } });
  scene.skipTimings();
  await guard(scene);
  const { length: before } = raft.history;
  expect(await scaled(scene, to)).toContain(`Scale in steps (${steps.join(', ')}),`);

  store.ungraceful();
  for (const step of steps.slice(1)) await takeStep(scene, step);

  await raft.settledAs({ voters: ids(to) }, store);
  expect(sizes(raft)).toEqual(steps);
  expectQuorumSince(raft, before);
  const gone = ids(from).slice(to).toReversed();
  scene.expectDeletes(scene.deletions.map(({ member }) => ({ member, status: 200 })));
  expectSafe(scene.deletions.map(({ member }) => member).toSorted()).toEqual(gone.toSorted());
}

/** Repeats the commands as a user would, because the guard refuses while a voter is briefly slow. */
async function takeStep({ suite, namespace }: Scene, step: number): Promise<void> {
  await waitUntil(`the step to ${step}`, { timeout: 60_000, interval: 1000 }, async () => {
    await follow(suite.bed, 'Scale down in steps', { namespace, step });
    return true;
  });
}
