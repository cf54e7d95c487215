import { describe, expect, test } from '@jest/globals';

import { cluster } from './cluster.ts';
import type { Cluster } from './cluster.ts';
import { loseVolume, onDisks } from './lost-disk.ts';
import { verifiedBy } from './proof.ts';

/** The seconds from now at which the store is polled. The last poll begins the removal. */
function pollsUntilRemoval(world: Cluster): readonly number[] {
  const began = world.monotonic;
  const polls: number[] = [];
  while (polls.length < 100) {
    polls.push(Math.round((world.monotonic - began) / 1000));
    const { status, requeueAt } = world.reconcile();
    if (status.members?.some(({ verdict }) => verdict === 'Removing')) break;
    world.after(requeueAt - world.monotonic);
  }
  return polls;
}

function scaledDown(delay: string): Cluster {
  const world = verifiedBy('quorumRead', cluster).spec({ removal: { delay } }).set('arc', { replicas: 5 }).voters(5);
  return world.lastHeartbeat('arc-4', 'long ago').polledFor(20_000).scale('arc', 4);
}

/** A watch event starts the absence timer, and the reconcile then waits in the queue. Real clocks have fractions. */
function queued(world: Cluster): Cluster {
  world.memory = { ...world.memory, absenceTimers: world.context().memory.absenceTimers };
  return world.after(20_000.5);
}

describe('during a removal delay, the store is polled', () => {
  test('every 10 s', () => {
    expect(pollsUntilRemoval(scaledDown('40s').polledFor(10_000))).toEqual([0, 10, 20, 30]);
  });

  test('every 5 s after an election', () => {
    const world = scaledDown('40s').polledFor(20_000).leader('arc-1');
    expect(pollsUntilRemoval(world)).toEqual([0, 5, 10, 15, 20]);
  });

  test('no more often because the operator is busy', () => {
    expect(pollsUntilRemoval(queued(scaledDown('30s')))).toEqual([0, 10, 20, 30]);
  });

  test('once for the shortest delay and the 15 s of silence that follow a late first poll', () => {
    expect(pollsUntilRemoval(queued(scaledDown('10s')))).toEqual([0, 15]);
  });
});

describe('with the shortest delay, the member of a lost disk is removed', () => {
  const steady = () =>
    verifiedBy('quorumRead', onDisks)
      .spec({ store: { type: 'Etcd' }, removal: { lostDisks: 'Remove', delay: '10s' } })
      .lastHeartbeat('arc-4', 'long ago')
      .polledFor(20_000);

  test('after that delay under one leader', () => {
    expect(pollsUntilRemoval(loseVolume(steady())).at(-1)).toBe(10);
  });

  test('15 s after an election that the same poll finds', () => {
    expect(pollsUntilRemoval(loseVolume(steady().leader('arc-1'))).at(-1)).toBe(15);
  });

  test('15 s after an election shortly before the loss', () => {
    const world = steady().leader('arc-1');
    world.reconcile();
    expect(pollsUntilRemoval(loseVolume(world.after(2000))).at(-1)).toBe(13);
  });
});
