import { describe, expect, test } from '@jest/globals';

import { stores } from '../../../src/api/stores.ts';
import { locateData } from '../../../src/controller/observe/data-location.ts';
import { hasNeverRun, storageOf } from '../../../src/controller/observe/pod-storage.ts';
import { before, conditionOf, failing, guarded } from '../execute/guarded-world.ts';
import { namespace, pod, statefulSet } from '../fakes/objects.ts';
import type { World } from '../fakes/world.ts';

const pvcs = 'persistentvolumeclaims';
const metadata = { namespace, name: 'data-arc-4', uid: 'pvc', resourceVersion: '1' };
const onPvc = (name: string) => ({ name, persistentVolumeClaim: { claimName: `${name}-arc-4` } });

describe('a guarded rollout', () => {
  const pvc = (more: object = {}) => ({
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: { ...metadata, ...more },
  });

  async function rolling(): Promise<World> {
    const world = await guarded();
    const spec = { replicas: 5, volumeClaimTemplates: [{ metadata: { name: 'data' } }] };
    world.kube.put(pvc());
    for (const name of ['arc-0', 'arc-1', 'arc-2', 'arc-3']) {
      const { metadata: own, ...rest } = pod(name);
      const labels = { ...own.labels, 'controller-revision-hash': 'b' };
      world.apply({ ...rest, metadata: { ...own, labels }, spec: { volumes: [onPvc('data')] } });
    }
    world.apply({ ...pod('arc-4'), spec: { volumes: [onPvc('data')] } });
    world.apply({ ...statefulSet(), spec, status: { observedGeneration: 1, replicas: 5, updateRevision: 'b' } });
    return world;
  }

  test('reads the PVC again just before the eviction', async () => {
    const world = await rolling();
    let reads = 0;
    const deleteOnSecond = () => ++reads === 2 && world.kube.put(pvc({ deletionTimestamp: '2027-01-01T00:00:00Z' }));
    before(world, 'get', pvcs, deleteOnSecond, 2);
    await world.reconcile();
    await world.reconcile();
    expect(world.kube.count('create', 'pods/eviction')).toBe(0);
    expect(conditionOf(world)?.message).toContain('PVC data-arc-4 is being deleted');
    expect(world.kube.count('get', pvcs)).toBe(2);
  });

  test('waits while the PVC cannot be read, and then continues', async () => {
    const world = await rolling();
    before(world, 'get', pvcs, failing('forbidden', 'not allowed'));
    await world.reconcile();
    expect(conditionOf(world)?.message).toContain('Cannot check the storage of pod arc-4: not allowed.');
    await world.clock.advance(5000);
    await world.reconcile();
    expect(world.kube.count('create', 'pods/eviction')).toBe(1);
  });
});

describe('without discovery', () => {
  const spec = (volumes: readonly object[], ...mounts: readonly (readonly [string, string])[]) => ({
    volumes,
    containers: mounts.map(([name, mountPath]) => ({ volumeMounts: [{ name, mountPath }] })),
  });
  const scratch = { name: 'scratch', emptyDir: {} };

  test.each([
    ['a PVC at the directory of the chart', spec([onPvc('data')], ['data', '/data']), 'kept'],
    [
      'an emptyDir there, and a PVC elsewhere',
      spec([scratch, onPvc('jwt')], ['scratch', '/data'], ['jwt', '/jwt']),
      'volatile',
    ],
    [
      'a sidecar with an emptyDir there',
      spec([scratch, onPvc('data')], ['scratch', '/data'], ['data', '/data']),
      'kept',
    ],
    ['nothing there, and a PVC elsewhere', spec([onPvc('js')], ['js', '/js']), 'kept'],
    ['no PVC', spec([scratch], ['scratch', '/tmp']), 'volatile'],
    ['a template that drops the PVC', spec([onPvc('js')], ['js', '/js']), 'volatile', spec([scratch])],
    [
      'a template that moves the PVC',
      spec([onPvc('data')], ['data', '/data']),
      'volatile',
      spec([onPvc('data')], ['data', '/js']),
    ],
  ])('the data of a pod with %s is classified', async (...[, current, kind, next = current]) => {
    const storage = await storageOf({
      pod: { name: 'arc-4', spec: current, hasNeverRun: false },
      template: { spec: next, claims: [] },
      locate: locateData('Nats'),
      findPvc: async () => ({ metadata }),
    });
    expect(storage.kind).toBe(kind);
  });
});

test.each([
  ['unscheduled', { phase: 'Pending' }, true],
  ['pulling its image', { phase: 'Pending', containerStatuses: [{ restartCount: 0, state: { waiting: {} } }] }, true],
  [
    'restarting its sandbox',
    { phase: 'Pending', containerStatuses: [{ restartCount: 1, state: { waiting: {} } }] },
    false,
  ],
  ['running', { phase: 'Running' }, false],
])('whether a pod that is %s has never run', (_, status, expected) => expect(hasNeverRun(status)).toBe(expected));

test.each([
  ['reader', stores.Arc.withoutData, true],
  ['writer', stores.Arc.withoutData, undefined],
  ['reader', undefined, undefined],
])('a pod with the role %s and the setting %j keeps no data: %s', async (value, withoutData, keepsNoData) => {
  const spec = { containers: [{ env: [{ name: 'ARC_CLUSTER_ROLE', value }] }] };
  const storage = await storageOf({
    pod: { name: 'arc-4', spec, hasNeverRun: false },
    template: { spec, claims: [] },
    locate: locateData('Arc'),
    withoutData,
    findPvc: async () => undefined,
  });
  expect(storage).toEqual({ kind: 'volatile', cause: 'it has no PVC', keepsNoData });
});
