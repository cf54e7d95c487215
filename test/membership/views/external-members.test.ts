import { expect, test } from '@jest/globals';

import { withoutExternal } from '../../../src/membership/views/external-members.ts';
import { cluster } from '../cluster.ts';
import type { Cluster } from '../cluster.ts';

/** Three pods whose members have addresses in `domain`, and a member `arc-3` at `address`. */
function withMemberAt(domain: string, address: string): Cluster {
  const world = cluster().set('arc').voters(3);
  for (const name of ['arc-0', 'arc-1', 'arc-2']) world.member(name, 'Voter', `${name}${domain}:2380`);
  return world.member('arc-3', 'Voter', address);
}

function nameOfLast(world: Cluster): string | undefined {
  const facts = world.observe();
  const [first] = withoutExternal(facts.readings, facts, world.settings());
  return first?.result.kind === 'view' ? first.result.view.configuration.at(-1)?.name : undefined;
}

test.each([
  ['.peers', 'arc-3.eu.example.com'],
  ['.peers', 'raft.example.com'],
  ['.peers', 'arc-3.peers.db.svc.clusterset.local'],
  ['.peers.db.svc', 'arc-3.west.peers.db.svc.clusterset.local'],
  ['.east.peers.db.svc.clusterset.local', 'arc-3.west.peers.db.svc.clusterset.local'],
  ['.us.example.com', 'arc-3.eu.example.com'],
])('beside pods in %s, the member at %s is external', (domain, host) => {
  expect(nameOfLast(withMemberAt(domain, `${host}:2380`))).toBe(host);
});

test.each([
  ['.peers', ''],
  ['.peers', '10.0.0.7:2380'],
  ['.peers', '[fd00::7]:2380'],
  ['.peers', 'arc-3:2380'],
  ['.peers', 'arc-3.peers.db:2380'],
  ['.peers', 'arc-3.peers.db.svc:2380'],
  ['.us.example.com', 'arc-3.peers.db.svc.cluster.local.:2380'],
  ['.us.example.com', 'ARC-3.US.example.com:2380'],
  ['.peers.db.svc.corp.internal', 'arc-3.others.db.svc.corp.internal:2380'],
  ['.east.peers.db.svc.clusterset.local', 'arc-3.east.peers.db.svc.clusterset.local:2380'],
])('beside pods in %s, the member at "%s" may be local', (domain, address) => {
  expect(nameOfLast(withMemberAt(domain, address))).toBe('arc-3');
});

test.each<[string, (world: Cluster) => Cluster]>([
  ['its pod is desired', (world) => world.scale('arc', 4).hangs('arc-3')],
  ['its pod still responds', (world) => world.terminating('arc-3').hangs('arc-1')],
  ['no pod is desired', (world) => world.scale('arc', 0).pod('arc-0')],
])('a member with an external address keeps its name while %s', (_, change) => {
  expect(nameOfLast(change(withMemberAt('.peers', 'arc-3.eu.example.com:2380')))).toBe('arc-3');
});

test('a dead member that moves to an external address is no longer reported as dead', () => {
  const world = withMemberAt('.us.example.com', 'arc-3.us.example.com:2380').spec({ removal: { mode: 'Observe' } });
  const row = () => world.reconcile().status.members?.find(({ id }) => id === 'arc-3');
  world.polledFor(61_000);
  expect(row()).toMatchObject({ reason: 'ObserveOnly' });

  const facts = world.member('arc-3', 'Voter', 'arc-3.eu.example.com:2380').observe();
  const [first] = withoutExternal(facts.readings, facts, world.settings());
  world.configuration = first?.result.kind === 'view' ? [...first.result.view.configuration] : [];
  expect(row()).toMatchObject({ reason: 'Unmanaged' });
  expect(row()?.dead).toBeUndefined();
});
