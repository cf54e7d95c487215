import { expect, test } from '@jest/globals';

import { init } from '../../../src/cli/commands/init.ts';
import { scan } from '../../../src/cli/commands/scan.ts';
import { status } from '../../../src/cli/commands/status.ts';
import type { ReportData } from '../../../src/cli/report/data.ts';
import { etcd, etcdContainer, fakeCluster, metadataOf } from '../fakes/fake-cluster.ts';

const pvc = { name: 'data', persistentVolumeClaim: { claimName: 'data-db-0' } };
const scratch = { name: 'scratch', emptyDir: {} };
const mount = (name: string, mountPath: string) => ({ volumeMounts: [{ name, mountPath }] });

const target = { kind: 'StatefulSet', names: ['db'] } as const;

async function etcdWith(mounts: object, hasPvcs = true) {
  return fakeCluster({
    containers: [
      { ...etcdContainer, args: ['--data-dir=/data'], ...mounts },
      { name: 'reloader', image: 'reloader', ...mount('data', '/data') },
    ],
    volumes: [pvc, scratch, { name: 'local', hostPath: { path: '/mnt' } }],
    hasPvcs,
    pods: [etcd],
    output: 'json',
  });
}

async function etcdStatus(mounts: object, hasPvcs = true): Promise<ReportData> {
  const { session, written } = await etcdWith(mounts, hasPvcs);
  await status(session, target, {});
  return JSON.parse(written.out) as ReportData;
}

test.each([
  ['nothing', {}],
  ['nothing, with a variable in its directory', { args: ['--data-dir=/data/$(POD_NAME)'] }],
  ['nothing, with a relative directory', { args: ['--data-dir=$(POD_NAME).etcd'] }],
  ['its PVC where no value of a variable leads', { args: ['--data-dir=/data/$(POD_NAME)'], ...mount('data', '/var') }],
  ['only an emptyDir for something else', mount('scratch', '/run')],
  ['its PVC beside its data directory', mount('data', '/elsewhere')],
  ['an emptyDir at its data directory', mount('scratch', '/data')],
  ['a hostPath at its data directory, which a pod on another node lacks', mount('local', '/data')],
])('a store that has a PVC and mounts %s is a finding', async (_, mounts) => {
  const { verdict, findings } = await etcdStatus(mounts);
  expect(verdict).toBe('findings');
  expect(findings[0]).toMatchObject({
    cause: 'PvcNotMounted',
    subjects: ['db-0'],
    steps: [{ kind: 'BackUpVolume' }, { kind: 'EditPodTemplate' }],
  });
});

test.each([
  ['mounts its PVC', mount('data', '/data'), true],
  ['keeps its data in an emptyDir and has no PVC', mount('scratch', '/data'), false],
  ['keeps its data on a hostPath and has no PVC', mount('local', '/data'), false],
  ['has no PVC of its own', {}, false],
  ['has a variable below its mount', { args: ['--data-dir=/data/$(POD_NAME)'], ...mount('data', '/data') }, true],
  ['has a variable that may name its mount', { args: ['--data-dir=/var/$(DISK)'], ...mount('data', '/var/a') }, true],
  ['has a variable in its directory and no PVC', { args: ['--data-dir=/data/$(POD_NAME)'] }, false],
])('a store that %s is healthy', async (_, mounts, hasPvcs) => {
  expect((await etcdStatus(mounts, hasPvcs)).verdict).toBe('healthy');
});

test('status, scan and init report it alike', async () => {
  const [ofScan, ofInit] = [await etcdWith({}), await etcdWith({})];
  expect(await scan(ofScan.session, {})).toBe('findings');
  await init(ofInit.session, target, {});
  const { summary } = await etcdStatus({});
  expect(summary).toMatch(/^The data is not on the PVCs\./);
  expect(JSON.parse(ofScan.written.out)).toMatchObject({ items: [{ summary }] });
  expect(ofInit.written.err.replaceAll(/\s+/g, ' ')).toContain(summary);
});

test.each([
  ['/raft', 'healthy'],
  ['/tmp/raft', 'findings'],
])('a directory %s that only a ConfigMap names is %s', async (path, verdict) => {
  const volumeMounts = [
    { name: 'data', mountPath: '/raft' },
    { name: 'config', mountPath: '/vault/config' },
  ];
  const data = { 'vault.hcl': `storage "raft" {\n  path = "${path}"\n}` };
  const { session, written } = await fakeCluster({
    containers: [{ name: 'server', image: 'hashicorp/vault', args: ['server'], volumeMounts }],
    volumes: [pvc, { name: 'config', configMap: { name: 'config' } }],
    hasPvcs: true,
    pods: [() => [503, {}]],
    objects: { configmaps: [0].map(() => ({ metadata: metadataOf('config'), data })) },
    output: 'json',
  });
  await status(session, target, {});
  const { findings } = JSON.parse(written.out) as ReportData;
  expect(findings.some(({ cause }) => cause === 'PvcNotMounted')).toBe(verdict === 'findings');
});

test.each([
  ['raft', ['db-0', 'db-1']],
  ['consul', ['db-1']],
])('if uninitialized db-0 has %s storage, the pods with data outside their PVC are %j', async (storage_type, pods) => {
  const { session, written } = await fakeCluster({
    containers: [{ name: 'server', image: 'hashicorp/vault', args: ['server'] }],
    volumes: [pvc],
    hasPvcs: true,
    pods: [(path) => (path.endsWith('seal-status') ? [200, { storage_type }] : [501, {}]), () => [503, {}]],
    output: 'json',
  });
  await status(session, target, {});
  const { findings } = JSON.parse(written.out) as ReportData;
  expect(findings.find(({ cause }) => cause === 'PvcNotMounted')?.subjects).toEqual(pods);
});

interface Vault {
  readonly address?: string;
  readonly reason: string;
  readonly selfReports: readonly string[];
}

async function vaultStatus({ address = '$(POD_IP)', reason, selfReports }: Vault): Promise<ReportData> {
  const env = [
    { name: 'POD_IP', valueFrom: { fieldRef: { fieldPath: 'status.podIP' } } },
    { name: 'HOSTNAME', valueFrom: { fieldRef: { fieldPath: 'metadata.name' } } },
    { name: 'VAULT_CLUSTER_ADDR', value: `https://${address}:8201` },
  ];
  const since = '2027-01-01T00:00:00Z';
  const members = selfReports.map((selfReport, ordinal) => ({
    id: `db-${ordinal}`,
    statefulSet: 'db',
    ordinal,
    suffrage: 'Voter',
    live: false,
    verdict: 'Keep',
    reason: 'InRange',
    message: 'Pod is desired.',
    since,
    selfReport,
  }));
  const conditions = [
    {
      type: 'QuorumHealthy',
      status: 'False',
      reason,
      message: 'No leader.',
      lastTransitionTime: since,
      observedGeneration: 1,
    },
  ];
  const raftCluster = {
    metadata: metadataOf('db'),
    spec: { store: { type: 'Vault' }, members: [{ statefulSet: 'db' }], admin: { tokenSecretRef: { name: 'token' } } },
    status: { observedGeneration: 1, voters: 3, quorum: 2, members, conditions },
  };
  const { session, written } = await fakeCluster({
    containers: [{ name: 'server', image: 'hashicorp/vault', args: ['server'], env }],
    pods: selfReports.map(() => () => [503, {}]),
    objects: { raftclusters: [raftCluster] },
    output: 'json',
  });
  await status(session, { kind: 'RaftCluster', names: ['db'] }, {});
  return JSON.parse(written.out) as ReportData;
}

const leaderless = { reason: 'NoLeader', selfReports: ['Leaderless', 'Leaderless', 'Leaderless'] };

test('voters that all respond without a leader, and go by pod IP, are advised new addresses on a condition', async () => {
  expect((await vaultStatus(leaderless)).findings).toContainEqual(
    expect.objectContaining({
      cause: 'PodIpsChanged',
      steps: [expect.objectContaining({ kind: 'RecoverData', risk: 'MayLoseData', condition: expect.any(String) })],
    }),
  );
});

test.each<[string, Partial<Vault>]>([
  ['they have DNS names', { address: '$(HOSTNAME).db-internal' }],
  ['one is sealed', { selfReports: ['Leaderless', 'Leaderless', 'Sealed'] }],
  ['quorum is lost', { reason: 'QuorumLost' }],
])('pod IPs are not blamed if %s', async (_, change) => {
  const { findings } = await vaultStatus({ ...leaderless, ...change });
  expect(findings.filter(({ source }) => source === 'QuorumLost').map(({ cause }) => cause)).toEqual([
    change.reason ?? 'NoLeader',
  ]);
});

test('status NAME gives the command that unseals a pod', async () => {
  const { nextStep } = await vaultStatus({ reason: 'QuorumLost', selfReports: ['Leaderless', 'Sealed', 'Sealed'] });
  expect(nextStep).toMatchObject({
    cause: 'VaultSealed',
    subjects: ['db-1', 'db-2'],
    steps: [{ command: 'kubectl exec -it -n demo db-1 -c server -- vault operator unseal' }],
  });
});
