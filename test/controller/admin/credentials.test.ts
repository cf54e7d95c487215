import { expect, test } from '@jest/globals';

import { readCredentials } from '../../../src/controller/admin/credentials.ts';
import { KubeError } from '../../../src/kube/kube-error.ts';
import type { KubeErrorCode } from '../../../src/kube/kube-error.ts';
import { FakeKube } from '../fakes/fake-kube.ts';
import { namespace, raftCluster, secret } from '../fakes/objects.ts';
import { projectCluster } from '../../../src/controller/cache/projections.ts';

function adminOf(admin: object, type: string) {
  const { spec } = projectCluster(raftCluster({ spec: { admin, store: { type } } }));
  if ('invalid' in spec) throw new Error(spec.invalid);
  return spec.admin;
}

const token = { tokenSecretRef: { name: 'token', key: 'admin' } };
const ca = { scheme: 'HTTPS', caSecretRef: { name: 'tls', key: 'ca.crt' } };
const { signal } = new AbortController();
const read = async (kube: FakeKube, admin: object, type = 'Arc') =>
  readCredentials(kube, namespace, adminOf(admin, type), signal);

test('reads the token and the CA that a spec names, without trailing newlines', async () => {
  const kube = new FakeKube();
  kube.put(secret('token', { admin: 'canary\n' }));
  kube.put(secret('tls', { 'ca.crt': 'PEM\n' }));
  expect(await read(kube, { ...ca, ...token })).toEqual({ kind: 'read', token: 'canary', ca: 'PEM' });
});

test('reads a password, and a client certificate with its key in one request', async () => {
  const kube = new FakeKube();
  kube.put(secret('root', { password: 'canary\n' }));
  kube.put(secret('client', { 'tls.crt': 'PEM\n', 'tls.key': 'KEY\n', 'ca.crt': 'other' }));
  const admin = {
    scheme: 'HTTPS',
    passwordSecretRef: { name: 'root', key: 'password' },
    clientCertificateSecretRef: { name: 'client' },
  };
  expect(await read(kube, admin, 'Etcd')).toEqual({
    kind: 'read',
    password: 'canary',
    client: { cert: 'PEM', key: 'KEY' },
  });
  expect(kube.count('get', 'secrets')).toBe(2);
});

test('reads a Secret once however often the spec names it, and a ConfigMap of that name separately', async () => {
  const kube = new FakeKube();
  kube.put(secret('tls', { 'ca.crt': 'CA', 'tls.crt': 'PEM', 'tls.key': 'KEY' }));
  kube.put({ ...secret('tls', {}), kind: 'ConfigMap', data: { 'ca.crt': 'BUNDLE' } });
  const client = { scheme: 'HTTPS', clientCertificateSecretRef: { name: 'tls' } };
  expect(await read(kube, { ...client, ...ca }, 'Etcd')).toMatchObject({ ca: 'CA', client: { cert: 'PEM' } });
  expect(kube.count('get', 'secrets')).toBe(1);
  const withBundle = await read(kube, { ...client, caConfigMapRef: { name: 'tls' } }, 'Etcd');
  expect(withBundle).toMatchObject({ ca: 'BUNDLE', client: { cert: 'PEM' } });
});

test('reads the username from the password’s Secret, as in a basic-auth Secret', async () => {
  const kube = new FakeKube();
  kube.put(secret('basic', { username: 'made-up\n', password: 'canary' }));
  const admin = { passwordSecretRef: { name: 'basic' } };
  expect(await read(kube, admin, 'Weaviate')).toEqual({ kind: 'read', username: 'made-up', password: 'canary' });
});

test('reads a client certificate and a username under other keys, and the CA from a ConfigMap', async () => {
  const kube = new FakeKube();
  kube.put(secret('etcd', { 'client.pem': 'PEM', 'client-key.pem': 'KEY', user: 'operator', password: 'canary' }));
  kube.put({ ...secret('bundle', {}), kind: 'ConfigMap', data: { 'ca.crt': 'CA\n' } });
  const admin = {
    scheme: 'HTTPS',
    caConfigMapRef: { name: 'bundle' },
    passwordSecretRef: { name: 'etcd', usernameKey: 'user' },
    clientCertificateSecretRef: { name: 'etcd', certificateKey: 'client.pem', privateKeyKey: 'client-key.pem' },
  };
  expect(await read(kube, admin, 'Etcd')).toEqual({
    kind: 'read',
    ca: 'CA',
    username: 'operator',
    password: 'canary',
    client: { cert: 'PEM', key: 'KEY' },
  });
});

test.each([
  [{ passwordSecretRef: { name: 'etcd', usernameKey: 'user' } }, 'Key user of Secret etcd is missing or empty.'],
  [{ scheme: 'HTTPS', caConfigMapRef: { name: 'etcd' } }, 'ConfigMap etcd does not exist in namespace store.'],
])('what %j names must exist', async (admin, message) => {
  const kube = new FakeKube();
  kube.put(secret('etcd', { password: 'canary', 'ca.crt': 'CA' }));
  expect(await read(kube, admin, 'Etcd')).toEqual({ kind: 'missing', message });
});

test('a client certificate without its key is missing', async () => {
  const kube = new FakeKube();
  kube.put(secret('client', { 'tls.crt': 'PEM' }));
  const admin = { scheme: 'HTTPS', clientCertificateSecretRef: { name: 'client' } };
  const message =
    'Secret client has no key tls.key. If it has another name, set spec.admin.clientCertificateSecretRef.privateKeyKey.';
  expect(await read(kube, admin)).toEqual({ kind: 'missing', message });
});

test('reads nothing for a spec that names no Secret', async () => {
  const kube = new FakeKube();
  expect(await read(kube, {})).toEqual({ kind: 'read' });
  expect(kube.calls).toEqual([]);
});

test.each([
  ['that does not exist', undefined, 'Secret token does not exist in namespace store.'],
  ['without the key', { other: 'canary' }, 'Key admin of Secret token is missing or empty.'],
  ['with an empty value', { admin: ' \n' }, 'Key admin of Secret token is missing or empty.'],
])('a Secret %s is missing', async (_, data, message) => {
  const kube = new FakeKube();
  if (data) kube.put(secret('token', data));
  expect(await read(kube, token)).toEqual({ kind: 'missing', message });
});

function failing(code: KubeErrorCode): FakeKube {
  const kube = new FakeKube();
  kube.put(secret('token', { admin: 'canary' }));
  kube.before = () => {
    throw new KubeError(code, 'GET secrets store/token');
  };
  return kube;
}

test('a Secret that the operator may not read counts as missing', async () => {
  const message =
    'The operator is not allowed to read Secret token in namespace store. Grant it get on that Secret (docs/guides/tls-and-auth.md).';
  expect(await read(failing('forbidden'), token)).toEqual({ kind: 'missing', message });
});

test('an API server failure throws', async () => {
  await expect(read(failing('unavailable'), token)).rejects.toMatchObject({ code: 'unavailable' });
});
