import { expect, test } from '@jest/globals';

import { projectPod } from '../../../src/controller/cache/projections.ts';
import { before, budgetOf, budgets, conditionOf, edit, failing, guard, guarded } from '../execute/guarded-world.ts';
import { namespace, pod, statefulSet } from '../fakes/objects.ts';
import { running } from '../fakes/running.ts';
import type { World } from '../fakes/world.ts';

const [open, closed] = [['3 of 5'], ['5 of 5']];
const deleted = { type: 'deleted', object: projectPod(pod('arc-4')) } as const;

/** A guarded cluster under a controller whose reconciles never end, so that only events can write the budget. */
async function withBusyWorkers() {
  const world = await guarded();
  const { controller, next } = running(world, async () => new Promise<number>(() => {}));
  await next();
  expect(budgetOf(world)).toEqual(open);
  const budget = async () => {
    await next();
    return budgetOf(world);
  };
  return { world, controller, budget };
}

const writesIn = (world: World) =>
  world.kube.calls.filter(({ verb, resource }) => verb === 'update' && resource === budgets).length;

test('a deleted pod closes the budget at once, with one write for all its events', async () => {
  const { world, controller, budget } = await withBusyWorkers();
  const writes = writesIn(world);
  world.delete('pods', 'arc-4');
  controller.onPod(deleted);
  controller.onPod(deleted);
  expect(await budget()).toEqual(closed);
  controller.onPod(deleted);
  await budget();
  expect(writesIn(world)).toBe(writes + 1);
});

test('a scale-down closes the budget before its pod stops', async () => {
  const { world, controller, budget } = await withBusyWorkers();
  const previous = world.caches.set(namespace, 'arc');
  world.apply(statefulSet({ replicas: 4, generation: 2 }));
  const object = world.caches.set(namespace, 'arc');
  if (!previous || !object) throw new Error('no set');
  controller.onSet({ type: 'updated', previous, object });
  expect(await budget()).toEqual(closed);
});

test('a change of readiness leaves the budget to the reconcile', async () => {
  const { world, controller, budget } = await withBusyWorkers();
  world.apply(pod('arc-4', { ready: false }));
  controller.onPod({ type: 'updated', previous: deleted.object, object: { ...deleted.object, ready: false } });
  expect(await budget()).toEqual(open);
});

test('a standby writes no budget, and closes it as soon as it leads', async () => {
  const { world, controller, budget } = await withBusyWorkers();
  world.leading = false;
  world.delete('pods', 'arc-4');
  controller.onPod(deleted);
  expect(await budget()).toEqual(open);
  world.leading = true;
  controller.enqueueAll();
  expect(await budget()).toEqual(closed);
});

test.each([
  ['its own budget changes', (world: World) => ({ namespace, uid: world.caches.cluster(namespace, 'arc')?.uid })],
  ['its own budget appears', (world: World) => ({ namespace, current: world.budgets.all()[0] })],
  ['budgets have been read', () => ({})],
])('a pod that left earlier closes the budget when %s', async (_, scopeIn) => {
  const { world, controller, budget } = await withBusyWorkers();
  world.delete('pods', 'arc-4');
  controller.onBudgets(scopeIn(world));
  expect(await budget()).toEqual(closed);
});

test('a suspended RaftCluster keeps its budget', async () => {
  const { world, controller, budget } = await withBusyWorkers();
  edit(world, { ...guard, suspend: true });
  world.delete('pods', 'arc-4');
  controller.onPod(deleted);
  expect(await budget()).toEqual(open);
});

test('a reconcile waits for the write of an event, and reports its failure', async () => {
  const world = await guarded();
  before(world, 'update', budgets, async () => world.clock.sleep(500).then(failing('forbidden', 'not today')));
  world.delete('pods', 'arc-4');
  for (const cluster of world.caches.clusters(namespace)) void world.reconciler.upkeep.closeOnChange(cluster);
  await world.reconcile();
  expect(conditionOf(world)?.message).toContain('not today');
});

test('a reconcile leaves the budget alone if the RaftCluster is suspended while it reads the credentials', async () => {
  const world = await guarded();
  world.delete('pods', 'arc-4');
  const reconciled = world.reconcile();
  edit(world, { ...guard, suspend: true });
  await Promise.allSettled([reconciled]);
  expect(budgetOf(world)).toEqual(open);
});
