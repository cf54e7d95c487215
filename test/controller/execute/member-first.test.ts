import { describe, expect, test } from '@jest/globals';

import { KubeError } from '../../../src/kube/kube-error.ts';
import { pod } from '../fakes/objects.ts';
import { World } from '../fakes/world.ts';

const sizeOf = (world: World) => (world.kube.peek('statefulsets', 'arc')['spec'] as { replicas: number }).replicas;

/** Five voters of a store whose live members exit when they are removed, with `spec.replicas` set to four. */
function expelling(): World {
  const world = World.healthy({ replicas: 4 });
  Object.assign(world.store.traits, { exitsWhenRemoved: true, rejoins: false });
  return world;
}

test('a live member is removed first, with its own record, and then the StatefulSet is scaled down', async () => {
  const world = expelling();
  world.store.removing = () => {
    expect(world.status().removal).toMatchObject({ member: 'arc-4', planned: true });
    expect(sizeOf(world)).toBe(5);
  };
  await world.reconcile();
  expect([world.store.sent, sizeOf(world)]).toEqual([['arc-4'], 5]);
  await world.reconcile();
  expect(sizeOf(world)).toBe(4);
  expect(world.status().removals).toMatchObject([{ member: 'arc-4', result: 'Removed', planned: true }]);
});

test('the member stays if its pod was replaced since it was queried', async () => {
  const world = expelling();
  world.dropsWatchEvents = true;
  world.apply(pod('arc-4', { uid: 'another' }));
  await world.reconcile().catch(() => undefined);
  expect(world.store.sent).toEqual([]);
});

test.each([
  ['its vote', 'arc-0'],
  ['its leadership', 'arc-4'],
])('a pod keeps %s if the StatefulSet cannot be scaled down afterwards', async (_, leader) => {
  const world = expelling();
  world.store.leader = leader;
  world.kube.before = ({ resource }) => {
    if (resource === 'statefulsets/scale') throw new KubeError('forbidden', 'me cannot update resource "x"');
  };
  await world.reconcile();
  await world.reconcile();
  expect([world.store.sent, world.store.transferTargets]).toEqual([[], []]);
  const scaled = world.status().conditions?.find(({ type }) => type === 'Scaled');
  expect(scaled).toMatchObject({
    reason: 'ScalingBlocked',
    message: expect.stringMatching(/install config\/rbac-scaling/),
  });
  expect(world.status().removals).toEqual([]);
});

test.each([
  ['scale-down-enforce', 'Scaling StatefulSet arc from 5 to 4 risks the quorum'],
  ['deletion-guard-scaling', 'This update of StatefulSet arc risks the data'],
])('the policy %s, which counts the voter until it is removed, does not block the removal', async (policy, denial) => {
  const world = expelling();
  world.kube.before = ({ resource }) => {
    if (resource === 'statefulsets/scale')
      throw new KubeError(
        'forbidden',
        `ValidatingAdmissionPolicy 'raftcluster-${policy}' denied request: ${denial} of RaftCluster arc`,
      );
  };
  await world.reconcile();
  expect(world.store.sent).toEqual(['arc-4']);
});

test.each([
  [
    'invalid',
    "ValidatingAdmissionPolicy 'raftcluster-scale-down-enforce' denied request: expression 'It risks the quorum of ' resulted in error",
  ],
  [
    'forbidden',
    "ValidatingAdmissionPolicy 'freeze' denied request: see ValidatingAdmissionPolicy 'raftcluster-scale-down-enforce'",
  ],
] as const)('a denial that only quotes the guard is not its verdict: %s', async (code, message) => {
  const world = expelling();
  world.kube.before = ({ resource }) => {
    if (resource === 'statefulsets/scale') throw new KubeError(code, message);
  };
  await world.reconcile();
  expect(world.store.sent).toEqual([]);
});

test('a guard that fails to evaluate blocks the removal, because the pod could not be deleted afterwards', async () => {
  const world = expelling();
  world.kube.before = ({ resource }) => {
    if (resource === 'statefulsets/scale')
      throw new KubeError(
        'invalid',
        "ValidatingAdmissionPolicy 'raftcluster-scale-down-enforce' denied request: failed to configure policy: failed to find resource referenced by paramKind",
      );
  };
  await world.reconcile();
  expect(world.store.sent).toEqual([]);
});

describe('a leader whose pod is deleted next', () => {
  const led = () => {
    const world = expelling();
    world.store.leader = 'arc-4';
    return world;
  };

  test('transfers leadership to the first voter, and is then removed', async () => {
    const world = led();
    await world.reconcile();
    expect([world.store.transferTargets, world.store.sent]).toEqual([['arc-0'], []]);
    await world.reconcile();
    expect(world.store.sent).toEqual(['arc-4']);
  });

  test('gets one transfer request, and its pod is deleted anyway if it keeps leading', async () => {
    const world = led();
    world.store.transferSucceeds = false;
    await world.reconcile();
    await world.reconcile();
    await world.clock.advance(5000);
    await world.reconcile();
    expect([world.store.transferTargets, world.store.sent, sizeOf(world)]).toEqual([['arc-0'], [], 4]);
  });

  test('gets the request again immediately if it was not sent', async () => {
    const world = led();
    world.store.sendsTransfers = false;
    await world.reconcile();
    expect(world.store.transferTargets).toEqual([]);
    world.store.sendsTransfers = true;
    await world.reconcile();
    expect(world.store.transferTargets).toEqual(['arc-0']);
  });

  test('gets no request on expired reads', async () => {
    const world = led();
    world.store.reading = async () => world.clock.sleep(1600);
    await world.reconcile().catch(() => undefined);
    expect(world.store.transferTargets).toEqual([]);
  });
});
