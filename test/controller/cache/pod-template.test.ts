import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';

import { startupIn } from '../../../src/controller/cache/pod-template.ts';
import type * as k8s from '../../../src/kube/models.ts';
import { etcdCluster } from '../../testbed/etcd-cluster.ts';
import type { EtcdStartup } from '../../testbed/etcd-startup.ts';

const list = 'e-0=http://e-0.e:2380,e-1=http://e-1.e:2380';
const peers = ['e-0', 'e-1'];
const bootstraps = { kind: 'bootstraps' };
const bootstrapsListed = { kind: 'bootstraps', only: peers };
const joins = { kind: 'joinsFixedPeers', peers };

const env = (variables: Readonly<Record<string, string>>) =>
  Object.entries(variables).map(([name, value]) => ({ name, value }));
const etcd = (...args: readonly string[]) => ({ command: ['/usr/local/bin/etcd'], args });
const script = (text: string) => ({ command: ['sh', '-c', text] });
const listed = { ETCD_INITIAL_CLUSTER: list };
const inState = (state: string) => env({ ...listed, ETCD_INITIAL_CLUSTER_STATE: state });
const fromConfigMap = { valueFrom: { configMapKeyRef: { name: 'etcd', key: 'key' } } };

test.each<[what: string, container: object, expected: object | undefined]>([
  ['etcd with state new', etcd(`--initial-cluster=${list}`, '--initial-cluster-state=new'), bootstraps],
  ['etcd with the default state', etcd(`--initial-cluster=${list}`), bootstraps],
  ['etcd without a peer list', { args: ['etcd'] }, bootstraps],
  ['etcd with state existing', etcd(`--initial-cluster=${list}`, '--initial-cluster-state=existing'), joins],
  [
    'separate values and single dashes',
    etcd('-initial-cluster', `${list},`, '-initial-cluster-state', 'existing'),
    joins,
  ],
  [
    'a repeated flag',
    { ...etcd('--initial-cluster-state=new', '--initial-cluster-state=existing'), env: env(listed) },
    joins,
  ],
  ['etcd configured by variables', { ...etcd(), env: inState('existing') }, joins],
  ['an empty variable', { ...etcd(), env: inState('') }, bootstraps],
  [
    'flags that refer to variables',
    {
      ...etcd('--initial-cluster=$(PEERS)', '--initial-cluster-state=$(STATE)'),
      env: env({ A: list, PEERS: '$(A)', STATE: 'existing' }),
    },
    joins,
  ],
  [
    'a peer list from a ConfigMap',
    { ...etcd('--initial-cluster-state=existing'), env: [{ name: 'ETCD_INITIAL_CLUSTER', ...fromConfigMap }] },
    { kind: 'joinsFixedPeers' },
  ],
  [
    'a state from a ConfigMap',
    { ...etcd(), env: [{ name: 'ETCD_INITIAL_CLUSTER_STATE', ...fromConfigMap }] },
    undefined,
  ],
  ['envFrom and no state', { ...etcd(), envFrom: [{ configMapRef: { name: 'etcd' } }] }, undefined],
  ['a configuration file', etcd('--config-file=/etc/etcd.yaml'), undefined],
  ['DNS discovery', etcd('--discovery-srv=etcd'), undefined],
  ['a proxy', etcd('grpc-proxy', 'start'), undefined],
  ['an entry point with a peer list', { env: env(listed) }, bootstrapsListed],
  ['a script that only starts etcd', script(`exec etcd --initial-cluster "${list}"`), bootstrapsListed],
  [
    'a script that computes the list',
    script('exec etcd --initial-cluster ${PEERS} --initial-cluster-state new'),
    bootstraps,
  ],
  ['a script that chooses the state', script('[ -f a ] && s=existing; etcd --initial-cluster-state $s'), undefined],
  ['a script file with state new', { command: ['/start.sh'], env: inState('new') }, bootstrapsListed],
  ['a script file without a state', { command: ['/start.sh'], env: env(listed) }, undefined],
  ['another program', { command: ['arc'], args: ['--seeds=arc-0'] }, undefined],
])('recognises %s', (_, container, expected) => {
  const sidecar = { command: ['exporter'] };
  expect(startupIn({ containers: [sidecar, container] })).toEqual(expected);
});

test.each<[EtcdStartup, string | undefined]>([
  [{ startup: 'sample' }, 'addsItself'],
  [{ startup: 'sample', addsItself: false }, undefined],
  [{ startup: 'readdsItself' }, 'repairsItself'],
  [{ startup: 'fixedList' }, 'bootstraps'],
  [{ startup: 'listFromReplicas', clusterState: 'existing' }, 'joinsFixedPeers'],
])('classifies the StatefulSet that the test bed runs with %j', (options, kind) => {
  const [, set] = etcdCluster({ namespace: 'db', name: 'etcd', replicas: 3, ...options });
  expect(startupIn((set as k8s.StatefulSet).spec?.template?.spec)?.kind).toBe(kind);
});

test('finds the same peers however the flag is spelled, and keeps nothing of their URLs', async () => {
  const names = fc.uniqueArray(fc.stringMatching(/^[a-z][a-z0-9-]{0,12}$/), { minLength: 1, maxLength: 7 });
  const spelling = fc.record({
    dashes: fc.constantFrom('-', '--'),
    isSplit: fc.boolean(),
    end: fc.constantFrom('', ','),
  });
  const property = fc.property(names, spelling, (members, { dashes, isSplit, end }) => {
    const value = members.map((name) => `${name}=https://user:secret@${name}:2380`).join(',') + end;
    const flag = isSplit ? [`${dashes}initial-cluster`, value] : [`${dashes}initial-cluster=${value}`];
    const containers = [etcd('--initial-cluster-token=t', ...flag, '--initial-cluster-state=existing')];
    expect(startupIn({ containers })).toEqual({ kind: 'joinsFixedPeers', peers: members });
  });
  await fc.assert(property, { seed: 1, numRuns: 200 });
});

test('accepts any JSON as a container', async () => {
  const container = fc.dictionary(fc.constantFrom('command', 'args', 'env', 'envFrom'), fc.jsonValue({ maxDepth: 2 }));
  const property = fc.property(container, (value) => startupIn({ containers: [value as k8s.Container] }) === undefined);
  await fc.assert(property, { seed: 1, numRuns: 200 });
});

test('bounds the expansion of variables that double each other', () => {
  const doubling = Array.from({ length: 64 }, (_, n) => ({ name: `V${n + 1}`, value: `$(V${n})$(V${n})` }));
  expect(startupIn({ containers: [{ ...etcd('--name=$(V64)'), env: doubling }] })).toEqual(bootstraps);
});
