import { describe, expect, test } from '@jest/globals';

import { groupOf } from '../../../src/cli/discover/workloads.ts';
import type { Api } from '../../../src/cli/kube/api.ts';
import type { Pod, Snapshot } from '../../../src/cli/kube/snapshot.ts';
import { readOperator } from '../../../src/cli/operation/operator-facts.ts';
import { selectPods } from '../../../src/cli/restart/selection.ts';
import { readStorage } from '../../../src/cli/operation/storage.ts';

describe('storage', () => {
  const pvc = (name: string) => ({ name, persistentVolumeClaim: { claimName: `${name}-db-0` } });
  const etcd = (args: readonly string[], ...volumeMounts: readonly object[]) => ({
    containers: [{ name: 'etcd', image: 'etcd', command: ['etcd'], args, volumeMounts }],
    volumes: [pvc('data'), { name: 'scratch', emptyDir: {} }],
  });
  const [data, inData] = [{ name: 'data', mountPath: '/data' }, '--data-dir=/data/etcd'];
  const usual = etcd([inData], data);
  const vault = (name: string) => ({
    containers: [
      { name: 'vault', image: 'vault', args: ['server'], volumeMounts: [{ name, mountPath: `/vault/${name}` }] },
    ],
    volumes: [pvc(name)],
  });

  async function check(given: { spec: object; template?: object; pvc?: object; dataDir?: string }) {
    const metadata = { name: 'db', namespace: 'db', uid: 'set', resourceVersion: '1' };
    const spec = {
      template: { spec: given.template ?? given.spec },
      volumeClaimTemplates: [{ metadata: { name: 'data' } }],
    };
    const [workload] = groupOf([{ metadata, spec }], { namespace: 'db', names: ['db'] }, undefined);
    const api = { find: async () => ({ metadata: { ...metadata, ...given.pvc } }) } as Pick<Api, 'find'>;
    return readStorage(api, workload, { name: 'db-0', spec: given.spec } as Pod, { named: given.dataDir });
  }

  test.each([{ spec: usual }, { spec: vault('data') }, { spec: etcd([], data), dataDir: '/data' }])(
    'survives on a PVC (%#)',
    async (given) => expect(check(given)).resolves.toEqual({ kind: 'kept' }),
  );

  test.each([
    ['an emptyDir', { spec: etcd([inData], { ...data, name: 'scratch' }) }, 'is not on a PVC'],
    [
      'an emptyDir inside the PVC',
      { spec: etcd([inData], data, { name: 'scratch', mountPath: '/data/etcd' }) },
      'not on',
    ],
    ['a directory beside the PVC', { spec: etcd(['--data-dir=/database'], data) }, '/database is not on a PVC'],
    ['a log outside the PVC', { spec: etcd([inData, '--wal-dir=/wal'], data) }, '/wal is not on a PVC'],
    ['a PVC only for audit logs', { spec: vault('audit') }, '/vault/data is not on a PVC'],
    ['a template without the PVC', { spec: usual, template: etcd([inData]) }, 'another place'],
    [
      'a template with another subPath',
      { spec: usual, template: etcd([inData], { ...data, subPath: 'a' }) },
      'another',
    ],
    [
      'a template with another directory, despite --data-dir',
      { spec: usual, template: etcd(['--data-dir=/data/new'], data), dataDir: '/data/etcd' },
      'another place',
    ],
    ['a deleted PVC', { spec: usual, pvc: { deletionTimestamp: '2027-01-01T00:00:00Z' } }, 'is being deleted'],
    ['a PVC that the pod owns', { spec: usual, pvc: { ownerReferences: [{ kind: 'Pod' }] } }, 'deleted with it'],
  ])('does not survive with %s', async (_, given, cause) =>
    expect(check(given)).resolves.toMatchObject({ cause: expect.stringContaining(cause) }),
  );

  test('is refused in an unknown directory', async () =>
    expect(check({ spec: etcd(['--data-dir=$DIR'], data) })).rejects.toThrow('Pass --data-dir'));
});

const pod = (name: string, revision: string, ownerUid = 'set') =>
  [name, { name, uid: `${name}-uid`, revision, ownerUid, ownerName: 'db' }] as const;
const snapshot = {
  namespace: 'db',
  sets: new Map([['db', { name: 'db', uid: 'set', start: 0, replicas: 4, partition: 1, revision: 'new' }]]),
  pods: new Map([pod('db-0', 'old'), pod('db-1', 'old'), pod('db-2', 'new'), pod('db-3', 'old', 'another')]),
} as unknown as Snapshot;

test.each([
  [{}, undefined, ['db-0', 'db-1', 'db-2']],
  [{}, ['db-0-uid', 'replaced'], ['db-0']],
  [{ outdated: true }, ['db-0-uid'], ['db-1']],
  [{ pod: 'db-2' }, ['db-0-uid'], ['db-2']],
  [{ pod: 'db-2', outdated: true }, undefined, []],
] as const)('%j after a restart that began with %j selects %j', (flags, unfinished, names) => {
  const { pods } = selectPods(
    snapshot,
    ['db'],
    flags,
    new Map([['db', unfinished && { pods: unfinished, stoppedAt: 0 }]]),
    0,
  );
  expect(pods.map(({ name }) => name)).toEqual(names);
});

test('--pod names a desired pod', () => {
  expect(() => selectPods(snapshot, ['db'], { pod: 'db-4' }, new Map(), 0)).toThrow('not a desired pod');
});

describe('the operator', () => {
  const raftCluster = (spec: object = {}) => ({
    metadata: {
      name: 'a',
      namespace: 'db',
      uid: 'a',
      resourceVersion: '1',
      generation: 1,
      creationTimestamp: '2027-01-01T00:00:00Z',
    },
    spec: { store: { type: 'Etcd' }, members: [{ statefulSet: 'db' }], ...spec },
  });
  const read = async (list: () => unknown, isServed = true) =>
    readOperator({ serves: async () => isServed, list: async () => list() } as unknown as Api, snapshot);
  const denied = async () => Promise.reject(new Error('Missing permission'));

  test('is absent only if that is verified', async () => {
    expect(await read(denied, false)).toBeUndefined();
    expect(await read(() => [raftCluster({ members: [{ statefulSet: 'other' }] })])).toBeUndefined();
    await expect(read(denied)).rejects.toThrow('Missing permission');
    await expect(read(() => [raftCluster({ store: {} })])).rejects.toThrow('Cannot read RaftCluster a');
    await expect(read(() => [raftCluster(), raftCluster()])).rejects.toThrow('both cover the store');
  });

  test('is changing members while spec.replicas is not reached', async () => {
    expect(await read(() => [raftCluster({ replicas: 3 })])).toMatchObject({ isChanging: true });
    expect(await read(() => [raftCluster({ replicas: 4 })])).toMatchObject({ isChanging: false });
  });

  const stalled = (reason: string, changes: { status?: object; annotations?: object; replicas?: number } = {}) => {
    const { metadata, ...object } = raftCluster({ replicas: 3 });
    const time = metadata.creationTimestamp;
    const common = { reason, message: 'The cause.', observedGeneration: 1, lastTransitionTime: time };
    const conditions = [
      { ...common, type: 'Scaled', status: 'False' },
      { ...common, type: 'Stalled', status: 'True' },
    ];
    const scaling = { statefulSet: 'db', uid: 'set', wanted: 3, replicas: changes.replicas ?? 3, startedAt: time };
    const status = { observedGeneration: 1, conditions, scaling, ...changes.status };
    return [{ ...object, metadata: { ...metadata, annotations: changes.annotations }, status }];
  };

  test.each([
    ['no', 'as it is', {}, false],
    ['', 'after a change of the spec', { status: { observedGeneration: 0 } }, true],
    ['', 'after a requested reconcile', { annotations: { 'raftcluster.dev/requestedAt': '1' } }, true],
    ['', 'once the StatefulSet has the size of the last step', { replicas: 4 }, true],
  ])('that was overruled changes %s members %s', async (_, __, changes, isChanging) =>
    expect(await read(() => stalled('ScalingOverruled', changes))).toMatchObject({ isChanging }),
  );

  test('whose scaling is blocked may continue at any time, and gives the cause', async () =>
    expect(await read(() => stalled('ScalingBlocked'))).toMatchObject({
      isChanging: true,
      stall: expect.stringMatching(/is stalled \(ScalingBlocked\).* The cause\.$/),
    }));
});
