import { expect } from '@jest/globals';

import { healthyNats, onNats } from '../harness/nats-scenario.ts';
import { ids } from '../harness/scene.ts';

export const deadServersEvacuated = onNats('2.15', 'dead servers: 5→3 evacuates and removes both', async (scene) => {
  const { store, raft } = await healthyNats(scene, 5);
  await store.scaleTo(3);
  await raft.settledAs({ voters: ids(3), tolerance: 1 }, store);
  expect(store.evacuated.toSorted()).toEqual(['arc-3', 'arc-4']);
  scene.expectDeletes([
    { member: 'arc-4', status: 200 },
    { member: 'arc-3', status: 200 },
  ]);
});
