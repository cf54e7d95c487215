import { describe, expect, test } from '@jest/globals';

import type { PodFacts } from '../../../../../src/membership/model/observation.ts';
import { failure, guarded, stop, updated } from '../guarded.ts';
import type { Change, Guarded } from '../guarded.ts';

/** Five voters. Only evictions are guarded, so the operator replaces no pod itself. */
function five(change: Change): Guarded {
  const guard = guarded(5);
  change(guard.world);
  guard.settle();
  return guard;
}

const allowed = ({ world }: Guarded) => world.status.disruptionGuard?.evictionsAllowed;

describe('with a new template', () => {
  const changed = (change: Change) => five((world) => change(world.set('arc', { revision: 'new' })));

  test.each<[string, Change]>([
    ['has stopped', (world) => stop(world, 'arc-4', updated(4))],
    ['is Ready, but not live', (world) => world.pod('arc-4', updated(4)).hangs('arc-4')],
    [
      'responds, but is cut off',
      (world) => world.pod('arc-4', updated(4)).responds('arc-4', { leaderContact: 60_000 }),
    ],
    ['is live, but not Ready', (world) => world.pod('arc-4', { ...updated(4), ready: false })],
    ['is being replaced', (world) => world.pod('arc-4', { terminating: true })],
  ])('no voter is evicted while the first pod %s', (_, change) => {
    const guard = changed(change);
    expect(allowed(guard)).toBe(0);
    expect(guard.condition).toMatch(/may not come back.*: arc-4\./);
  });

  test('a live pod that is not Ready can still be evicted itself, but not beside another voter that is down', () => {
    const unready: Change = (world) => world.pod('arc-4', { ...updated(4), ready: false });
    expect(changed(unready).budget).toBe('4 of arc-0 arc-1 arc-2 arc-3 arc-4');
    expect(changed((world) => unready(world.hangs('arc-1'))).budget).toBe('4 of arc-0 arc-2 arc-3 arc-4');
  });

  test('a new pod that does not join stops evictions', () => {
    const guard = guarded(6);
    stop(guard.world.set('arc', { replicas: 7, revision: 'new' }), 'arc-6', updated(6));
    guard.settle();
    expect(allowed(guard)).toBe(0);
  });

  test.each<[string, number, Change]>([
    ['no pod has it yet', 2, () => undefined],
    ['the first pod is back', 2, (world) => world.pod('arc-4', updated(4))],
    ['an outdated pod hangs', 1, (world) => world.hangs('arc-4')],
  ])('if %s, %d evictions remain', (_, evictions, change) => expect(allowed(changed(change))).toBe(evictions));
});

describe('with one template', () => {
  const down = (facts: (now: number) => Partial<PodFacts>) =>
    five((world) =>
      world.pod('arc-4', { ready: false, ...facts(world.now().wall) }).responds('arc-4', failure('unreachable')),
    );

  test.each<[string, number, (now: number) => Partial<PodFacts>]>([
    ['has a sidecar that crash-loops', 0, () => ({ failing: { name: 'proxy', role: 'sidecar', state: 'looping' } })],
    ['crash-loops', 0, () => ({ crashLooping: true })],
    ['cannot pull its image', 0, () => ({ problem: 'ImagePullBackOff' })],
    ['has been starting for 30 s', 0, (now) => ({ startingSince: now - 30_000 })],
    ['has just started', 1, (now) => ({ startingSince: now - 29_999 })],
    ['hangs after a good start', 1, () => ({})],
    ['is on a lost node', 1, () => ({ problem: 'NodeLost', crashLooping: true })],
  ])('a voter that %s leaves %d evictions', (_, evictions, facts) => expect(allowed(down(facts))).toBe(evictions));

  test('restarts in the past do not count against a voter that is back', () =>
    expect(allowed(five((world) => world.pod('arc-4', { crashLooping: true })))).toBe(2));

  test('the failed start is not named where quorum alone refuses', () => {
    const guard = guarded(3);
    stop(guard.world, 'arc-2', { crashLooping: true });
    guard.settle();
    expect([allowed(guard), guard.condition]).toEqual([0, expect.not.stringContaining('may not come back')]);
  });
});
