import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';

import { cutOffPods } from '../../../src/cli/diagnosis/network/cut-off.ts';
import { peerPortsOf } from '../../../src/cli/diagnosis/network/peer-ports.ts';
import type { Peer } from '../../../src/cli/diagnosis/network/peers.ts';
import { allows, allowsDns } from '../../../src/cli/diagnosis/network/policy-rules.ts';
import { namesService } from '../../../src/cli/diagnosis/network/service-names.ts';
import type { Report } from '../../../src/cli/diagnosis/report.ts';
import { metadataOf } from '../fakes/fake-cluster.ts';

const spec = { containers: [{ name: 'vault', ports: [{ name: 'internal', containerPort: 8201 }] }] };
const pod = { namespace: 'demo', labels: new Map([['app', 'db']]), ip: '10.1.2.3', spec };
const traffic = { pod, peer: pod, port: 8201 };
const policy = (rules: object) => ({
  metadata: metadataOf('policy'),
  spec: { podSelector: {}, policyTypes: ['Ingress', 'Egress'], ...rules },
});
const named = (name: string) => ({ namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': name } } });
const notIn = { matchExpressions: [{ key: 'kubernetes.io/metadata.name', operator: 'NotIn', values: ['demo'] }] };

test.each<[object[], object[], boolean]>([
  [[], [], true],
  [[], [{ port: 8200 }], false],
  [[], [{ port: 8200 }, { port: 8201 }], true],
  [[], [{ port: 8200, endPort: 8201 }], true],
  [[], [{ port: 8202, endPort: 8300 }], false],
  [[], [{ port: 8201, protocol: 'UDP' }], false],
  [[], [{ protocol: 'TCP' }], true],
  [[], [{ port: 'internal' }], true],
  [[], [{ port: 'http' }], false],
  [[{ podSelector: { matchLabels: { app: 'db' } } }], [], true],
  [[{ podSelector: { matchLabels: { app: 'web' } } }], [], false],
  [[{ namespaceSelector: {} }], [], true],
  [[named('demo')], [], true],
  [[named('other')], [], false],
  [[{ namespaceSelector: notIn }], [], false],
  [[{ namespaceSelector: { matchLabels: { team: 'unknown' } } }], [], true],
  [[{ ...named('demo'), podSelector: { matchLabels: { app: 'web' } } }], [], false],
  [[{ ipBlock: { cidr: '10.0.0.0/8' } }], [], true],
  [[{ ipBlock: { cidr: '8.8.8.8/32' } }], [], false],
  [[{ ipBlock: { cidr: '0.0.0.0/0', except: ['10.1.0.0/16'] } }], [], false],
  [[{ ipBlock: { cidr: 'fd00::/8' } }], [], true],
])('a rule for peers %j and ports %j allows a peer on 8201: %s', (peers, ports, expected) => {
  expect(allows([policy({ ingress: [{ from: peers, ports }] })], 'Ingress', traffic)).toBe(expected);
  expect(allows([policy({}), policy({ egress: [{ to: peers, ports }] })], 'Egress', traffic)).toBe(expected);
});

test('a pod is open in a direction that no policy names, and in the network of its node', () => {
  expect(allows([policy({ policyTypes: ['Ingress'] })], 'Egress', traffic)).toBe(true);
  expect(allows([policy({})], 'Egress', traffic)).toBe(false);
  expect(allows([policy({})], 'Egress', { ...traffic, pod: { ...pod, spec: { hostNetwork: true } } })).toBe(true);
});

test.each<[object, boolean]>([
  [{ ports: [{ port: 53, protocol: 'UDP' }] }, true],
  [{ ports: [{ port: 5353, protocol: 'UDP' }] }, true],
  [{ ports: [{ port: 'dns', protocol: 'UDP' }] }, true],
  [{ ports: [{ port: 53, protocol: 'TCP' }] }, false],
  [{ to: [named('kube-system')] }, true],
  [{ to: [{ podSelector: {} }] }, false],
])('the egress rule %j allows DNS: %s', (rule, expected) =>
  expect(allowsDns([policy({ egress: [rule] })], pod)).toBe(expected),
);

test('an IPv4 block admits exactly the addresses with its prefix, and no text makes it throw', async () => {
  const numberOf = (ip: string) => ip.split('.').reduce((sum, part) => sum * 256 + Number(part), 0);
  const admits = (cidr: string, ip: string) =>
    allows([policy({ ingress: [{ from: [{ ipBlock: { cidr } }] }] })], 'Ingress', { ...traffic, peer: { ...pod, ip } });
  const property = fc.property(fc.ipV4(), fc.ipV4(), fc.nat(32), fc.string(), (network, ip, length, text) => {
    const prefixOf = (address: string) => Math.floor(numberOf(address) / 2 ** (32 - length));
    expect(admits(`${network}/${length}`, ip)).toBe(prefixOf(network) === prefixOf(ip));
    expect(admits(`x${text}`, ip)).toBe(true);
  });
  await fc.assert(property, { seed: 1 });
});

test.each<[string, string, boolean]>([
  ['http://$(POD_NAME).etcd:2380', 'etcd', true],
  ['etcd-0=http://etcd-0.etcd.demo.svc:2380', 'etcd', true],
  ['http://$HOSTNAME.etcd:2380', 'etcd', true],
  ['etcd --data-dir=/var/lib/etcd --name=etcd-0', 'etcd', false],
  ['http://etcd-0.etcd-peers:2380', 'etcd', false],
  ['-disco-config={"name":"etcd-headless"}', 'etcd-headless', true],
  ['etcd-0.other-etcd-headless', 'etcd-headless', false],
])('%s names Service %s of StatefulSet etcd: %s', (text, service, expected) =>
  expect(namesService(text, service, 'etcd')).toBe(expected),
);

test('a Vault pod needs the API port of its peers only to join', () => {
  const portsOf = (isJoining: boolean) => peerPortsOf({ spec, isJoining } as unknown as Peer, 'Vault');
  expect([portsOf(false), portsOf(true)]).toEqual([[8201], [8201, 8200]]);
});

/** db-0 and db-1 are live, and db-2 has been starting for a minute. */
test.each<[string, { state?: string; cause?: string; pod?: object; role?: string }, boolean]>([
  ['is not live', {}, true],
  ['cannot join a leader', { cause: 'VaultUninitialized' }, true],
  ['has been silent since it started', { cause: 'PodSilent' }, true],
  ['exits, and logs a peer that it cannot resolve', { cause: 'PeerUnresolved', pod: { startedAt: undefined } }, true],
  ['takes a stream offline', { cause: 'StreamsOffline' }, true],
  ['is live', { state: 'live' }, false],
  ['is sealed', { state: 'sealed' }, false],
  ['has a known cause', { cause: 'MarkedRemoved' }, false],
  ['hangs', { cause: 'PodSilent', pod: { startingSince: undefined } }, false],
  ['is Ready and was not read', { state: 'unknown', pod: { ready: true } }, false],
  ['does not run', { pod: { startedAt: undefined } }, false],
  ['is too few for a quorum', { role: 'voter' }, false],
])(
  'whether a pod may be cut off if it %s',
  (_, { state = 'not live', cause = 'InRange', pod: facts, role = 'leader' }, expected) => {
    const members = [
      { name: 'db-0', pod: 'db-0', state: 'live', role },
      { name: 'db-2', pod: 'db-2', state },
    ];
    const report = { members, quorum: 2, findings: [{ source: 'Member', cause, subjects: ['db-2'] }] };
    const peer = { name: 'db-2', ready: false, startedAt: 0, startingSince: 0, ...facts };
    expect(cutOffPods(report as unknown as Report, [peer as Peer], 60_000).has('db-2')).toBe(expected);
  },
);
