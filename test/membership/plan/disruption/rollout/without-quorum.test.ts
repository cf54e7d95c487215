import { describe, expect, test } from '@jest/globals';

import type { SetFacts } from '../../../../../src/membership/model/observation.ts';
import { cluster } from '../../../cluster.ts';
import { deletingPvc } from '../../../storage.ts';
import { after, all, evictionIn, Guarded, parallel, stop, updated } from '../guarded.ts';
import type { Change } from '../guarded.ts';

/** The pods that are released after a minute without a quorum. */
function releasedAfter(change: Change, set: Partial<SetFacts> = parallel): readonly string[] {
  const guard = after((world) => change(world.hangs(...all)), set);
  expect(evictionIn(guard)).toBeUndefined();
  expect(guard.budget).toBe('3 of arc-0 arc-1 arc-2');
  expect(guard.world.status.disruptionGuard?.heldPods).toEqual(all);
  return guard.released;
}

describe('the operator evicts nothing, and leaves a pod to the StatefulSet controller', () => {
  test.each<[string, Change]>([
    ['it is stopped', (world) => stop(world, 'arc-1')],
    ['its store is stopped', (world) => stop(world, 'arc-1', { stopped: [world.settings().adminPort] })],
    ['it crash-loops', (world) => stop(world, 'arc-1', { stopped: [], crashLooping: true })],
    ['an updated pod waits for it', (world) => stop(world, 'arc-1').pod('arc-2', { ...updated(2), ready: false })],
    ['the template is a revert', (world) => stop(stop(world, 'arc-1'), 'arc-2', updated(2)).pod('arc-0', updated(0))],
  ])('if %s', (_, change) => expect(releasedAfter(change)).toEqual(['arc-1 while stopped']));

  test.each<[string, Change, Partial<SetFacts>?]>([
    ['it runs', (world) => world.pod('arc-1', { ready: false })],
    ['it is Ready after a crash loop', (world) => world.pod('arc-1', { crashLooping: true })],
    ['the template has stopped the pod that it reached', (world) => stop(stop(world, 'arc-1'), 'arc-2', updated(2))],
    ['the previous pod is missing', (world) => stop(world, 'arc-1').pod('arc-2', 'absent')],
    ['its PVC is being deleted', (world) => stop(world, 'arc-1').storage.set('arc-1', deletingPvc('arc-1'))],
    ['its storage is unknown', (world) => stop(world, 'arc-1').storage.set('arc-1', { kind: 'unknown', cause: '503' })],
    ['the controller would not recreate it', (world) => stop(world, 'arc-1'), { strategy: 'Recreate' }],
  ])('but not if %s', (...[, change, set]) => expect(releasedAfter(change, set)).toEqual([]));

  test('but not if the template hung on a pod before quorum was lost', () => {
    const guard = after((world) => world.pod('arc-2', updated(2)).hangs('arc-2'), parallel);
    guard.settle();
    stop(guard.world, 'arc-1');
    expect(evictionIn(guard)).toBeUndefined();
    expect(guard.released).toEqual([]);
  });

  test('although a removal cannot be verified without it', () => {
    const guard = new Guarded(cluster().set('arc', { revision: 'old' }).voters(5), { rollouts: true });
    guard.settle();
    guard.publish().settled().send();
    stop(guard.world.set('arc', { revision: 'new' }).leader(undefined), 'arc-2');
    evictionIn(guard);
    expect(guard.released).toEqual(['arc-2 while stopped']);
  });
});

test('several stopped pods are released together after 30 s, and the command that replaces them is given', () => {
  const guard = after((world) => stop(stop(world, 'arc-1'), 'arc-2'), parallel);
  guard.settle();
  guard.world.after(29_000);
  guard.settle();
  expect(guard.released).toEqual([]);
  expect(guard.condition).not.toContain('kubectl');
  evictionIn(guard);
  expect(guard.released).toEqual(['arc-2 while stopped', 'arc-1 while stopped']);
  expect(guard.condition).toContain('`kubectl raft restart sts/arc -n db --outdated`');
});

test('time without a quorum does not count against a running pod', () => {
  const guard = after((world) => world.leader(undefined).hangs('arc-1'));
  evictionIn(guard);
  guard.world.leader('arc-0');
  expect(evictionIn(guard)).toBe('arc-1 after 30s');
});

test('a guard that is not active yet does nothing', () => {
  const guard = new Guarded(cluster().set('arc').voters(3), { rollouts: true });
  stop(guard.world.leader(undefined), 'arc-0');
  expect(evictionIn(guard)).toBeUndefined();
  expect(guard.world.status.disruptionGuard).toBeUndefined();
  expect(guard.world.memory.failingSince).toBeUndefined();
});
