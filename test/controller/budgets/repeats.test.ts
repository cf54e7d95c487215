/** What spares a poll must not hide a change. test/simulation/cost/polls.test.ts counts the polls. */
import { expect, test } from '@jest/globals';

import type { CachedBudget } from '../../../src/controller/budgets/budget.ts';
import { before, budgetOf, budgets, conditionOf, guard, guarded } from '../execute/guarded-world.ts';
import { namespace } from '../fakes/objects.ts';
import { World } from '../fakes/world.ts';

/** A store whose budget was just written, and whether a watch event for this version of it needs a reconcile. */
async function written() {
  const world = World.healthy(guard);
  await world.reconcile();
  const isNews = (change: (own: CachedBudget) => Partial<CachedBudget> = () => ({}), isRecounted = false) => {
    const [cluster, [own]] = [world.caches.cluster(namespace, 'arc'), world.budgets.all()];
    if (!cluster || !own) throw new Error('no budget');
    return world.reconciler.upkeep.isNews(cluster, { current: { ...own, ...change(own) }, isRecounted });
  };
  return { world, isNews };
}

test('one reconcile creates the budget and reports it', async () => {
  const { world } = await written();
  expect([budgetOf(world), conditionOf(world)?.reason]).toEqual([['3 of 5'], 'EvictionsAllowed']);
});

test('the event of our own write is ignored once, and a new count always', async () => {
  const { isNews } = await written();
  expect([isNews(), isNews(), isNews(undefined, true)]).toEqual([false, true, false]);
});

test.each<[string, (own: CachedBudget) => Partial<CachedBudget>]>([
  ['loosened it', ({ budget }) => ({ budget: { ...budget, minAvailable: 1 } })],
  ['let it evict unready pods', () => ({ evictsUnready: true })],
  ['took it over', () => ({ ownerUid: undefined })],
])('an event needs a reconcile if another writer %s', async (_, change) => {
  expect((await written()).isNews(change)).toBe(true);
});

test('a new count needs a reconcile while work waits for it', async () => {
  const { world, isNews } = await written();
  const cluster = world.caches.cluster(namespace, 'arc');
  const memory = cluster && world.memories.get(cluster);
  if (memory) world.memories.put(cluster, { ...memory, awaitsBudget: true });
  expect(isNews(undefined, true)).toBe(true);
});

test('a pod that leaves during the write is not reported from the old responses, and closes the budget at once', async () => {
  const world = World.healthy(guard);
  before(world, 'create', budgets, () => world.delete('pods', 'arc-4'));
  expect(await world.reconcile()).toBeLessThanOrEqual(50);
  expect(conditionOf(world)?.reason).toBe('BudgetPending');
  await world.reconcile();
  expect(budgetOf(world)).toEqual(['3 of 4']);
});

test('a deleted RaftCluster leaves nothing behind that could hide an event', async () => {
  const world = await guarded();
  const [cluster, [current]] = [world.caches.cluster(namespace, 'arc'), world.budgets.all()];
  world.delete('raftclusters', 'arc');
  await world.reconcile();
  expect(cluster && current && world.reconciler.upkeep.isNews(cluster, { current })).toBe(true);
});
