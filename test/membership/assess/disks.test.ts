import { expect, test } from '@jest/globals';

import { disksOfInterest } from '../../../src/membership/assess/storage.ts';
import { buildRaftState } from '../../../src/membership/views/raft-state.ts';
import type { Cluster } from '../cluster.ts';
import { afterLoss, onDisks } from '../lost-disk.ts';

/** What has to be read before a pass: pods, and volumes by name. */
function interestOf(world: Cluster) {
  const facts = world.observe();
  const settings = world.settings();
  const { pods, volumes } = disksOfInterest(facts, settings, buildRaftState(facts, settings, world.now().monotonic));
  return [...pods, ...volumes.map(({ name }) => name)];
}

test.each<[when: string, expected: readonly string[], given: () => Cluster]>([
  ['at rest', [], onDisks],
  ['when a member lives in a new pod', ['arc-1'], () => onDisks().pod('arc-1', { uid: 'new' })],
  ['when one does not answer from its new pod', ['arc-4', 'pv-arc-4'], afterLoss],
  ['while nobody leads', [], () => afterLoss().leader(undefined)],
  ['where nobody asked', [], () => afterLoss().spec({ removal: {} })],
  ['when a member belongs to no pod', [], () => onDisks().member('stranger')],
])('%s the disks of %j are looked into', (_, expected, given) => {
  expect(interestOf(given())).toEqual(expected);
});

test('at first those of everybody', () => {
  const world = onDisks();
  world.status = {};
  expect(interestOf(world)).toHaveLength(5);
});
