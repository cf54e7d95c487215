import { expect } from '@jest/globals';

import { ids } from '../harness/scene.ts';
import { scenario } from '../harness/scenario.ts';
import type { Scenario } from '../harness/scenario.ts';

const story = scenario('eleven: 12→9 in one StatefulSet, with one-digit and two-digit ordinals', async (scene) => {
  const { store, raft } = await scene.healthy(12);
  await store.leadBy('arc-1');
  await raft.settledAs({ voters: ids(12), tolerance: 5 }, store);

  store.ungraceful();
  await store.scaleTo(9);
  // These and never arc-1, in the order in which they are due: on a busy machine pods do not end in that of their ordinals.
  await raft.settledAs({ voters: ids(9), tolerance: 4 }, store);
  const ghosts = scene.deletions.map(({ member }) => member);
  expect(ghosts.toSorted()).toEqual(['arc-10', 'arc-11', 'arc-9']);
  scene.expectDeletes(ghosts.map((member) => ({ member, status: 200 })));
  raft.expectRemovals(ghosts.map((member) => `${member} Removed`));
});

/** Twelve of what people see of three. */
export const elevenOrdinals: Scenario = { ...story, isSeenElsewhere: true };
