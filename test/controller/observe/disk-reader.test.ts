import { expect, test } from '@jest/globals';

import { DiskReader } from '../../../src/controller/observe/disk-reader.ts';
import type { KubeClient, ObjectKey } from '../../../src/kube/kube-client.ts';
import { KubeError } from '../../../src/kube/kube-error.ts';
import type { KubeErrorCode } from '../../../src/kube/kube-error.ts';
import type { KubeObject } from '../../../src/kube/kube-object.ts';
import type { Resource } from '../../../src/kube/resource.ts';

/** The API server's objects or errors, by `plural/name`. */
type Served = Readonly<Record<string, object | KubeErrorCode>>;

const createdAt = '2027-01-31T12:00:00Z';
const after = (minutes: number) => new Date(Date.parse(createdAt) + minutes * 60_000).toISOString();

function object(name: string, uid: string, rest: object = {}): KubeObject {
  return { metadata: { name, uid, resourceVersion: '1', creationTimestamp: createdAt }, ...rest };
}

const running = { containerStatuses: [{ restartCount: 0, state: { running: { startedAt: createdAt } } }] };

function pod(
  volume: object = { persistentVolumeClaim: { claimName: 'data-etcd-1' } },
  status: object = running,
): object {
  const volumes = [
    { name: 'data', ...volume },
    { name: 'scripts', configMap: { name: 'scripts' } },
  ];
  return object('etcd-1', 'pod-uid', { spec: { volumes }, status });
}

const claim = object('data-etcd-1', 'claim-uid', { spec: { volumeName: 'pvc-1' } });
const csi = { csi: { driver: 'ebs.csi.aws.com', volumeHandle: 'vol-1' }, claimRef: { uid: 'claim-uid' } };
const volume = object('pvc-1', 'volume-uid', { spec: csi });
const healthy: Served = {
  'pods/etcd-1': pod(),
  'persistentvolumeclaims/data-etcd-1': claim,
  'persistentvolumes/pvc-1': volume,
};

/** Reads the disks `minutes` after the PVC was created. */
async function read(served: Served, volumes: readonly string[] = [], minutes = 1) {
  const get = async <T extends KubeObject>({ plural }: Resource<T>, { name }: ObjectKey) => {
    const found = served[`${plural}/${name}`] ?? 'notFound';
    if (typeof found === 'string') throw new KubeError(found, `${plural} ${name}: ${found}`);
    return found as T;
  };
  const recorded = volumes.map((name) => ({ name, uid: `${name}-uid`, storage: `a ${name}` }));
  const clock = { now: () => ({ monotonic: 0, wall: Date.parse(after(minutes)) }) };
  return new DiskReader({ get }, clock).read(
    'db',
    { pods: ['etcd-1'], volumes: recorded },
    new AbortController().signal,
  );
}

const diskOf = async (served: Served, minutes?: number) =>
  (await read({ ...healthy, ...served }, [], minutes))?.pods.get('etcd-1');

test('a pod’s disk is identified by the backing storage of its volume', async () => {
  expect(await diskOf({})).toEqual({
    podUid: 'pod-uid',
    volumes: [{ name: 'pvc-1', uid: 'volume-uid', storage: 'ebs.csi.aws.com vol-1' }],
    doubt: undefined,
  });
});

test('sends no request if there is nothing to read', async () => {
  const clock = { now: () => Promise.reject(new Error('unexpected call')) as never };
  const reader = new DiskReader({ get: () => Promise.reject(new Error('unexpected call')) }, clock);
  expect(await reader.read('db', { pods: [], volumes: [] }, new AbortController().signal)).toBeUndefined();
});

const affinity = (...values: string[]) => ({
  nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions: [{ key: 'host', operator: 'In', values }] }] } },
});

test.each([
  ['a local volume', { local: { path: '/mnt/a' }, ...affinity('node-1') }, 'node-1 /mnt/a'],
  ['a host path', { hostPath: { path: '/mnt/a' }, ...affinity('node-2', 'node-1') }, 'node-1 node-2 /mnt/a'],
])('%s is identified by its node and path', async (_, spec, storage) => {
  const served = { 'persistentvolumes/pvc-1': object('pvc-1', 'volume-uid', { spec }) };
  expect(await diskOf(served)).toMatchObject({ volumes: [{ storage }] });
});

test('an ephemeral volume’s PVC is named after the pod and the volume', async () => {
  const served = {
    'pods/etcd-1': pod({ ephemeral: { volumeClaimTemplate: {} } }),
    'persistentvolumeclaims/etcd-1-data': claim,
    'persistentvolumeclaims/data-etcd-1': 'notFound',
  } as const;
  expect(await diskOf(served)).toMatchObject({ volumes: [{ name: 'pvc-1' }] });
});

test.each<[what: string, served: Served, unknown: RegExp]>([
  ['no PVC', { 'pods/etcd-1': pod({ emptyDir: {} }) }, /has no PersistentVolume/],
  ['a volume of another type', { 'pods/etcd-1': pod({ nfs: {} }) }, /of type nfs/],
  ['an unbound PVC', { 'persistentvolumeclaims/data-etcd-1': object('a', 'b', { spec: {} }) }, /is not bound/],
  ['a pod whose containers have not started', { 'pods/etcd-1': pod(undefined, {}) }, /has not started yet/],
  ['a deleted PVC', { 'persistentvolumeclaims/data-etcd-1': 'notFound' }, /notFound/],
  [
    'storage that cannot be identified',
    { 'persistentvolumes/pvc-1': object('pvc-1', 'u', { spec: { nfs: {} } }) },
    /cannot be identified/,
  ],
  ['a slow API server', { 'persistentvolumes/pvc-1': 'timeout' }, /timeout/],
  ['no permission', { 'persistentvolumes/pvc-1': 'forbidden' }, /apply config\/rbac-disks.*rbac\.readVolumes/],
])('%s: the disk is unknown', async (_, served, unknown) => {
  expect(await diskOf(served)).toMatchObject({ unknown: expect.stringMatching(unknown) });
});

test('a problem that does not resolve itself is marked as lasting', async () => {
  expect(await diskOf({ 'persistentvolumes/pvc-1': 'forbidden' })).toMatchObject({ isLasting: true });
  expect(await diskOf({ 'pods/etcd-1': pod({ emptyDir: {} }) })).toMatchObject({ isLasting: true });
  expect(await diskOf({ 'persistentvolumes/pvc-1': 'timeout' })).toMatchObject({ isLasting: false });
  expect(await diskOf({ 'pods/etcd-1': pod(undefined, {}) })).not.toHaveProperty('isLasting');
});

/** A pod with a PVC and a hostPath volume, and one container for each of these hostPath mounts. */
function withHostPath(...mounts: readonly object[]): object {
  const volumes = [
    { name: 'data', persistentVolumeClaim: { claimName: 'data-etcd-1' } },
    { name: 'zone', hostPath: { path: '/etc/localtime' } },
  ];
  const containers = mounts.map((mount) => ({ volumeMounts: [{ name: 'data' }, { name: 'zone', ...mount }] }));
  return object('etcd-1', 'pod-uid', { spec: { volumes, containers }, status: running });
}

test('a volume to which no container may write holds no data', async () => {
  const known = { volumes: [{ name: 'pvc-1' }] };
  expect(await diskOf({ 'pods/etcd-1': withHostPath({ readOnly: true }) })).toMatchObject(known);
  const unknown = { unknown: expect.stringMatching(/may write to a volume of type hostPath/) };
  expect(await diskOf({ 'pods/etcd-1': withHostPath({ readOnly: true }, {}) })).toMatchObject(unknown);
  expect(await diskOf({ 'pods/etcd-1': withHostPath() })).toMatchObject(unknown);
});

/** A pod whose container has restarted `restartCount` times, and last exited `minutes` after the PVC was created. */
const restarted = (restartCount: number, minutes: number) =>
  pod(undefined, { containerStatuses: [{ restartCount, lastState: { terminated: { finishedAt: after(minutes) } } }] });

const inUse = 'it was in use while the operator was not watching';
const filled = { volumeName: 'pvc-1', dataSource: { kind: 'VolumeSnapshot' } };

test.each<[what: string, doubt: RegExp, served: Served]>([
  ['a member may have run on it', new RegExp(inUse), { 'pods/etcd-1': restarted(2, 60) }],
  [
    'its pod was created long after it',
    new RegExp(inUse),
    {
      'pods/etcd-1': {
        ...pod(),
        metadata: { name: 'etcd-1', uid: 'p', resourceVersion: '1', creationTimestamp: after(60) },
      },
    },
  ],
  [
    'it was filled from a snapshot',
    /^PersistentVolumeClaim data-etcd-1 was created from a snapshot/,
    { 'persistentvolumeclaims/data-etcd-1': object('data-etcd-1', 'claim-uid', { spec: filled }) },
  ],
  [
    'Velero has restored it',
    /^PersistentVolumeClaim data-etcd-1 was created from .* backup/,
    {
      'persistentvolumeclaims/data-etcd-1': {
        ...claim,
        metadata: { ...claim.metadata, labels: { 'velero.io/restore-name': 'monday' } },
      },
    },
  ],
  [
    'its volume existed before its PVC',
    /^PersistentVolume pvc-1 existed before its PVC/,
    {
      'persistentvolumes/pvc-1': {
        ...volume,
        metadata: { ...volume.metadata, creationTimestamp: after(-1) },
      },
    },
  ],
  [
    'its volume belongs to another PVC',
    /^PersistentVolume pvc-1 existed before its PVC/,
    { 'persistentvolumeclaims/data-etcd-1': object('a', 'other', { spec: { volumeName: 'pvc-1' } }) },
  ],
])('a disk may hold data when %s', async (_, doubt, served) => {
  expect(await diskOf(served)).toMatchObject({ doubt: expect.stringMatching(doubt) });
});

test('a disk is empty if its pod has crash-looped since it was created', async () => {
  expect(await diskOf({ 'pods/etcd-1': restarted(12, 60) })).toMatchObject({ doubt: undefined });
});

test('a container that has run for long may hold a member that is only cut off', async () => {
  expect(await diskOf({}, 7)).toMatchObject({ doubt: inUse });
});

test('a crash-looping sidecar is no evidence about the store’s container', async () => {
  const containerStatuses = [
    { restartCount: 12, lastState: { terminated: { finishedAt: after(60) } } },
    { restartCount: 0 },
  ];
  expect(await diskOf({ 'pods/etcd-1': pod(undefined, { containerStatuses }) }, 60)).toMatchObject({ doubt: inUse });
});

const mounts = [{ name: 'data', mountPath: '/data' }];
const server = { command: ['etcd'], volumeMounts: mounts };

test.each<[what: string, store: object, sidecar: object, restarts: readonly number[], isEmpty: boolean]>([
  ['does not mount the volume', { volumeMounts: mounts }, {}, [12, 0], true],
  [
    'only reads the volume',
    { volumeMounts: mounts },
    { volumeMounts: [{ ...mounts[0], readOnly: true }] },
    [12, 0],
    true,
  ],
  ['writes to the volume beside a recognised server', server, { volumeMounts: mounts }, [12, 0], true],
  ['may itself be the server', { volumeMounts: mounts }, { volumeMounts: mounts }, [12, 0], false],
  ['crash-loops while the server runs', server, { volumeMounts: mounts }, [0, 12], false],
])('with a sidecar that %s, only the restarts of the store count', async (_, store, sidecar, restarts, isEmpty) => {
  const containers = [
    { name: 'store', ...store },
    { name: 'sidecar', ...sidecar },
  ];
  const containerStatuses = containers.map(({ name }, index) => ({
    name,
    restartCount: restarts[index],
    state: { running: { startedAt: createdAt } },
  }));
  const spec = { containers, volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data-etcd-1' } }] };
  const served = { 'pods/etcd-1': object('etcd-1', 'pod-uid', { spec, status: { containerStatuses } }) };
  expect(await diskOf(served, 60)).toMatchObject({ doubt: isEmpty ? undefined : inUse });
});

test.each<[what: string, served: Served, gone: readonly string[]]>([
  ['a 404', {}, ['old-uid']],
  ['another volume with its name', { 'persistentvolumes/old': object('old', 'another') }, ['old-uid']],
  [
    'a volume recreated for its storage',
    { 'persistentvolumes/old': object('old', 'another', { spec: { csi: { driver: 'a', volumeHandle: 'old' } } }) },
    [],
  ],
  ['the same volume', { 'persistentvolumes/old': object('old', 'old-uid') }, []],
  ['a refusal', { 'persistentvolumes/old': 'forbidden' }, []],
  ['silence', { 'persistentvolumes/old': 'timeout' }, []],
  ['an unknown kind', { 'persistentvolumes/old': 'unknownKind' }, []],
])('decides whether a volume is gone from %s', async (_, served, gone) => {
  expect([...((await read({ ...healthy, ...served }, ['old']))?.gone ?? [])]).toEqual(gone);
});

test('a recent result is reused for a second, and only for the same pod', async () => {
  const state = { requests: 0, monotonic: 0 };
  const get: KubeClient['get'] = async () => {
    state.requests++;
    throw new KubeError('notFound', '404');
  };
  const reader = new DiskReader({ get }, { now: () => ({ monotonic: state.monotonic, wall: 0 }) });
  const requestsAfter = async (monotonic: number, uid: string) => {
    state.monotonic = monotonic;
    const known = { name: 'etcd-1', uid, ownerUid: null, terminating: false, ip: null, revision: undefined };
    const scope = { cacheKey: state, namespace: 'db', pods: new Map([['etcd-1', known]]) };
    await reader.readRecent(scope, { pods: ['etcd-1'], volumes: [] }, new AbortController().signal);
    return state.requests;
  };
  expect([await requestsAfter(0, 'a'), await requestsAfter(999, 'a')]).toEqual([1, 1]);
  expect([await requestsAfter(1000, 'a'), await requestsAfter(1001, 'b')]).toEqual([2, 3]);
});
