import { expect, test } from '@jest/globals';

import type { StoreType } from '../../../src/api/stores.ts';
import { locateData, locateReported } from '../../../src/controller/observe/data-location.ts';
import { storageOf } from '../../../src/controller/observe/pod-storage.ts';

const volumes = [
  { name: 'pvc', persistentVolumeClaim: { claimName: 'pvc-db-0' } },
  { name: 'scratch', emptyDir: {} },
];
const volumeMounts = volumes.map(({ name }) => ({ name, mountPath: `/${name}` }));
const etcd = (...args: readonly string[]) => ({ image: 'etcd', command: ['etcd'], args, volumeMounts });
const script = (text: string) => ({ image: 'etcd', command: ['sh', '-c', text], volumeMounts });
const onPvc = etcd('--data-dir=/pvc/etcd');
const backup = (directory: string) => script(`etcdutl snapshot restore --initial-cluster=a --data-dir=${directory}`);

async function kindOf(
  type: StoreType,
  containers: readonly object[],
  next = containers,
  reported?: string,
): Promise<string> {
  const { kind } = await storageOf({
    pod: { name: 'db-0', spec: { containers, volumes }, hasNeverRun: false },
    template: { spec: { containers: next, volumes }, claims: [] },
    locate: reported === undefined ? locateData(type) : locateReported(type, reported, { containers, volumes }),
    findPvc: async (name) => ({ metadata: { name, uid: name, resourceVersion: '1' } }),
  });
  return kind;
}

test.each([
  ['Arc', 'ARC_CLUSTER_RAFT_DATA_DIR'],
  ['Etcd', 'ETCD_DATA_DIR'],
  ['Rqlite', 'DATA_DIR'],
  ['OpenBao', 'BAO_RAFT_PATH'],
  ['Vault', 'VAULT_RAFT_PATH'],
  ['Weaviate', 'PERSISTENCE_DATA_PATH'],
] as const)('the data of %s is where %s says', async (type, name) => {
  const at = (value: string) => [{ env: [{ name, value }], volumeMounts }];
  expect(await kindOf(type, at('/pvc/a'))).toBe('kept');
  expect(await kindOf(type, at('/scratch/a'))).toBe('volatile');
  expect(await kindOf(type, at('/pvc/a'), at('/pvc/b'))).toBe('volatile');
});

test('the data of NATS is where its flag says', async () =>
  expect(await kindOf('Nats', [{ image: 'nats', args: ['-sd', '/scratch'], volumeMounts }])).toBe('volatile'));

test.each<readonly [string, string, readonly object[]]>([
  ['an emptyDir beside a PVC', 'volatile', [etcd('--data-dir=/scratch')]],
  ['its WAL on an emptyDir', 'volatile', [etcd('--data-dir=/pvc', '--wal-dir=/scratch')]],
  ['a sidecar that uses an emptyDir', 'kept', [backup('/scratch'), onPvc]],
  ['a PVC that only a sidecar uses', 'volatile', [backup('/pvc'), etcd('--data-dir=/scratch')]],
  ['an unrecognised image and a sidecar', 'kept', [{ args: ['--data-dir=/scratch'], volumeMounts }, { volumeMounts }]],
  ['a configuration file', 'kept', [etcd('--config-file=/etc/etcd.yaml')]],
  ['a directory that its script chooses', 'kept', [script('exec etcd --data-dir=/$DISK/etcd')]],
  ['a variable below an emptyDir', 'volatile', [script('exec etcd --data-dir=/scratch/$HOSTNAME')]],
  ['a quoted flag', 'kept', [script('exec etcd "--data-dir=/pvc"')]],
])('the data of etcd with %s is %s', async (_, kind, containers) =>
  expect(await kindOf('Etcd', containers)).toBe(kind),
);

test.each<readonly [string, string, readonly object[]]>([
  ['another data directory', 'volatile', [etcd('--data-dir=/pvc/new')]],
  ['no data directory', 'volatile', [etcd()]],
  ['a new WAL directory', 'volatile', [etcd('--data-dir=/pvc/etcd', '--wal-dir=/pvc/wal')]],
  ['the default WAL directory', 'kept', [etcd('--data-dir=/pvc/etcd', '--wal-dir=/pvc/etcd/member/wal')]],
  ['a new sidecar', 'kept', [backup('/scratch'), onPvc]],
])('under a template with %s, the data of etcd is %s', async (_, kind, next) =>
  expect(await kindOf('Etcd', [onPvc], next)).toBe(kind),
);

const nats = (mountPath: string, ...args: readonly string[]) => [
  { image: 'nats', command: ['nats-server'], args, volumeMounts: [{ name: 'pvc', mountPath }] },
];

test.each<[string, readonly object[], readonly object[], string, string]>([
  ['beside a PVC at the usual place', nats('/data'), nats('/data'), '/tmp/nats', 'volatile'],
  ['on a PVC at another place', nats('/js'), nats('/js'), '/js/nats', 'kept'],
  ['whose PVC is then mounted elsewhere', nats('/js'), nats('/data'), '/js', 'volatile'],
  ['whose flag has a variable', nats('/js', '-sd=/js/$(POD)'), nats('/js', '-sd=/js/$(POD)'), '/js/db-0', 'kept'],
  ['that the next template changes', nats('/js', '-sd=/js/a'), nats('/js', '-sd=/js/b'), '/js/a', 'volatile'],
])('a reported directory %s', async (_, containers, next, reported, kind) =>
  expect(await kindOf('Nats', containers, next, reported)).toBe(kind),
);
