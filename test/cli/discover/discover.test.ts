import { X509Certificate } from 'node:crypto';

import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';

import { deriveMemberId } from '../../../src/cli/discover/manifest.ts';
import { isTrustAnchor, serverNameIn } from '../../../src/cli/discover/tls.ts';
import { groupOf, groupsIn } from '../../../src/cli/discover/workloads.ts';
import { memberNameFor } from '../../../src/membership/model/identity.ts';
import { certificate } from '../../ports/self-signed.ts';

const seeded = { seed: 1, numRuns: 300 };

function set(name: string, ...containers: readonly object[]) {
  return {
    metadata: { name, namespace: 'demo', uid: name, resourceVersion: '1' },
    spec: { template: { spec: { containers } } },
  };
}

function container(image: string, args: readonly string[] = [], values: Readonly<Record<string, string>> = {}) {
  return { image, args, env: Object.entries(values).map(([name, value]) => ({ name, value })) };
}

const agent = container('hashicorp/vault:2.0', ['agent', '-config=/x'], { VAULT_ADDR: 'https://vault:8200' });

test.each([
  [container('registry.example.com:5000/etcd@sha256:0'), { type: 'Etcd' }],
  [
    container('etcd', ['--listen-client-urls=http://127.0.0.1:1,https://0.0.0.0:2479']),
    { hints: { port: 2479, isTls: true } },
  ],
  [
    container('rqlite/rqlite:10', ['-http-addr', '0.0.0.0:443', '-http-cert=/c']),
    { type: 'Rqlite', hints: { port: 443, isTls: true } },
  ],
  [
    container('hashicorp/vault', ['vault server -config=/x'], { VAULT_ADDR: 'https://[::1]:8300/' }),
    { type: 'Vault', hints: { port: 8300, isTls: true } },
  ],
  [container('openbao/openbao', ['bao server'], { VAULT_CLUSTER_ADDR: 'https://x:8201' }), { type: 'OpenBao' }],
  [
    container('weaviate', ['--port', '8081'], { CLUSTER_GOSSIP_BIND_PORT: '7100' }),
    { type: 'Weaviate', hints: { port: 7101, restPort: 8081 } },
  ],
  [
    container('private', [], { ARC_CLUSTER_ENABLED: 'true', ARC_SERVER_PORT: '9000', ARC_SERVER_TLS_ENABLED: 'true' }),
    { type: 'Arc', hints: { port: 9000, isTls: true } },
  ],
])('recognises %j behind a sidecar', (server, expected) => {
  expect(groupsIn([set('store', agent, server)])).toMatchObject([[expected]]);
});

test.each([
  [agent],
  [container('postgres:18')],
  [container('etcd', ['sleep', 'infinity'])],
  [container('etcd', ['sh', '-c', 'while true; do etcdctl --endpoints etcd snapshot save /var/lib/etcd ; done'])],
  [container('etcd', ['/scripts/defrag.sh'], { ETCDCTL_ENDPOINTS: 'http://etcd:2379' })],
  [container('rqlite', ['rqlite', '-H', 'db'])],
  [container('weaviate', ['tail', '-f', '/dev/null'])],
  [container('etcd', ['etcd', 'grpc-proxy', 'start'])],
  [container('etcd-backup', [], { ETCD_ENDPOINTS: 'http://etcd:2379' })],
])('%j is not recognised as a store without --store', (other) => {
  const target = { namespace: 'demo', names: ['app'] };
  expect(groupsIn([set('app', other)])).toEqual([]);
  expect(() => groupOf([set('app', other)], target, undefined)).toThrow('pass --store=');
  expect(groupOf([set('app', other)], target, 'Etcd')).toMatchObject([{ type: 'Etcd' }]);
});

test.each([
  [container('etcd', ['sleep', 'infinity'])],
  [container('etcd', ['sh', '-c', 'etcdctl defrag'], { ETCD_ON_K8S: 'yes' })],
  [container('backup', [], { ETCD_INITIAL_CLUSTER: 'a=http://a:2380' })],
])('the sidecar %j does not hide the server', (sidecar) => {
  const server = container('etcd', ['etcd', '--listen-client-urls=https://0.0.0.0:2479']);
  expect(groupsIn([set('db', sidecar, server)])).toMatchObject([[{ hints: { port: 2479, isTls: true } }]]);
});

test.each([
  [container('etcd', ['/bin/sh', '-ec', 'cd /data\nexec /usr/local/bin/etcd --name a'])],
  [container('etcd', ['/scripts/run.sh'])],
  [{ ...container('etcd', ['/launcher']), ports: [{ containerPort: 2379 }] }],
])('%j is an etcd server', (server) => expect(groupsIn([set('db', server)])).toMatchObject([[{ type: 'Etcd' }]]));

test('groups read-only rqlite nodes with their voters, and another release separately', () => {
  const rqlite = (release: string, ...args: readonly string[]) =>
    container('rqlite', [`-disco-config={"name":"${release}"}`, ...args]);
  const sets = [set('a-readonly', rqlite('a', '-raft-non-voter=true')), set('a', rqlite('a')), set('b', rqlite('b'))];
  expect(groupsIn(sets).map((group) => group.map((each) => each.set.name))).toEqual([['a', 'a-readonly'], ['b']]);
});

test('a pod template of any shape is read without an error', async () => {
  const keys = ['image', 'args', 'command', 'env', 'envFrom', 'volumeMounts'];
  const shapes = fc.dictionary(
    fc.constantFrom(...keys),
    fc.oneof(fc.jsonValue({ maxDepth: 2 }), fc.constantFrom('etcd', 'rqlite')),
  );
  await fc.assert(
    fc.property(shapes, (shape) => groupsIn([set('a', shape)]).length <= 1),
    seeded,
  );
});

test('a derived memberId also yields the IDs of deleted pods', async () => {
  const text = fc.stringMatching(/^[a-z0-9.-]{0,6}$/);
  await fc.assert(
    fc.property(text, fc.constantFrom('{pod}', '{ordinal}'), text, fc.nat(20), (prefix, placeholder, suffix, start) => {
      const idOf = (template: string, ordinal: number) => memberNameFor(template, { set: 'db-1', ordinal }, 'demo');
      const template = prefix + placeholder + suffix;
      const pods = [start, start + 1].map((ordinal) => ({ ordinal, member: idOf(template, ordinal) }));
      const derived = deriveMemberId('db-1', 'demo', pods) ?? '';
      for (const ordinal of [0, 7, 30]) expect(idOf(derived, ordinal)).toBe(idOf(template, ordinal));
    }),
    seeded,
  );
});

test.each([[['db-1', 'db-2']], [['db-0-17', 'db-1-23']], [['3f0a9c']], [['db-0\n']]])(
  'derives no memberId from %j',
  (members) => {
    expect(
      deriveMemberId(
        'db',
        'demo',
        members.map((member, ordinal) => ({ ordinal, member })),
      ),
    ).toBeUndefined();
  },
);

test.each([
  ['*.db.demo.svc', '{pod}.db.demo.svc'],
  ['db-0.db', '{pod}.db'],
  ['db.example.com', 'db.example.com'],
  ['*.db', undefined],
  [undefined, undefined],
])('a certificate for %s is verified as %s', (name, expected) => {
  const { cert } = certificate(name === undefined ? {} : { name });
  expect(serverNameIn(new X509Certificate(cert), { name: 'db-0', subdomain: 'db', namespace: 'demo' })).toBe(expected);
});

test('only the CA that signed the server certificate is chosen', () => {
  const [issuer, other] = [certificate(), certificate()];
  const chain = [new X509Certificate(certificate({ name: 'db', issuer }).cert)];
  expect([other.cert + issuer.cert, other.cert, 'text'].map((bundle) => isTrustAnchor(bundle, chain))).toEqual([
    true,
    false,
    false,
  ]);
});

const zoned = (name: string, ...hosts: readonly string[]) =>
  set(name, container('etcd', [`--initial-cluster=${hosts.map((host) => `${host}=http://${host}:2380`).join(',')}`]));
const listing = (namespace: string, ...names: readonly string[]) => ({
  metadata: { name: 'db', namespace, uid: 'db', resourceVersion: '1' },
  spec: { members: names.map((statefulSet) => ({ statefulSet })) },
});

test.each([
  ['the same peer list', ['a', 'b', 'c'].map((name) => zoned(name, 'a-0.db', 'b-0.db', 'c-0.db')), [], ['a b c']],
  ['a Service for each member', [zoned('a', 'a'), zoned('b', 'a.demo.svc', 'b.demo.svc')], [], ['a b']],
  ['a chain of peers', [zoned('a'), zoned('b', 'c-0.db'), zoned('c', 'a-0.db.$(NAMESPACE).svc')], [], ['a b c']],
  ['a RaftCluster that lists two', [zoned('a'), zoned('b'), zoned('c')], [listing('demo', 'a', 'c')], ['a c', 'b']],
  ['peers of another namespace', [zoned('a', 'b-0.db.other.svc'), zoned('b')], [], ['a', 'b']],
  ['equal lists of one local peer', [zoned('a', 'localhost'), zoned('b', 'localhost')], [], ['a', 'b']],
  ['a RaftCluster of another namespace', [zoned('a'), zoned('b')], [listing('other', 'a', 'b')], ['a', 'b']],
])('StatefulSets of etcd with %s', (_, sets, raftClusters, expected) => {
  const namesIn = (group: ReturnType<typeof groupOf>) => group.map((each) => each.set.name).join(' ');
  expect(groupsIn(sets, raftClusters).map(namesIn)).toEqual(expected);
  expect(namesIn(groupOf(sets, { namespace: 'demo', names: ['a'] }, undefined, raftClusters))).toBe(expected[0]);
});
