import { describe, expect, test } from '@jest/globals';

import { KubeError } from '../../../src/kube/kube-error.ts';
import { pod, statefulSet } from '../fakes/objects.ts';
import { World } from '../fakes/world.ts';

const sizeOf = (world: World) => (world.kube.peek('statefulsets', 'arc')['spec'] as { replicas: number }).replicas;
const condition = (world: World) => world.status().conditions?.find(({ type }) => type === 'Scaled');

/** Five voters of a store that supports learners, with `spec.replicas` set to six. */
function adding(): World {
  const world = World.healthy({
    store: { type: 'Etcd' },
    admin: { port: 8000 },
    replicas: 6,
    scaling: { addMembers: true },
  });
  Object.assign(world.store.traits, { addsLearners: true });
  return world;
}

test('adds a learner, creates its pod and promotes it, each with its own record', async () => {
  const world = adding();
  await world.reconcile();
  expect([world.store.admitted, sizeOf(world)]).toEqual([['http://arc-5.arc:7000'], 5]);
  expect(world.status().scaling?.admission).toMatchObject({ pod: 'arc-5' });
  await world.reconcile();
  expect(sizeOf(world)).toBe(6);
  expect(world.status().scaling).toMatchObject({ from: 5, replicas: 6 });
  world.apply(statefulSet({ replicas: 6, generation: 2 }));
  world.apply(pod('arc-5'));
  await world.reconcile();
  expect(world.store.admitted.slice(1)).toEqual(['arc-5']);
  expect(world.status().scaling?.admission).toMatchObject({ pod: 'arc-5', member: 'arc-5' });
  await world.reconcile();
  expect([condition(world)?.reason, world.status().scaling?.admission]).toEqual(['SizeReached', undefined]);
});

test('adds no learner if its pod cannot be created', async () => {
  const world = adding();
  world.kube.before = ({ resource }) => {
    if (resource === 'statefulsets/scale') throw new KubeError('forbidden', 'me cannot update resource "x"');
  };
  await world.reconcile();
  await world.reconcile();
  expect([world.store.admitted, condition(world)?.reason]).toEqual([[], 'ScalingBlocked']);
});

describe('without the permission to scale, nothing is sent to the store for a pod that exists already', () => {
  function withSixthPod(): World {
    const world = adding();
    world.apply(statefulSet({ replicas: 6, generation: 2 }));
    world.apply(pod('arc-5'));
    return world;
  }

  async function expectBlocked(world: World): Promise<void> {
    const admitted = [...world.store.admitted];
    world.kube.before = ({ resource }) => {
      if (resource === 'statefulsets/scale') throw new KubeError('forbidden', 'me cannot update resource "x"');
    };
    await world.reconcile();
    await world.reconcile();
    expect([world.store.admitted, world.store.sent]).toEqual([admitted, []]);
    expect(condition(world)).toMatchObject({
      reason: 'ScalingBlocked',
      message: expect.stringMatching(/rbac-scaling/),
    });
  }

  test('not to add its learner', async () => expectBlocked(withSixthPod()));

  test('not to promote its learner', async () => {
    const world = withSixthPod();
    await world.reconcile();
    expect(world.store.admitted).toHaveLength(1);
    await expectBlocked(world);
  });

  test('not to remove a learner that never started', async () => {
    const world = withSixthPod();
    world.store.reading = (id) =>
      id === 'arc-5' ? { kind: 'failed', failure: 'unreachable', message: 'down' } : undefined;
    await world.reconcile();
    await world.reconcile();
    await world.clock.advance(601_000);
    await expectBlocked(world);
  });
});

test('a refusal by the store is reported, and the request is retried later', async () => {
  const world = adding();
  world.store.admission = { kind: 'refused', message: 'too many learners' };
  await world.reconcile();
  await world.reconcile();
  expect(condition(world)).toMatchObject({
    reason: 'ScalingWaits',
    message: expect.stringMatching(/too many learners/),
  });
  expect(world.store.admitted).toHaveLength(1);
  await world.clock.advance(5001);
  await world.reconcile();
  expect(world.store.admitted).toHaveLength(2);
});

test.each([30_000, 120_000])('refusals every %d ms block scaling after ten minutes', async (interval) => {
  const world = adding();
  world.store.admission = { kind: 'refused', message: 'too many learners' };
  for (let waited = 0; waited <= 600_000; waited += interval) {
    await world.clock.advance(interval);
    await world.reconcile();
    await world.reconcile();
  }
  expect(condition(world)?.reason).toBe('ScalingBlocked');
});

test('after a request without a response, no other is sent while it may still take effect', async () => {
  const world = adding();
  world.store.admission = { kind: 'unknown', message: 'no response' };
  await world.reconcile();
  await world.clock.advance(17_000);
  await world.reconcile();
  expect(world.store.admitted).toHaveLength(1);
  await world.clock.advance(2000);
  await world.reconcile();
  expect(world.store.admitted).toHaveLength(2);
});

test('no request is sent on expired reads, or to a pod other than the leader', async () => {
  const old = adding();
  old.store.reading = async () => old.clock.sleep(1600);
  await old.reconcile().catch(() => undefined);
  expect(old.store.admitted).toEqual([]);
  const other = adding();
  other.kube.before = ({ resource }) => {
    if (resource === 'statefulsets/scale') other.apply(pod('arc-0', { uid: 'another' }));
  };
  await other.reconcile().catch(() => undefined);
  expect(other.store.admitted).toEqual([]);
});

test('uncached reads that call for another learner stop the request', async () => {
  const world = adding();
  let reads = 0;
  world.store.reading = (id) => {
    if (id === 'arc-0' && ++reads === 3) world.store.voters('arc-0', 'arc-1', 'arc-2', 'arc-3', 'arc-4', 'arc-5');
  };
  await world.reconcile().catch(() => undefined);
  expect(world.store.admitted).toEqual([]);
});

test('a driver that cannot add learners gets no request, and no pod is created', async () => {
  const world = adding();
  const accessOf = world.accesses.of.bind(world.accesses);
  world.accesses.of = async (...args) => {
    const access = await accessOf(...args);
    Object.assign(access.driver, { changeLearner: undefined });
    return access;
  };
  await world.reconcile();
  await world.reconcile();
  expect([world.store.admitted, sizeOf(world)]).toEqual([[], 5]);
});
