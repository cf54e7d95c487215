import { expect, test } from '@jest/globals';

import type { StoreType } from '../../../src/api/stores.ts';
import { status } from '../../../src/cli/commands/status.ts';
import { compareIdentities } from '../../../src/cli/diagnosis/identity/compare.ts';
import type { StoredIdentity } from '../../../src/cli/diagnosis/identity/compare.ts';
import type { PresentIdentity } from '../../../src/cli/diagnosis/identity/present.ts';
import type { Pod } from '../../../src/cli/kube/snapshot.ts';
import type { ReportData } from '../../../src/cli/report/data.ts';
import { peerIdOf } from '../../../src/stores/nats/peer-id.ts';
import type { Responder } from '../fakes/fake-cluster.ts';
import { etcdContainer, fakeCluster } from '../fakes/fake-cluster.ts';

const pod = { name: 'db-2', subdomain: 'peers', ip: '10.0.0.9', ready: true } as Pod;
const member = { id: 'db-2', name: 'db-2', address: '', pod: 'db-2', runsIn: undefined, isHeard: false };

function changes(store: StoreType, stored: readonly Partial<StoredIdentity>[], present: Partial<PresentIdentity>) {
  const members = stored.map((each) => ({ ...member, ...each }));
  const pods = [{ pod, container: 'db', name: undefined, address: undefined, ...present }];
  return compareIdentities(store, members, pods).map(({ before, after }) => `${before} ${after}`);
}

test.each([
  ['10.0.0.1:2380', '10.0.0.9:2380', true],
  ['[fd00::1]:2380', 'db-2.peers:2380', true],
  ['db-2.old.demo.svc:2380', 'db-2.peers.demo.svc:2380', true],
  ['10.0.0.9:2380', 'db-2.peers:2380', false],
  ['db-2.peers.demo.svc:2380', 'db-2.peers:2380', false],
  ['db-2.peers.other.svc:2380', 'db-2.peers.demo.svc:2380', false],
  ['db-2.example.com:2380', 'db-2.peers.demo:2380', false],
  ['192.0.2.1:2380', '192.0.2.2:2380', false],
])('a member at %s whose pod advertises %s has moved: %s', (before, after, hasMoved) => {
  expect(changes('Etcd', [{ address: before }], { address: `http://${after}` })).toEqual(
    hasMoved ? [`${before} ${after}`] : [],
  );
});

test('a member that the leader hears from is local only if its pod responds as it', () => {
  const [heard, present] = [{ address: '10.0.0.1:2380', isHeard: true }, { address: '10.0.0.9:2380' }];
  expect(changes('Etcd', [heard], present)).toEqual([]);
  expect(changes('Etcd', [{ ...heard, runsIn: 'db-2' }], present)).toHaveLength(1);
});

test('a member without a pod belongs to a Ready pod without a member, unless another is left over', () => {
  const [orphan, present] = [{ address: '10.0.0.1:8201', pod: undefined }, { address: '10.0.0.9:8201' }];
  expect(changes('Vault', [orphan], present)).toHaveLength(1);
  expect(changes('Vault', [orphan, orphan], present)).toEqual([]);
  expect(changes('Vault', [orphan], { ...present, pod: { ...pod, ready: false } })).toEqual([]);
});

test.each<readonly [string, Partial<StoredIdentity>, readonly string[]]>([
  ['is known only by the hash of the old name', { id: peerIdOf('db-2') }, ['db-2 eu-db-2']],
  ['had another prefix', { id: peerIdOf('a-db-2'), name: 'a-db-2', pod: 'db-2' }, ['a-db-2 eu-db-2']],
  ['is still heard', { id: peerIdOf('db-2'), isHeard: true }, []],
  ['belongs to another region', { id: peerIdOf('us-db-2'), name: 'us-db-2' }, []],
  ['has the present name', { id: peerIdOf('eu-db-2'), pod: 'db-2' }, []],
])('a NATS server that %s', (_, stored, expected) => {
  expect(changes('Nats', [{ name: '', pod: undefined, ...stored }], { name: 'eu-db-2' })).toEqual(expected);
});

test.each(['Arc', 'Rqlite', 'Weaviate'] as const)('a new node ID is recognised on %s', (store) => {
  expect(changes(store, [{}], { name: 'new-2' })).toEqual(['db-2 new-2']);
});

test.each([
  ['two of three have moved', 3, 2, 'QuorumLost RecoverData'],
  ['one of three has moved', 3, 1, 'Remark '],
  ['two have moved, and the third is scaled away', 2, 2, 'Remark '],
])(
  'without a leader, a recovery is advised only if the moves explain that: %s',
  async (_, replicas, moved, expected) => {
    const members = [0, 1, 2].map((ordinal) => ({
      ID: `${ordinal + 1}`,
      name: `db-${ordinal}`,
      peerURLs: [`http://127.0.${ordinal < moved ? 9 : 0}.${ordinal + 1}:2380`],
    }));
    const pods = members.slice(0, replicas).map(({ ID }): Responder => () => {
      const header = { cluster_id: '1', member_id: ID, raft_term: '3' };
      return [200, { header, version: '3.7.3', raftTerm: '3', raftIndex: '9', members }];
    });
    const env = [{ name: 'IP', valueFrom: { fieldRef: { fieldPath: 'status.podIP' } } }];
    const containers = [{ ...etcdContainer, env, args: ['--initial-advertise-peer-urls=http://$(IP):2380'] }];
    const { session, written } = await fakeCluster({ containers, pods, output: 'json' });
    await status(session, { kind: 'StatefulSet', names: ['db'] }, {});
    const found = (JSON.parse(written.out) as ReportData).findings.filter(({ cause }) => cause === 'PodIpsChanged');
    expect(found.map(({ source, steps }) => `${source} ${steps.map(({ kind }) => kind).join()}`)).toEqual([expected]);
  },
);
