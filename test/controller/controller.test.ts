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

test('reconciles every RaftCluster at startup', async () => {
  const { next } = running(twoClusters());
  expect(await next()).toEqual(['store/arc', 'store/other']);
});

test('queues only the RaftClusters that a StatefulSet or pod event affects', async () => {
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

test('also queues the former owner of a pod', async () => {
  const { controller, next } = running(twoClusters());
  await next();
  controller.onPod({
    type: 'updated',
    previous: projectPod(pod('arc-4')),
    object: projectPod(pod('arc-4', { owned: false })),
  });
  expect(await next(debounce)).toEqual(['store/arc']);
});

test('a pod update that affects no decision queues nothing', async () => {
  const { controller, next } = running(twoClusters());
  await next();
  const object = projectPod(pod('arc-4'));
  controller.onPod({ type: 'updated', previous: object, object: { ...object, resourceVersion: '9' } });
  expect(await next(debounce)).toEqual([]);
  controller.onPod({ type: 'updated', previous: object, object: { ...object, terminating: true } });
  expect(await next(debounce)).toEqual(['store/arc']);
});

test('the events of one scale-down are debounced into one reconcile, but a new absence is reconciled immediately', async () => {
  const world = World.healthy();
  await world.reconcile();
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

test('the operator’s own status write queues nothing, but a new spec, a deletion or a foreign record does', async () => {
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

test('a record that is being written queues nothing, even if the watch delivers it before the response', async () => {
  const world = World.healthy();
  const { controller, next } = running(world);
  await next();
  const [previous] = world.caches.clusters();
  if (!previous || 'invalid' in previous.status) throw new Error('no cluster');
  const startedAt = '2027-01-01T00:00:00.000Z';
  const removal = { member: 'arc-4', holder: 'me', phase: 'Removing' as const, startedAt, attempts: 1 };
  const object = { ...previous, status: { ...previous.status, removal } };
  const deliver = () => controller.onCluster({ type: 'updated', previous, object });
  world.kube.before = deliver;
  await world.statuses.write({ ...previous, status: previous.status }, object.status, {});
  expect(await next()).toEqual([]);
  deliver();
  expect(await next()).toEqual(['store/arc']);
});

test('each reconcile request queues the key immediately, one reconcile at a time, and other annotations do not', async () => {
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

test('a RaftCluster that is created, drops a StatefulSet or is deleted queues those that share the StatefulSet', async () => {
  const world = World.healthy();
  const { controller, next } = running(world);
  await next();
  const original = world.controller;
  // The world's own controller maintains the caches. Forward its events to the one under test.
  original.onCluster = (event) => controller.onCluster(event);
  world.apply(raftCluster({ name: 'rival' }));
  expect(await next()).toEqual(['store/rival', 'store/arc']);
  world.apply(
    raftCluster({ name: 'rival', spec: { members: [{ statefulSet: 'mine' }] }, metadata: { generation: 2 } }),
  );
  expect(await next()).toEqual(['store/rival', 'store/arc']);
  world.delete('raftclusters', 'rival');
  expect(await next()).toEqual(['store/rival']);
});

test('a failed reconcile is retried with backoff: conflicts log no warning, API errors do, and internal errors log an error', async () => {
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

test('a reconcile with stale reads is requeued with backoff, and not counted as an error', async () => {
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

test('an internal error while raising minSafeReplicas is logged and counted, and a conflict is not', async () => {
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

test('shutdown waits for running reconciles, and starts no more', async () => {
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

test('returns immediately if it was stopped before it began', async () => {
  const world = World.healthy();
  world.reconciler.reconcile = async () => Promise.reject(new Error('unexpected reconcile'));
  await world.controller.run(AbortSignal.abort());
  expect(world.log.lines).toEqual([]);
});

test('a reconcile that runs for over ten minutes counts as hung, and one that fails and is retried does not', async () => {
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
    throw new KubeError('unavailable', 'the API server is unreachable');
  });
  await failing.next();
  await failing.clock.advance(3_600_000);
  expect(failing.controller.hung()).toEqual([]);
});

test('the removal delay starts with the watch event, however late the reconcile runs', async () => {
  const world = World.healthy();
  await world.reconcile();
  const { controller, next, clock } = running(world);
  await next();
  world.controller.onSet = (event) => controller.onSet(event);
  world.controller.onPod = (event) => controller.onPod(event);
  world.apply(statefulSet({ replicas: 3, generation: 2 }));
  await clock.advance(1000);
  world.delete('pods', 'arc-4');
  const goneAt = clock.now().monotonic;
  await clock.advance(10_000);
  await world.reconcile();
  const [cluster] = world.caches.clusters();
  const absenceTimers = cluster && world.memories.getOrCreate(cluster, 0).absenceTimers;
  expect([...(absenceTimers ?? [])].map(([place, { since }]) => [place, since])).toEqual([['ordinal:arc/4', goneAt]]);
});

test('a pod that the watch has not delivered yet does not count as deleted', async () => {
  const world = World.healthy();
  await world.reconcile();
  world.apply(statefulSet({ replicas: 3, generation: 2 }));
  world.delete('pods', 'arc-4');
  const [cluster] = world.caches.clusters();
  expect(cluster && world.memories.getOrCreate(cluster, 0).absenceTimers.size).toBe(0);
});

test('an event cancels an absence timer before any reconcile', async () => {
  const world = World.healthy();
  await world.settleAt(4);
  const [cluster] = world.caches.clusters();
  if (!cluster) throw new Error('no cluster');
  expect(world.memories.getOrCreate(cluster, 0).absenceTimers.size).toBe(1);
  world.apply(statefulSet({ replicas: 5, generation: 3 }));
  expect(world.memories.getOrCreate(cluster, 0).absenceTimers.size).toBe(0);
});

test('a RaftCluster is reconciled while the reconciles of 200 others wait for slow writes', async () => {
  const world = World.healthy();
  for (let index = 0; index < 200; index++)
    world.apply(raftCluster({ name: `slow-${index}`, spec: { members: [{ statefulSet: `slow-${index}` }] } }));
  const never = Promise.withResolvers<number>().promise;
  const { controller, next } = running(world, async (key) => (key === 'store/arc' ? Infinity : never));
  await next(5000);
  controller.onPod({ type: 'deleted', object: projectPod(pod('arc-4')) });
  expect(await next(debounce)).toEqual(['store/arc']);
});
