import { expect, test } from '@jest/globals';

import { init } from '../../../src/cli/commands/init.ts';
import type { InitFlags } from '../../../src/cli/commands/init.ts';
import { etcd, etcdContainer, fakeCluster, metadataOf } from '../fakes/fake-cluster.ts';

async function initWith(cluster: Partial<Parameters<typeof fakeCluster>[0]>, flags: InitFlags = {}) {
  const { session, written, forwarded } = await fakeCluster({
    containers: [etcdContainer],
    pods: [etcd],
    output: 'json',
    ...cluster,
  });
  const verdict = await init(session, { kind: 'StatefulSet', names: ['db'] }, flags);
  return {
    verdict,
    manifest: JSON.parse(written.out) as { metadata: object; spec: { admin?: object } },
    notes: written.err,
    forwarded,
  };
}

const spec = {
  store: { type: 'Etcd' },
  members: [{ statefulSet: 'db' }],
  admin: { scheme: 'HTTP', requestTimeout: '9s' },
  removal: { mode: 'Automatic', delay: '10m' },
  disruptionGuard: { evictions: true },
  fieldOfANewerVersion: 1,
};
const existing = (name: string, more: object = {}, metadata: object = {}) => ({
  raftclusters: [{ metadata: { ...metadataOf(name), ...metadata }, spec: { ...spec, ...more } }],
});

test.each([
  ['another name', 'main', []],
  ['no permission to list', 'db', ['list raftclusters']],
])('keeps the settings of an existing RaftCluster with %s', async (_, name, forbidden) => {
  const { verdict, manifest } = await initWith({ objects: existing(name), forbidden });
  expect([verdict, manifest.metadata, manifest.spec]).toEqual(['healthy', { name, namespace: 'demo' }, spec]);
});

const allGuards = {
  scaleDownGuard: 'Enforce',
  disruptionGuard: { evictions: true, rollouts: true },
  deletionGuard: { volumes: true, pods: true, raftCluster: true },
};

test('--guards enables every guard, stays in Observe mode, and warns if no voter can be spared', async () => {
  const { verdict, manifest, notes } = await initWith({}, { guards: true });
  expect([verdict, manifest.spec]).toMatchObject(['healthy', { ...allGuards, removal: { mode: 'Observe' } }]);
  expect(notes).toMatch(/will block every drain[^]*kubectl raft check -n demo/);
  expect(Object.keys((await initWith({})).manifest.spec)).toEqual(['store', 'members', 'removal']);
});

test('--guards keeps the other settings of an existing RaftCluster', async () => {
  const objects = existing('db', { disruptionGuard: { spareVoters: 1 } });
  const disruptionGuard = { ...allGuards.disruptionGuard, spareVoters: 1 };
  expect((await initWith({ objects }, { guards: true })).manifest.spec).toEqual({
    ...spec,
    ...allGuards,
    disruptionGuard,
  });
});

test.each([
  ['', 'Prune=false,Delete=false'],
  ['Prune=confirm, ServerSideApply=true', 'ServerSideApply=true,Prune=false,Delete=false'],
])('--guards adds the keep annotations to the sync options "%s"', async (before, after) => {
  const objects = existing('db', {}, { annotations: { 'argocd.argoproj.io/sync-options': before } });
  expect((await initWith({ objects }, { guards: true })).manifest.metadata).toHaveProperty('annotations', {
    'kustomize.toolkit.fluxcd.io/prune': 'disabled',
    'argocd.argoproj.io/sync-options': after,
    'helm.sh/resource-policy': 'keep',
  });
});

test('keeps labels and applied annotations, but does not adopt a lifted guard', async () => {
  const annotations = {
    team: 'a',
    'raftcluster.dev/disruption-guard': 'disabled',
    'kubectl.kubernetes.io/last-applied-configuration': '{"metadata":{"annotations":{"team":"a"}}}',
  };
  const { manifest } = await initWith({ objects: existing('db', {}, { labels: { a: 'b' }, annotations }) });
  expect(manifest.metadata).toEqual({ name: 'db', namespace: 'demo', labels: { a: 'b' }, annotations: { team: 'a' } });
});

test('a flag replaces its setting, and those that exclude it', async () => {
  const admin = { ...spec.admin, port: 1, passwordSecretRef: { name: 'old' }, username: 'old' };
  const objects = {
    ...existing('db', { admin }),
    secrets: [{ metadata: metadataOf('new'), data: { token: btoa('canary') } }],
  };
  const { verdict, manifest } = await initWith(
    { objects },
    { port: 2379, tokenSecret: { flag: '--token-secret', name: 'new' } },
  );
  expect([verdict, manifest.spec]).toEqual([
    'healthy',
    { ...spec, admin: { ...spec.admin, tokenSecretRef: { name: 'new', key: 'token' } } },
  ]);
});

test('a kept setting that was not tested is named', async () => {
  const { verdict, manifest, notes } = await initWith({ objects: existing('db', { admin: { port: 1 } }) });
  expect([verdict, manifest.spec.admin]).toEqual(['unknown', { port: 1 }]);
  expect(notes).toContain('Not tested as kept: spec.admin.port.');
});

test('does not replace the RaftCluster of another store', async () =>
  expect(initWith({ objects: existing('db', { members: [{ statefulSet: 'other' }] }) })).rejects.toThrow(
    'manages other StatefulSets',
  ));

test('warns if RaftClusters cannot be read', async () => {
  const { notes } = await initWith({ forbidden: ['list raftclusters', 'get raftclusters'] });
  expect(notes).toContain('If a RaftCluster exists, applying this manifest replaces its settings.');
});

test('warns if another operator controls the StatefulSet', async () => {
  const ownerReferences = [{ kind: 'EtcdCluster', name: 'main', uid: '1', controller: true }];
  expect((await initWith({ metadata: { ownerReferences } })).notes).toContain(
    'Warning: EtcdCluster main controls StatefulSet db.',
  );
  expect((await initWith({})).notes).not.toContain('Warning');
});

const urls = 'ETCD_LISTEN_CLIENT_URLS';
const configmaps = [
  { metadata: metadataOf('tls'), data: { [urls]: 'https://0.0.0.0:2479', LISTEN_CLIENT_URLS: 'https://0.0.0.0:2579' } },
  { metadata: metadataOf('plain'), data: { [urls]: 'http://0.0.0.0:2679' } },
];
const from = (name: string, prefix?: string) => ({ configMapRef: { name }, prefix });

test.each([
  ['envFrom', { envFrom: [from('tls')] }, { scheme: 'HTTPS', port: 2479 }],
  ['a prefix', { envFrom: [from('tls', 'ETCD_')] }, { scheme: 'HTTPS', port: 2579 }],
  ['the last of several', { envFrom: [from('tls'), from('plain'), from('missing')] }, { port: 2679 }],
  ['env before envFrom', { envFrom: [from('tls')], env: [{ name: urls, value: 'http://0.0.0.0:1' }] }, { port: 1 }],
  [
    'a key in a flag',
    {
      args: ['--listen-client-urls=$(URLS)'],
      env: [{ name: 'URLS', valueFrom: { configMapKeyRef: { name: 'tls', key: urls } } }],
    },
    { scheme: 'HTTPS', port: 2479 },
  ],
])('reads settings from ConfigMaps: %s', async (_, container, admin) => {
  const { manifest, forwarded } = await initWith({
    containers: [{ ...etcdContainer, ...container }],
    objects: { configmaps },
  });
  expect([manifest.spec.admin, [...forwarded]]).toEqual([admin, [admin.port]]);
});

test('names a ConfigMap that it may not read', async () => {
  const { notes } = await initWith({
    containers: [{ ...etcdContainer, envFrom: [from('tls')] }],
    forbidden: ['get configmaps'],
  });
  expect(notes).toContain('Missing permission: get configmaps in namespace demo. Its settings are ignored');
});
