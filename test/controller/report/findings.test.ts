import { expect, test } from '@jest/globals';

import { World } from '../fakes/world.ts';

async function poll(world: World, times: number): Promise<void> {
  for (let each = 0; each < times; each++) {
    await world.clock.advance(60_000);
    await world.reconcile();
  }
}

test.each<[string, readonly string[], string | undefined]>([
  ['a pod', ['arc-4'], undefined],
  ['a majority', ['arc-2', 'arc-3', 'arc-4'], undefined],
  ['a pod, and whose CRD has no findings', ['arc-4'], 'findings'],
])('a store that lacks %s causes no write while nothing changes', async (_, pods, prunes) => {
  const world = World.healthy();
  world.kube.prunes = prunes;
  await world.reconcile();
  for (const pod of pods) world.delete('pods', pod);
  await poll(world, 12);
  const writes = world.kube.count('update', 'raftclusters');
  await poll(world, 5);
  expect(world.status().findings === undefined).toBe(prunes !== undefined);
  expect(world.kube.count('update', 'raftclusters')).toBe(writes);
});
