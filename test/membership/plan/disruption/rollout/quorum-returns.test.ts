import { describe, expect, test } from '@jest/globals';

import type { Cluster } from '../../../cluster.ts';
import { deletingPvc } from '../../../storage.ts';
import { after, evictionIn, stop, updated } from '../guarded.ts';
import type { Change, Guarded } from '../guarded.ts';

const hang = (world: Cluster) => world.pod('arc-2', { ready: false, stopped: [] }).hangs('arc-2');
const revert = (world: Cluster) => world.pod('arc-0', updated(0)).pod('arc-1', updated(1));

/** `arc-2` hangs for some milliseconds beside a quorum, which is then lost. */
function lostAfter(duration: number): Guarded {
  const guard = after(hang);
  guard.settle();
  guard.world.after(duration).leader(undefined);
  guard.settle();
  return guard;
}

/** The first eviction once quorum is back, after a minute in which nothing is evicted or released. */
function onceBack(guard: Guarded, change: Change = () => undefined): string | undefined {
  change(guard.world);
  expect(evictionIn(guard)).toBeUndefined();
  expect(guard.released).toEqual([]);
  guard.world.leader('arc-0');
  return evictionIn(guard);
}

describe('a pod that hung before quorum was lost', () => {
  test('is replaced as soon as quorum returns if it had failed for 30 s', () =>
    expect(onceBack(lostAfter(30_000))).toBe('arc-2 after 0s'));

  test('is replaced as soon as quorum returns if its new template runs on another pod', () =>
    expect(onceBack(lostAfter(1000), revert)).toBe('arc-2 after 0s'));

  test('gets 30 s to recover if it had failed briefly, and the new template is untried', () =>
    expect(onceBack(lostAfter(29_999))).toBe('arc-2 after 30s'));

  test('gets 30 s to recover if the pod on the new template was silent too', () => {
    const guard = lostAfter(1000);
    guard.world.pod('arc-1', { ...updated(1), ready: false }).hangs('arc-1');
    evictionIn(guard);
    guard.world.pod('arc-1', { ready: true }).responds('arc-1', {}).leader('arc-0');
    expect(evictionIn(guard)).toBe('arc-2 after 30s');
  });

  test.each<[string, Change]>([
    ['was Ready', (world) => world.pod('arc-2', { ready: true })],
    ['was restarted by the kubelet', (world) => stop(world, 'arc-2')],
  ])('gets 30 s to recover if it %s meanwhile', (_, change) => {
    const guard = lostAfter(30_000);
    change(guard.world);
    guard.settle();
    hang(guard.world);
    expect(onceBack(guard)).toBe('arc-2 after 30s');
  });

  test('stays if it would lose its data', () =>
    expect(onceBack(lostAfter(30_000), (world) => world.storage.set('arc-2', deletingPvc('arc-2')))).toBeUndefined());

  test('has no timer while it is on the current template, so a later one waits 30 s', () => {
    const guard = lostAfter(30_000);
    guard.world.set('arc', { revision: 'old' });
    evictionIn(guard);
    expect(onceBack(guard, (world) => world.set('arc', { revision: 'new' }))).toBe('arc-2 after 30s');
  });
});

test('a pod that fell silent only without a quorum gets 30 s, even if its new template runs', () =>
  expect(onceBack(after((world) => hang(revert(world).leader(undefined))))).toBe('arc-2 after 30s'));
