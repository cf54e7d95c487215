import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';

import { raftClusterSpec } from '../../../src/api/raftcluster.ts';
import type { ReadResult } from '../../../src/membership/model/evidence.ts';
import { matchByAddress } from '../../../src/membership/model/peer-address.ts';
import { settingsOf } from '../../../src/membership/model/settings.ts';
import { FakeStore } from '../../controller/fakes/fake-store.ts';

type Listed = readonly (readonly [name: string, address: string])[];

/** The response of the first member. */
function responseOf(listed: Listed, memberId = 'id0'): ReadResult {
  const configuration = listed.map(([name, address], n) => ({
    id: `id${n}`,
    name,
    address,
    suffrage: 'Voter' as const,
  }));
  return { kind: 'view', view: new FakeStore().view(memberId, { name: listed[0]?.[0] ?? '', configuration }) };
}

function settingsFor(sets: readonly string[], memberId = '{pod}') {
  const members = sets.map((statefulSet) => ({ statefulSet, memberId }));
  return settingsOf('db', raftClusterSpec.parse({ store: { type: 'Etcd' }, members }));
}

/** The node's own name, then the names of all members. */
function namesIn(listed: Listed, pod = 'etcd-0', settings = settingsFor(['etcd'])) {
  const result = matchByAddress(responseOf(listed), pod, settings);
  return result.kind === 'view' ? [result.view.name, result.view.configuration.map(({ name }) => name)] : result;
}

const own = ['worker-a', 'etcd-0.etcd.db.svc:2380'] as const;

test.each(['.etcd.db.svc:2380', '.etcd.db.svc.cluster.local.:2380', '.etcd', ':2380', ''])(
  'members named after their nodes are matched by the address POD%s',
  (rest) =>
    expect(
      namesIn([
        ['worker-a', `etcd-0${rest}`],
        ['worker-b', `etcd-11${rest}`],
      ]),
    ).toEqual(['etcd-0', ['etcd-0', 'etcd-11']]),
);

test.each([
  ['one Service', 'peers', 'peers'],
  ['a Service each', 'east-headless', 'west-headless'],
  ['the Service of the first', 'east', 'east'],
])('members named after their StatefulSets are matched with %s', (_, first, second) => {
  const listed = [
    ['east', `east-0.${first}.db.svc:2380`],
    ['west', `west-0.${second}.db.svc:2380`],
  ] as const;
  expect(namesIn(listed, 'east-0', settingsFor(['east', 'west']))).toEqual(['east-0', ['east-0', 'west-0']]);
});

test('a matched member gets the name that the template gives', () =>
  expect(namesIn([own], 'etcd-0', settingsFor(['etcd'], '{pod}.{namespace}'))).toEqual(['etcd-0.db', ['etcd-0.db']]));

test.each([
  ['in another namespace', 'far', 'etcd-1.etcd.other.svc:2380'],
  ['in another Kubernetes cluster', 'far', 'etcd-1.etcd.db.svc.eu.local:2380'],
  ['behind another Service', 'far', 'etcd-1.backup.db.svc:2380'],
  ['of another StatefulSet', 'far', 'backup-1.etcd.db.svc:2380'],
  ['at an IP address', 'far', '10.0.0.1:2380'],
  ['whose name the template matches to another pod', 'etcd-2', 'etcd-1.etcd.db.svc:2380'],
  ['whose name is derived from its pod’s', 'etcd-1-4711', 'etcd-1.etcd.db.svc:2380'],
])('a member %s keeps its name', (_, name, address) =>
  expect(namesIn([own, [name, address]])).toEqual(['etcd-0', ['etcd-0', name]]),
);

test('nothing is matched unless the node lists itself at the queried pod', () => {
  const settings = settingsFor(['etcd']);
  const failure = { kind: 'failed', failure: 'timeout', message: '' } as const;
  const fitting = responseOf([['etcd-1', 'etcd-1.etcd']]);
  for (const result of [responseOf([own]), responseOf([own], 'unlisted'), fitting, failure])
    expect(matchByAddress(result, 'etcd-1', settings)).toBe(result);
});

test('an address outside the domain of the queried pod is never matched', async () => {
  const part = fc.constantFrom('etcd', '-', '1', '.', ':', 'db', 'svc', '2380', '[', '\n');
  const address = fc.string({ unit: part }).map((rest) => `etcd-1${rest}`);
  await fc.assert(
    fc.property(address, (text) => {
      fc.pre(!text.includes('.etcd.db.svc'));
      expect(namesIn([own, ['far', text]])).toEqual(['etcd-0', ['etcd-0', 'far']]);
    }),
    { numRuns: 300, seed: 1 },
  );
});

const withPeer = (home: string, peer: string) =>
  namesIn([
    ['etcd-0', `etcd-0${home}`],
    ['etcd-3', `etcd-3${peer}`],
  ]);

test.each([
  ['.peers:2380', '.peers.other'],
  ['.peers:2380', '.peers.other.svc'],
  ['.peers.db:2380', '.peers.other'],
  ['.peers.db.svc:2380', '.peers.other.svc.cluster.local'],
  ['.db.svc:2380', '.other.svc'],
  ['.peers.db.svc.us.local:2380', '.peers.db.svc.eu.local'],
  ['.peers.db.svc.cluster.local:2380', '.peers.db.svc.eu.local'],
])('seen from POD%s, a member with the name of a local pod at POD%s is not that pod', (home, peer) =>
  expect(withPeer(home, `${peer}:2380`)).toEqual(['etcd-0', ['etcd-0', `etcd-3${peer}`]]),
);

test.each([
  ['.peers:2380', '.peers.db:2380'],
  ['.peers:2380', '.peers.db.svc.corp.local.:2380'],
  ['.peers.db.svc:2380', '.peers:2380'],
  ['.peers.db.svc.corp.local:2380', '.peers.db.svc.cluster.local:2380'],
  ['.peers.db.svc.corp.local:2380', '.peers.DB.svc:2380'],
  ['.example.com:2380', '.example.com:2381'],
  ['.zone-a.example.com:2380', '.zone-b.example.com:2380'],
  // A virtual cluster translates the namespace.
  ['.peers.virtual.svc:2380', '.peers.virtual.svc.cluster.local:2380'],
])('seen from POD%s, the member at POD%s is a local pod', (home, peer) =>
  expect(withPeer(home, peer)).toEqual(['etcd-0', ['etcd-0', 'etcd-3']]),
);

test('a name of three labels that does not start with a pod is not read as a namespace', () =>
  expect(
    namesIn([
      ['etcd-0', 'etcd-0.peers:2380'],
      ['etcd-3', 'host-3.example.com:2380'],
    ]),
  ).toEqual(['etcd-0', ['etcd-0', 'etcd-3']]));

test('a Service in another namespace is foreign under any name', () =>
  expect(
    namesIn([
      ['etcd-0', 'etcd-0.peers:2380'],
      ['etcd-3', 'gateway.other.svc:2380'],
    ]),
  ).toEqual(['etcd-0', ['etcd-0', 'gateway.other.svc']]));
