import { expect, test } from '@jest/globals';

import { respondSlowly, type SlowStore } from './fakes/slow-api.ts';
import { World } from './fakes/world.ts';

/** `removed`, `slow`, or whatever else a user sees after a scale-down. */
async function outcomeOf(type: SlowStore, delay: number): Promise<string> {
  const world = await World.scaledDown();
  respondSlowly(world, type, delay);
  // rqlite has no record of the time since the last poll, so that time does not count.
  const end = world.clock.now().monotonic + 80_000;
  while (world.store.sent.length === 0 && world.clock.now().monotonic < end)
    await world.clock.advance(Math.max(await world.reconcile(), 5000));
  if (world.store.sent.length > 0) return 'removed';
  const { reason, message } = world.status().members?.find(({ id }) => id === 'arc-4') ?? {};
  return message?.includes('The store is too slow') === true ? 'slow' : `${reason}: ${message}`;
}

test('a standby is read once per poll, although the read of the active node takes five requests', async () => {
  const world = World.healthy();
  respondSlowly(world, 'OpenBao', 40);
  await world.reconcile();
  const reads = world.store.requests.filter((request) => request.startsWith('read'));
  expect(reads.toSorted()).toEqual(['read arc-0', 'read arc-1', 'read arc-2', 'read arc-3', 'read arc-4']);
});

test.each<[SlowStore, number]>([
  ['Rqlite', 560],
  ['Rqlite', 600],
  ['Weaviate', 300],
  ['OpenBao', 100],
])('%s with responses after %d ms has its dead voter removed', async (type, delay) =>
  expect(await outcomeOf(type, delay)).toBe('removed'),
);

test.each<[SlowStore, number]>([
  ['Rqlite', 600],
  ['Weaviate', 300],
  ['OpenBao', 100],
])('%s is reported as slow as soon as its dead voter is no longer removed', async (type, limit) => {
  const outcomes = new Set<string>();
  for (const factor of [1, 1.02, 1.04, 1.06, 1.08, 1.1, 1.15, 1.2, 1.5, 2, 4])
    outcomes.add(await outcomeOf(type, limit * factor));
  expect([...outcomes]).toEqual(['removed', 'slow']);
});
