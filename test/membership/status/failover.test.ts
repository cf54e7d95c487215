import { expect, test } from '@jest/globals';

import { newMemory } from '../../../src/membership/state/memory.ts';
import { scaledDown } from '../cluster.ts';
import type { Cluster } from '../cluster.ts';

function withDeadVoters(): Cluster {
  const world = scaledDown().spec({ removal: { mode: 'Observe' } });
  world.settled().reconcile();
  return world;
}

function afterFailover(world: Cluster): Cluster {
  world.memory = newMemory(world.memory.uid, world.monotonic, 0);
  return world;
}

function health(world: Cluster) {
  const { conditions = [] } = world.reconcile().status;
  return conditions
    .filter(({ type }) => type === 'Ready' || type === 'MembersInSync')
    .map(({ status, reason, lastTransitionTime }) => `${status} ${reason} ${lastTransitionTime}`);
}

test('dead voters keep Ready and MembersInSync False across any number of failovers', () => {
  const world = withDeadVoters();
  const before = health(world);
  expect(before).toEqual([expect.stringMatching(/^False DeadVoterPending/), expect.stringMatching(/^False /)]);
  for (let round = 0; round < 3; round++) {
    expect(health(afterFailover(world.after(5000)))).toEqual(before);
    expect(health(world.after(5000))).toEqual(before);
  }
});

test('they also do after an upgrade from a version that did not mark dead members', () => {
  const world = withDeadVoters();
  const before = health(world);
  world.status = { ...world.status, members: world.status.members?.map(({ dead: _dead, ...row }) => row) };
  expect(health(afterFailover(world))).toEqual(before);
});

test('the new operator still waits for the whole delay before a removal', () => {
  const world = afterFailover(withDeadVoters().spec({ removal: { mode: 'Automatic' } }));
  expect(world.verdictOn('arc-4')).toBe('Waiting Settling');
  expect(world.after(59_000).verdictOn('arc-4')).toBe('Waiting Settling');
});

test('a member whose pod is desired again is no longer dead', () =>
  expect(afterFailover(withDeadVoters()).scale('arc', 5).reconcile().status.members).not.toContainEqual(
    expect.objectContaining({ dead: true }),
  ));
