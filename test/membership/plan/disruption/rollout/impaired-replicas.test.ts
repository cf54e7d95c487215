import { describe, expect, test } from '@jest/globals';

import type { Cluster } from '../../../cluster.ts';
import { listing, natsCluster, reports } from '../../../replicated.ts';
import { evictionIn, guarded, updated } from '../guarded.ts';
import type { Change, Guarded } from '../guarded.ts';
import { outcome } from '../restarting.ts';

const behind = (world: Cluster, ordinal: number) =>
  reports(world, ordinal, { isCurrent: false, problem: 'NotCurrent' });

function nats(): Guarded {
  return guarded(5, { rollouts: true }, listing(natsCluster(5).set('arc', { claims: ['data'] }), []));
}

describe('a pod that is live and Ready, but stays behind in its replicas', () => {
  test('leaves the budget after 30 s, so that a drain can evict it', () => {
    const guard = nats();
    behind(guard.world, 2);
    guard.settle();
    expect(guard.budget).toContain('arc-2');
    evictionIn(guard);
    expect(guard.budget).toBe('4 of arc-0 arc-1 arc-3 arc-4');
  });

  test.each<[string, Change]>([
    ['another voter is behind too', (world) => behind(world, 3)],
    ['it has no PVC', (world) => world.set('arc', { claims: [] })],
    ['no voter can be spared', (world) => world.spec({ disruptionGuard: { evictions: true, spareVoters: 2 } })],
  ])('stays in the budget if %s', (_, change) => {
    const guard = nats();
    change(behind(guard.world, 2));
    evictionIn(guard);
    expect(guard.budget).toBe('5 of arc-0 arc-1 arc-2 arc-3 arc-4');
    expect(guard.condition).not.toContain('lift');
  });

  test('stops a rollout, and gets the revert at once', () => {
    const guard = nats();
    behind(guard.world.set('arc', { revision: 'new' }).pod('arc-4', updated(4)), 4);
    expect(evictionIn(guard)).toBeUndefined();
    expect(guard.condition).toMatch(/arc-4 is not current in all its streams.*revert the template/);
    guard.world.set('arc', { revision: 'old' });
    expect(evictionIn(guard)).toBe('arc-4 after 0s');
  });

  test('is restarted, but only while the others are current', () => {
    const world = behind(nats().world, 2);
    expect(outcome(world, { scope: ['arc-2'] })).toBe('evict arc-2-uid after 30s');
    expect(outcome(behind(world, 3), { scope: ['arc-2'] })).toContain('replicas that these voters cannot: arc-3');
  });
});

test.each([
  ['has a health check that timed out', { isCurrent: false }, undefined],
  ['is full but current', { problem: 'StorageFull' }, 'arc-4 after 0s'],
] as const)('a pod that %s is not broken', (_, replicas, eviction) => {
  const guard = nats();
  reports(guard.world.set('arc', { revision: 'new' }), 2, replicas);
  expect(evictionIn(guard)).toBe(eviction);
});
