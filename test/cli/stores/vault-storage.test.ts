/** Where both programs find the data of Vault, whose directory is usually only in a configuration file. */
import { describe, expect, test } from '@jest/globals';

import { groupOf } from '../../../src/cli/discover/workloads.ts';
import { Forbidden } from '../../../src/cli/kube/api.ts';
import type { Api } from '../../../src/cli/kube/api.ts';
import type { Pod } from '../../../src/cli/kube/snapshot.ts';
import { readVolumes } from '../../../src/cli/replace/read/volumes.ts';
import { readStorage } from '../../../src/cli/operation/storage.ts';
import { locateData } from '../../../src/controller/observe/data-location.ts';
import { storageOf } from '../../../src/controller/observe/pod-storage.ts';
import type { ObjectKey } from '../../../src/kube/kube-client.ts';
import { configMaps } from '../../../src/kube/resource.ts';
import type { Resource } from '../../../src/kube/resource.ts';

const metadata = { name: 'vault', namespace: 'db', uid: 'set', resourceVersion: '1' };
const claims = ['data', 'audit'];
const volumes = [
  ...claims.map((name) => ({ name, persistentVolumeClaim: { claimName: `${name}-vault-0` } })),
  ...['config', 'next-config'].map((name) => ({ name, configMap: { name } })),
  { name: 'raw-config', secret: { secretName: 'vault-raw-config' } },
  { name: 'scratch', emptyDir: {} },
];

type Mounts = Readonly<Record<string, string>>;

function containerOf(name: string, image: string, args: readonly string[], mounts: Mounts) {
  const volumeMounts = Object.entries(mounts).map(([mountPath, volume]) => ({ name: volume, mountPath }));
  return { name, image, args, volumeMounts };
}

function vault(mounts: Mounts, more: object = {}) {
  return { volumes, containers: [{ ...containerOf('vault', 'hashicorp/vault:2.0.1', ['server'], mounts), ...more }] };
}

/** As in Bitnami's chart. */
function bitnami(data: string) {
  const mounts = { '/bitnami/vault/data': data, '/bitnami/vault/config': 'config', '/bitnami/vault/home': 'scratch' };
  const args = ['server', '-config=/bitnami/vault/config/config.hcl'];
  const server = containerOf('server', 'bitnami/vault:1.21.4', args, { ...mounts, '/vault/audit': 'audit' });
  return { volumes, containers: [server] };
}

/** As bank-vaults creates it: an init container renders the configuration from a Secret, and a sidecar unseals. */
function bankVaults(data: string) {
  const image = 'ghcr.io/bank-vaults/bank-vaults';
  const { containers } = vault({ '/vault/config': 'scratch', '/vault/file': data, '/vault/logs': 'audit' });
  return {
    volumes,
    initContainers: [containerOf('config-templating', image, [], { '/vault/config': 'scratch', '/tmp': 'raw-config' })],
    containers: [...containers, containerOf('bank-vaults', image, ['unseal', '--init', '--raft'], {})],
  };
}

const raftAt = (path: string) => `storage "raft" {\n  path = "${path}"\n}`;

function apiWith(files: Readonly<Record<string, Mounts>> | Error): Pick<Api, 'find'> {
  return {
    find: async (resource: Resource, { name }: ObjectKey) => {
      if (resource !== configMaps) return { metadata };
      if (files instanceof Error) throw files;
      return files[name] && { metadata, data: files[name] };
    },
  } as Pick<Api, 'find'>;
}

function workloadOf(podSpec: object) {
  const spec = { template: { spec: podSpec }, volumeClaimTemplates: claims.map((name) => ({ metadata: { name } })) };
  return groupOf([{ metadata, spec }], { namespace: 'db', names: ['vault'] }, undefined)[0];
}

async function inPlugin(spec: object, files: Parameters<typeof apiWith>[0] = {}, template = spec) {
  return readStorage(apiWith(files), workloadOf(template), { name: 'vault-0', spec } as Pod, {});
}

async function inOperator(spec: object) {
  const pod = { name: 'vault-0', spec, hasNeverRun: false };
  return storageOf({
    pod,
    template: { spec, claims },
    locate: locateData('Vault'),
    findPvc: async () => ({ metadata }),
  });
}

const notOnPvc = (path: string) => ({ kind: 'volatile', cause: expect.stringContaining(`${path} is not on a PVC`) });

describe.each([
  ['the plugin', inPlugin],
  ['the operator', inOperator],
])('from the pod spec, %s', (_, storageIn) => {
  const localConfig = { env: [{ name: 'VAULT_LOCAL_CONFIG', value: '{"storage":{"raft":{"path":"/raft"}}}' }] };

  test.each([
    ["Bitnami's chart", '/bitnami/vault/data', bitnami],
    ['bank-vaults', '/vault/file', bankVaults],
    ['VAULT_LOCAL_CONFIG', '/raft', (data: string) => vault({ '/raft': data, '/vault/data': 'audit' }, localConfig)],
  ])('finds the data of %s', async (__, path, specWith) => {
    expect(await storageIn(specWith('data'))).toEqual({ kind: 'kept' });
    expect(await storageIn(specWith('scratch'))).toEqual(notOnPvc(path));
  });

  test('does not take the PVC of the audit log for the data', async () =>
    expect(await storageIn(vault({ '/vault/audit': 'audit' }))).toEqual(notOnPvc('/vault/data')));

  test("prefers the directory of HashiCorp's chart", async () => {
    expect(await storageIn(vault({ '/vault/data': 'data', '/vault/file': 'scratch' }))).toEqual({ kind: 'kept' });
    expect(await storageIn(vault({ '/vault/data': 'scratch', '/vault/file': 'data' }))).toEqual(
      notOnPvc('/vault/data'),
    );
  });
});

describe('with ConfigMaps, the plugin', () => {
  const spec = vault({ '/raft': 'data', '/vault/data': 'audit', '/vault/config': 'config' });

  test('follows the configuration file', async () => {
    expect(
      await inPlugin(vault({ '/raft': 'data', '/etc/vault': 'config' }), { config: { a: raftAt('/raft') } }),
    ).toEqual({
      kind: 'kept',
    });
    expect(await inPlugin(spec, { config: { a: raftAt('/tmp/raft') } })).toEqual(notOnPvc('/tmp/raft'));
  });

  test('lets a variable override the file', async () => {
    const withVariables = vault({ '/raft': 'data', '/c': 'config' }, { envFrom: [{ configMapRef: { name: 'env' } }] });
    const files = { config: { a: raftAt('/raft') }, env: { VAULT_RAFT_PATH: '/tmp/raft' } };
    expect(await inPlugin(withVariables, files)).toEqual(notOnPvc('/tmp/raft'));
  });

  test('refuses files that disagree', async () =>
    expect(inPlugin(spec, { config: { a: raftAt('/raft'), b: raftAt('/tmp') } })).rejects.toThrow('Pass --data-dir'));

  test('notices a template whose file moves the data', async () => {
    const files = { config: { a: raftAt('/raft') }, 'next-config': { a: raftAt('/raft/new') } };
    expect(await inPlugin(spec, files, vault({ '/raft': 'data', '/vault/config': 'next-config' }))).toEqual({
      kind: 'volatile',
      cause: 'the new template keeps it in another place',
    });
  });

  test('falls back to the pod spec only if it lacks the permission', async () => {
    const forbidden = new Forbidden({ verb: 'get', resource: configMaps });
    expect(await inPlugin(bitnami('data'), forbidden)).toEqual({ kind: 'kept' });
    await expect(inPlugin(bitnami('data'), new Error('timed out'))).rejects.toThrow('timed out');
  });

  test('names only the PVC with the data for a replacement', async () => {
    const api = { ...apiWith({ config: { a: raftAt('/raft') } }), list: async () => [] } as unknown as Api;
    const expected = { data: [{ name: 'data-vault-0' }], others: ['audit-vault-0'] };
    expect(await readVolumes(api, workloadOf(spec), { name: 'vault-0' } as Pod)).toMatchObject(expected);
  });
});
