import { expect, test } from '@jest/globals';

import { projectPod } from '../../src/controller/cache/projections.ts';
import { StaleReadError } from '../../src/controller/cache/changes.ts';
import { KubeError } from '../../src/kube/kube-error.ts';
import { pod, raftCluster, statefulSet } from './fakes/objects.ts';
import { debounce, running } from './fakes/running.ts';
import { World } from './fakes/world.ts';

function twoClusters(): World {
  const world = World.healthy();
  world.apply(raftCluster({ name: 'other', spec: { members: [{ statefulSet: 'another' }] } }));
  return world;
}

test('begins with everything there is', async () => {
  const { next } = running(twoClusters());
  expect(await next()).toEqual(['store/arc', 'store/other']);
});

test('wakes the RaftClusters that a StatefulSet or a pod concerns, and no others', async () => {
  const world = twoClusters();
  const { controller, next } = running(world);
  await next();
  const set = world.caches.set('store', 'arc');
  if (!set) throw new Error('no set');
  controller.onSet({ type: 'updated', previous: set, object: set });
  expect(await next(debounce)).toEqual(['store/arc']);
  controller.onPod({ type: 'deleted', object: projectPod(pod('arc-4')) });
  expect(await next(debounce)).toEqual(['store/arc']);
  controller.onPod({ type: 'added', object: projectPod(pod('arc-7', { owned: false })) });
  expect(await next(debounce)).toEqual([]);
});

test('wakes the former owner of a pod, too', async () => {
  const { controller, next } = running(twoClusters());
  await next();
  controller.onPod({
    type: 'updated',
    previous: projectPod(pod('arc-4')),
    object: projectPod(pod('arc-4', { owned: false })),
  });
  expect(await next(debounce)).toEqual(['store/arc']);
});

test('an update of a pod that changes nothing that decisions rest on wakes nobody', async () => {
  const { controller, next } = running(twoClusters());
  await next();
  const object = projectPod(pod('arc-4'));
  controller.onPod({ type: 'updated', previous: object, object: { ...object, resourceVersion: '9' } });
  expect(await next(debounce)).toEqual([]);
  controller.onPod({ type: 'updated', previous: object, object: { ...object, terminating: true } });
  expect(await next(debounce)).toEqual(['store/arc']);
});

test('many events about one scale-down are one look, but whoever is gone is looked at once', async () => {
  const world = World.healthy();
  await world.pass();
  const { controller, next } = running(world);
  await next();
  const object = projectPod(pod('arc-4'));
  const set = world.caches.set('store', 'arc');
  if (!set) throw new Error('no set');
  controller.onSet({ type: 'updated', previous: set, object: set });
  controller.onPod({ type: 'updated', previous: object, object: { ...object, terminating: true } });
  expect(await next(debounce - 1)).toEqual([]);
  expect(await next(debounce)).toEqual(['store/arc']);
  world.scale(4);
  for (const event of world.sets.set({ ...set, replicas: 4, resourceVersion: '999' })) controller.onSet(event);
  expect(await next()).toEqual(['store/arc']);
});

test('a status that the operator wrote itself wakes nobody; a new spec, a deletion, a foreign record do', async () => {
  const world = World.healthy();
  const { controller, next } = running(world);
  await next();
  const [previous] = world.caches.clusters();
  if (!previous || 'invalid' in previous.status) throw new Error('no cluster');
  const { metadata, status } = previous;
  const removal = { member: 'arc-4', holder: 'another', phase: 'Removing' as const, startedAt: 'then', attempts: 1 };
  const update = (object: typeof previous) => controller.onCluster({ type: 'updated', previous, object });
  update({ ...previous, status: { ...status, voters: 4 } });
  expect(await next()).toEqual([]);
  update({ ...previous, metadata: { ...metadata, generation: 2 } });
  expect(await next()).toEqual(['store/arc']);
  update({ ...previous, metadata: { ...metadata, deletionTimestamp: 'now' } });
  expect(await next()).toEqual(['store/arc']);
  update({ ...previous, status: { ...status, removal } });
  expect(await next()).toEqual(['store/arc']);
  update({ ...previous, status: { invalid: 'no longer understood' } });
  expect(await next()).toEqual(['store/arc']);
});

test('a record that is just being written wakes nobody, though the watch tells of it before the answer does', async () => {
  const world = World.healthy();
  const { controller, next } = running(world);
  await next();
  const [previous] = world.caches.clusters();
  if (!previous || 'invalid' in previous.status) throw new Error('no cluster');
  const startedAt = '2027-01-01T00:00:00.000Z';
  const removal = { member: 'arc-4', holder: 'me', phase: 'Removing' as const, startedAt, attempts: 1 };
  const object = { ...previous, status: { ...previous.status, removal } };
  const tell = () => controller.onCluster({ type: 'updated', previous, object });
  world.kube.before = tell;
  await world.statuses.write({ ...previous, status: previous.status }, object.status, {});
  expect(await next()).toEqual([]);
  tell();
  expect(await next()).toEqual(['store/arc']);
});

test('whoever asks for a look at once wakes it, as often as that may be one pass at a time; other annotations do not', async () => {
  const world = World.healthy();
  const { promise: held, resolve: release } = Promise.withResolvers<number>();
  const { controller, next } = running(world, () => held);
  expect(await next()).toEqual(['store/arc']);
  const object = world.caches.cluster('store', 'arc');
  if (!object) throw new Error('no RaftCluster');
  const annotated = (annotations: object) => ({ ...object, metadata: { ...object.metadata, annotations } });
  for (let count = 0; count < 1000; count++) {
    const [previous, now] = [count, count + 1].map((at) => annotated({ 'raftcluster.dev/requestedAt': `${at}` }));
    if (previous && now) controller.onCluster({ type: 'updated', previous, object: now });
  }
  release(Infinity);
  expect(await next()).toEqual(['store/arc']);
  const same = annotated({ 'reconcile.fluxcd.io/requestedAt': '1' });
  controller.onCluster({ type: 'updated', previous: same, object: { ...same, resourceVersion: '9' } });
  expect(await next()).toEqual([]);
});

test('a RaftCluster that comes, gives up a StatefulSet, or goes wakes its rivals', async () => {
  const world = World.healthy();
  const { controller, next } = running(world);
  await next();
  const tell = world.controller;
  // The world's own controller keeps the caches; this one is told the same.
  tell.onCluster = (event) => controller.onCluster(event);
  world.apply(raftCluster({ name: 'rival' }));
  expect(await next()).toEqual(['store/rival', 'store/arc']);
  world.apply(
    raftCluster({ name: 'rival', spec: { members: [{ statefulSet: 'mine' }] }, metadata: { generation: 2 } }),
  );
  expect(await next()).toEqual(['store/rival', 'store/arc']);
  world.delete('raftclusters', 'rival');
  expect(await next()).toEqual(['store/rival']);
});

test('a pass that fails is tried again with backoff; conflicts are no news, the rest is warned of, defects are errors', async () => {
  const world = World.healthy();
  const errors: unknown[] = [new KubeError('conflict', 'a'), new KubeError('unavailable', 'b'), new TypeError('c')];
  const { next, clock } = running(world, async () => {
    if (errors.length > 0) throw errors.shift();
    return Infinity;
  });
  expect(await next()).toEqual(['store/arc']);
  expect(await next()).toEqual([]);
  await clock.advance(10_000);
  expect(await next()).toHaveLength(3);
  expect(world.log.lines.map(({ level }) => level)).toEqual(['debug', 'warn', 'error']);
});

test('errors do not stretch the poll interval of a RaftCluster with the disruption guard', async () => {
  const world = World.healthy({ disruptionGuard: { evictions: true } });
  const { next } = running(world, async () => Promise.reject(new KubeError('unavailable', 'down')));
  await next(600_000);
  expect((await next(60_000)).length).toBeGreaterThanOrEqual(6);
});

test('a pass that starts over waits its turn, and is counted as no error', async () => {
  const world = World.healthy();
  let overtaken = 3;
  const { next, clock } = running(world, async () => {
    if (overtaken-- > 0) throw new StaleReadError('the set has changed');
    return Infinity;
  });
  expect(await next()).toEqual(['store/arc']);
  expect(await next()).toEqual([]);
  await clock.advance(10_000);
  expect(await next()).toHaveLength(3);
  const series = await world.series();
  expect(series['controller_runtime_reconcile_errors_total{controller="raftcluster"}']).toBe(0);
  expect(series['controller_runtime_reconcile_total{controller="raftcluster",result="requeue"}']).toBe(3);
  expect(world.log.lines.map(({ level }) => level)).toEqual(['debug', 'debug', 'debug']);
});

test('a defect that keeps the floors from being raised is an error and counted; a conflict is no news', async () => {
  const world = World.healthy();
  const errors = [new KubeError('conflict', 'the status was just written'), new TypeError('broken')];
  const { controller, next, clock } = running(world, undefined, async () => {
    const error = errors.shift();
    if (error) throw error;
    return true;
  });
  await next();
  const set = world.caches.set('store', 'arc');
  if (!set) throw new Error('no set');
  controller.onSet({ type: 'updated', previous: set, object: set });
  await clock.advance(10_000);
  expect(errors).toEqual([]);
  expect(world.log.lines.map(({ level }) => level)).toEqual(['debug', 'error']);
  const series = await world.series();
  expect(series['controller_runtime_reconcile_panics_total{controller="raftcluster"}']).toBe(1);
});

test('a stop waits for the passes under way, and begins no more', async () => {
  const world = twoClusters();
  const gate = Promise.withResolvers<number>();
  const { next, stop, ended, queue, clock } = running(world, async () => gate.promise);
  await next();
  let over = false;
  const end = ended.then(() => (over = true));
  stop.abort();
  queue.add('store/arc');
  await clock.advance(1000);
  expect(over).toBe(false);
  gate.resolve(0);
  await end;
  expect(await next()).toEqual([]);
});

test('ends at once when it was stopped before it began', async () => {
  const world = World.healthy();
  world.reconciler.reconcile = async () => Promise.reject(new Error('a pass'));
  await world.controller.run(AbortSignal.abort());
  expect(world.log.lines).toEqual([]);
});

test('a pass that is under way for more than ten minutes hangs, one that fails and is tried again does not', async () => {
  const gate = Promise.withResolvers<number>();
  const { controller, next, clock } = running(World.healthy(), async () => gate.promise);
  await next();
  await clock.advance(600_000);
  expect(controller.hung()).toEqual([]);
  await clock.advance(1);
  expect(controller.hung()).toEqual(['1 reconciles have been running for more than 600s']);
  const named = Object.fromEntries(
    Object.entries(controller.samples()).flatMap(([name, read]) =>
      [...read()].map(({ value }) => [name, value] as const),
    ),
  );
  expect(named).toMatchObject({ workqueue_longest_running_processor_seconds: 600.001, workqueue_depth: 0 });
  gate.resolve(Infinity);
  await next();
  expect(controller.hung()).toEqual([]);

  const failing = running(World.healthy(), async () => {
    throw new KubeError('unavailable', 'the API server is away');
  });
  await failing.next();
  await failing.clock.advance(3_600_000);
  expect(failing.controller.hung()).toEqual([]);
});

test('the settling delay begins with the event that tells of the change, however late the pass is', async () => {
  const world = World.healthy();
  await world.pass();
  const { controller, next, clock } = running(world);
  await next();
  world.controller.onSet = (event) => controller.onSet(event);
  world.controller.onPod = (event) => controller.onPod(event);
  world.apply(statefulSet({ replicas: 3, generation: 2 }));
  await clock.advance(1000);
  world.delete('pods', 'arc-4');
  const goneAt = clock.now().monotonic;
  await clock.advance(10_000);
  await world.pass();
  const [cluster] = world.caches.clusters();
  const absenceTimers = cluster && world.memories.getOrCreate(cluster, 0).absenceTimers;
  expect([...(absenceTimers ?? [])].map(([place, { since }]) => [place, since])).toEqual([['place:arc/4', goneAt]]);
});

test('a pod that no watch has delivered yet is not taken for one that is gone', async () => {
  const world = World.healthy();
  await world.pass();
  world.apply(statefulSet({ replicas: 3, generation: 2 }));
  world.delete('pods', 'arc-4');
  const [cluster] = world.caches.clusters();
  expect(cluster && world.memories.getOrCreate(cluster, 0).absenceTimers.size).toBe(0);
});

test('an event ends a sighting before any pass', async () => {
  const world = World.healthy();
  await world.settleAt(4);
  const [cluster] = world.caches.clusters();
  if (!cluster) throw new Error('no cluster');
  expect(world.memories.getOrCreate(cluster, 0).absenceTimers.size).toBe(1);
  world.apply(statefulSet({ replicas: 5, generation: 3 }));
  expect(world.memories.getOrCreate(cluster, 0).absenceTimers.size).toBe(0);
});
