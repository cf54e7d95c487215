import { afterAll, beforeAll, expect, test } from '@jest/globals';

import { raftClusterSpec } from '../../../src/api/raftcluster.ts';
import { init } from '../../../src/cli/commands/init.ts';
import type { InitFlags } from '../../../src/cli/commands/init.ts';
import { scan } from '../../../src/cli/commands/scan.ts';
import { storeArgumentsOf, storeWords } from '../../../src/cli/io/repeated-flags.ts';
import { HttpServer } from '../../ports/http-server.ts';
import { certificate } from '../../ports/self-signed.ts';
import { etcd, etcdContainer, fakeCluster, metadataOf } from '../fakes/fake-cluster.ts';

type Secrets = Readonly<Record<string, Readonly<Record<string, string>>>>;

const ca = certificate({ commonName: 'ca' });
const server = certificate({ name: 'db.example.com', issuer: ca });
const client = certificate({ commonName: 'client', issuer: ca });
const otherCa = certificate({ commonName: 'other' });

const pixie: Secrets = {
  server: { 'server.crt': server.cert, 'server.key': server.key },
  'etcd-tls': {
    'other.crt': otherCa.cert,
    'root.pem': ca.cert,
    'etcd-client.crt': client.cert,
    'etcd-client.key': client.key,
  },
};

let pod: HttpServer;

beforeAll(async () => {
  pod = await HttpServer.start({ cert: server.cert, key: server.key, ca: ca.cert, requestCert: true });
  pod.handler = (request, response) => response.end(JSON.stringify(etcd(request.url ?? '')[1]));
});
afterAll(async () => pod.stop());

/** A pod that requires a client certificate. Its template shows no setting, and mounts the Secrets of `mounted`. */
async function clusterWith(mounted: Secrets, others: Secrets = {}, items?: readonly object[]) {
  const names = Object.keys(mounted);
  const secrets = Object.entries({ ...mounted, ...others }).map(([name, values]) => ({
    metadata: metadataOf(name),
    data: Object.fromEntries(Object.entries(values).map(([key, value]) => [key, btoa(value)])),
  }));
  return fakeCluster({
    containers: [{ ...etcdContainer, volumeMounts: names.map((name) => ({ name, mountPath: `/${name}` })) }],
    volumes: names.map((name) => ({ name, secret: { secretName: name, items } })),
    pods: [etcd],
    otherPorts: { 2379: Number(new URL(pod.origin).port) },
    objects: { secrets },
    output: 'json',
  });
}

async function initWith(flags: InitFlags, ...cluster: Parameters<typeof clusterWith>) {
  const { session, written } = await clusterWith(...cluster);
  const verdict = await init(session, { kind: 'StatefulSet', names: ['db'] }, flags);
  return { verdict, admin: (JSON.parse(written.out) as { spec: { admin?: object } }).spec.admin };
}

const named = (key?: string): InitFlags => ({
  caSecret: { flag: '--ca-secret', name: 'roots' },
  clientCertSecret: { flag: '--client-cert-secret', name: 'mine', ...(key !== undefined && { key }) },
});
const roots = { 'a.pem': otherCa.cert, 'b.pem': server.cert, 'c.pem': ca.cert };
const twoPairs = { 'ca.crt': ca.cert, 'ca.key': ca.key, 'a.pem': client.cert, 'b.pem': client.key };

test('init finds TLS, the CA and the client certificate that only a start script names', async () => {
  expect(await initWith({}, pixie)).toEqual({
    verdict: 'healthy',
    admin: {
      scheme: 'HTTPS',
      serverName: 'db.example.com',
      caSecretRef: { name: 'etcd-tls', key: 'root.pem' },
      clientCertificateSecretRef: {
        name: 'etcd-tls',
        certificateKey: 'etcd-client.crt',
        privateKeyKey: 'etcd-client.key',
      },
    },
  });
});

const reissued = { 'ca.crt': otherCa.cert, 'tls.crt': certificate({ name: 'db.example.com', issuer: otherCa }).cert };
const ofOtherName = { ...reissued, 'tls.crt': certificate({ name: 'peer.example.com', issuer: otherCa }).cert };

test.each<[string, Secrets, object | undefined]>([
  ['replaces the one that the server presents', { tls: reissued }, { name: 'tls', key: 'ca.crt' }],
  ['is mounted beside the one that the server presents', { tls: reissued, own: { a: server.cert } }, undefined],
  ['is for another name', { tls: ofOtherName }, undefined],
])('the CA of a certificate that %s', async (_, mounted, expected) => {
  const { verdict, admin } = await initWith({}, mounted);
  expect(verdict).toBe('unknown');
  expect((admin as { caSecretRef?: object }).caSecretRef).toEqual(expected);
});

test('--scheme=HTTP is obeyed', async () => {
  expect(await initWith({ scheme: 'HTTP' }, pixie)).toEqual({ verdict: 'unknown', admin: undefined });
});

test('scan reads those Secrets only with --use-secrets', async () => {
  const [without, allowed] = await Promise.all([clusterWith(pixie), clusterWith(pixie)]);
  expect([await scan(without.session, {}), await scan(allowed.session, { useSecrets: true })]).toEqual([
    'unknown',
    'healthy',
  ]);
  expect(without.written.out).toContain('Pass --use-secrets');
});

test.each<[string, Secrets, (readonly object[])?]>([
  ['the key of a CA', { certs: { 'client-ca.crt': ca.cert, 'client-ca.key': ca.key } }],
  ['a key that the pod does not mount', { certs: pixie['etcd-tls'] ?? {} }, [{ key: 'etcd-client.crt', path: 'a' }]],
])('%s is not borrowed', async (_, mounted, items = []) => {
  expect((await initWith({}, mounted, {}, items)).admin).not.toHaveProperty('clientCertificateSecretRef');
});

test.each([
  ['the usual keys', { ...twoPairs, 'tls.crt': client.cert, 'tls.key': client.key }, undefined, {}],
  [
    'one pair',
    { 'a.pem': client.cert, 'b.pem': client.key, 'c.pem': ca.cert },
    undefined,
    { certificateKey: 'a.pem', privateKeyKey: 'b.pem' },
  ],
  [
    'another name for the private key',
    { 'tls.crt': client.cert, key: client.key },
    undefined,
    { privateKeyKey: 'key' },
  ],
  ['two pairs', twoPairs, 'a.pem', { certificateKey: 'a.pem', privateKeyKey: 'b.pem' }],
])('the flags work on a Secret with %s', async (_, mine, key, fields) => {
  expect(await initWith(named(key), {}, { mine, roots })).toEqual({
    verdict: 'healthy',
    admin: {
      scheme: 'HTTPS',
      serverName: 'db.example.com',
      caSecretRef: { name: 'roots', key: 'c.pem' },
      clientCertificateSecretRef: { name: 'mine', ...fields },
    },
  });
});

test.each([
  [twoPairs, 'several certificates with a private key: ca.crt, a.pem. Pass --client-cert-secret=mine:KEY.'],
  [
    { 'tls.crt': client.cert, key: ca.key },
    'no unencrypted private key for a certificate in its key tls.crt. Its keys: tls.crt, key.',
  ],
  [{ a: client.cert }, 'Key tls.crt of Secret mine is missing or empty. Its keys: a.'],
])('a Secret without exactly one pair is refused (%#)', async (mine, message) => {
  await expect(initWith(named(), {}, { mine, roots })).rejects.toThrow(message);
});

test('a command for a RaftCluster names its certificate', () => {
  const admin = { scheme: 'HTTPS', clientCertificateSecretRef: { name: 'mine', certificateKey: 'a.pem' } };
  const spec = raftClusterSpec.parse({ store: { type: 'Etcd' }, members: [{ statefulSet: 'db' }], admin });
  expect(storeWords(storeArgumentsOf(spec))).toContain('--client-cert-secret=mine:a.pem');
});
