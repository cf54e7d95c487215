import { describe, expect, test } from '@jest/globals';

import { cluster, scaledDown } from '../cluster.ts';
import type { Cluster } from '../cluster.ts';

const minute = 60_000;

const oneDead = () => cluster().set('arc', { replicas: 4 }).voters(5);

function stall(world: Cluster): string | undefined {
  return world.reconcile().status.conditions?.find(({ type }) => type === 'Stalled')?.reason;
}

type Change = (world: Cluster) => Cluster;

describe.each<readonly [string, Change, Change]>([
  ['Observe mode', (world) => world.spec({ removal: { mode: 'Observe' } }), (world) => world.spec({ removal: {} })],
  ['minVoters', (world) => world.spec({ removal: { minVoters: 5 } }), (world) => world.spec({ removal: {} })],
  [
    'a protected ordinal',
    (world) => world.set('arc', { protectedOrdinals: [4] }),
    (world) => world.spec({ decommission: ['arc-4'] }),
  ],
  [
    'missing rights',
    (world) => world.facts({ mayRemove: 'forbidden' }),
    (world) => world.facts({ mayRemove: 'allowed' }),
  ],
  ['an outage', (world) => world.leader(undefined), (world) => world.leader('arc-0')],
])('a removal that %s has held for 20 minutes', (_, hold, release) => {
  test('has a whole deadline from its release', () => {
    const world = oneDead();
    world.reconcile();
    release(hold(world).polledFor(20 * minute));
    expect([stall(world), stall(world.polledFor(15 * minute))]).toEqual([undefined, undefined]);
    expect(stall(world.after(minute))).toBe('DeadVoterPending');
  });
});

test('an election does not stall a removal that minVoters holds, and does not postpone its alert', () => {
  const world = oneDead()
    .spec({ removal: { minVoters: 5 } })
    .polledFor(20 * minute);
  const { waits } = world.status;
  expect(world.leader('arc-1').verdictOn('arc-4')).toBe('Waiting Settling');
  expect([stall(world), world.status.waits]).toEqual([undefined, waits]);
});

test('short holds and changes of the spec do not move the deadline', () => {
  const world = oneDead();
  for (let round = 0; round < 4; round++) {
    world.spec({ removal: { minVoters: 5 } }).polledFor(4 * minute);
    world.spec({ removal: {} }).reconcile();
  }
  expect(stall(world)).toBe('DeadVoterPending');
});

/** Seconds until the first removal. */
function timeToRemoval(world: Cluster): number {
  let seconds = 0;
  for (; !world.reconcile().removal && seconds < 100; seconds++) world.after(1000);
  return seconds;
}

describe.each<readonly [string, Change, Change]>([
  ['a suspension', (world) => world.spec({ suspend: true }), (world) => world.spec({ suspend: false })],
  [
    'an invalid spec',
    (world) => world.facts({ invalid: 'spec: wrong' }),
    (world) => world.facts({ invalid: undefined }),
  ],
])('after 51 s of the delay, %s', (_, pause, resume) => {
  test.each([
    ['only pauses it', [], 15],
    ['with a hibernation restarts it', [0, 3], 60],
  ])('%s', (_what, sizes, expected) => {
    const world = pause(scaledDown().polledFor(51_000));
    world.reconcile();
    for (const replicas of sizes) world.scale('arc', replicas).after(minute).reconcile();
    expect(timeToRemoval(resume(world.after(minute)))).toBe(expected);
  });
});

test.each([
  [['arc-4'], 15],
  [[], 61],
])('with spec.decommission %j during a suspension, %i s of the delay remain', (decommission, expected) => {
  const world = oneDead()
    .spec({ decommission: ['arc-4'] })
    .polledFor(50_000);
  world.spec({ suspend: true, decommission }).reconcile();
  expect(timeToRemoval(world.after(minute).spec({ suspend: false, decommission: ['arc-4'] }))).toBe(expected);
});
