import { expect, test } from '@jest/globals';

import { disruptionGuardKey } from '../../../src/api/disruption-guard.ts';
import { KubeError } from '../../../src/kube/kube-error.ts';
import { namespace, pod, raftCluster, statefulSet } from '../fakes/objects.ts';
import { World } from '../fakes/world.ts';

const spec = { disruptionGuard: { evictions: true, rollouts: true } };
const budget = { podDisruptionBudget: 'raftcluster-arc', minAvailable: 3, evictionsAllowed: 0 };
const held = { disruptionGuard: { ...budget, heldPods: ['arc-4'] } };
const released = { disruptionGuard: { ...held.disruptionGuard, releasedPods: [{ name: 'arc-4', uid: 'uid-arc-4' }] } };

/** A rollout whose next pod is held, in a running controller whose queue is closed. */
async function holding(): Promise<World> {
  const world = World.healthy();
  const set = statefulSet();
  world.apply({ ...set, status: { ...(set['status'] as object), updateRevision: 'b' } });
  world.apply(raftCluster({ spec, status: held }));
  await world.controller.run(AbortSignal.abort());
  return world;
}

/** The writes within that many milliseconds. */
async function wakes(world: World, within = 250): Promise<number> {
  world.kube.calls.length = 0;
  for (let passed = 0; passed < within; passed += 250) await world.clock.advance(250);
  return world.kube.count('patch', 'statefulsets/status');
}

function refusal(world: World) {
  const cluster = world.caches.cluster(namespace, 'arc');
  return cluster && world.memories.get(cluster)?.refusedWake;
}

const lifted = { annotations: { [disruptionGuardKey]: 'disabled' } };
const invalid = { ...spec, members: [] };

test.each<[string, Parameters<typeof raftCluster>[0]]>([
  ['a release', { spec, status: released }],
  ['a lift', { spec, status: held, metadata: lifted }],
  ['a lift of an invalid spec', { spec: invalid, status: held, metadata: lifted }],
  ['an edit of the spec', { status: held }],
  [
    'a deletion that waits for a finalizer',
    { spec, status: held, metadata: { deletionTimestamp: '2026-01-01T00:00:00Z' } },
  ],
  ['a spec that names another StatefulSet', { spec: { ...spec, members: [{ statefulSet: 'other' }] } }],
  ['a status that cannot be read', { spec, status: { voters: 'three' } }],
])('the controller is woken after %s', async (_, parts) => {
  const world = await holding();
  world.apply(raftCluster(parts));
  expect(await wakes(world)).toBe(1);
});

test.each<[string, Parameters<typeof raftCluster>[0]]>([
  ['the pod is held', { spec, status: held }],
  ['the RaftCluster is suspended', { spec: { ...spec, suspend: true }, status: held }],
  ['its spec is invalid', { spec: invalid, status: held }],
])('nothing is written while %s', async (_, parts) => {
  const world = await holding();
  world.apply(raftCluster(parts));
  expect(await wakes(world, 5000)).toBe(0);
});

test('nothing is written if the controller acts by itself, or the StatefulSet is being deleted', async () => {
  const world = await holding();
  world.apply(raftCluster({ spec, status: released }));
  world.apply(pod('arc-4', { deletionTimestamp: '2026-01-01T00:00:00Z' }));
  expect(await wakes(world, 5000)).toBe(0);
  const set = world.kube.peek('statefulsets', 'arc');
  world.apply({ ...set, metadata: { ...set.metadata, deletionTimestamp: '2026-01-01T00:00:00Z' } });
  world.apply(pod('arc-4'));
  expect(await wakes(world, 5000)).toBe(0);
});

test.each([false, true])('the writes slow down, and end with the longest backoff (deleted: %s)', async (isDeleted) => {
  const world = await holding();
  if (isDeleted) world.delete('raftclusters', 'arc');
  else world.apply(raftCluster({ spec, status: released }));
  expect(await wakes(world, 8000)).toBe(6);
  expect(await wakes(world, 1_100_000)).toBe(6);
  world.controller.enqueueAll();
  expect(await wakes(world)).toBe(isDeleted ? 0 : 1);
});

test('a standby writes once it leads, and nothing is written after shutdown', async () => {
  const world = await holding();
  world.leading = false;
  world.apply(raftCluster({ spec, status: released }));
  expect(await wakes(world, 100_000)).toBe(0);
  world.leading = true;
  world.controller.enqueueAll();
  expect(await wakes(world)).toBe(1);
  world.stopping.abort();
  expect(await wakes(world, 5000)).toBe(0);
});

test('a missing permission is reported once, and the write follows soon after it is granted', async () => {
  const world = await holding();
  await world.reconcile();
  world.kube.before = ({ verb }) => {
    if (verb === 'patch') throw new KubeError('forbidden', 'cannot patch resource "statefulsets/status"');
  };
  world.requeued.length = 0;
  world.apply(raftCluster({ spec, status: released }));
  await wakes(world, 100_000);
  expect(refusal(world)).toMatchObject({ set: 'arc', cause: expect.stringContaining('config/rbac-disruption') });
  expect(world.requeued).toHaveLength(1);
  world.kube.before = undefined;
  expect(await wakes(world, 5000)).toBe(1);
  expect([refusal(world), world.requeued.length]).toEqual([undefined, 2]);
});

test('a write that fails after the controller has acted is not reported', async () => {
  const world = await holding();
  await world.reconcile();
  world.kube.before = () => {
    world.apply(pod('arc-4', { deletionTimestamp: '2026-01-01T00:00:00Z' }));
    throw new KubeError('timeout', 'timed out');
  };
  world.apply(raftCluster({ spec, status: released }));
  expect([await wakes(world, 5000), refusal(world)]).toEqual([1, undefined]);
});
