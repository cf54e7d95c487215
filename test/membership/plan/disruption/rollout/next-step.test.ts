import { describe, expect, test } from '@jest/globals';

import type { SetFacts } from '../../../../../src/membership/model/observation.ts';
import type { Cluster } from '../../../cluster.ts';
import { after, evictionIn, parallel, rolling, stop, updated } from '../guarded.ts';
import type { Change } from '../guarded.ts';

const unready = (world: Cluster, pod: string) => world.pod(pod, { ready: false });

test.each<[string, Change, Partial<SetFacts>?]>([
  ['fails worse', (world) => unready(stop(world, 'arc-1'), 'arc-3'), parallel],
  ['is also not Ready', (world) => unready(world.hangs('arc-1', 'arc-3'), 'arc-1'), parallel],
  ['OrderedReady recreates first', (world) => world.hangs('arc-1', 'arc-3')],
  ['is a member', (world) => world.scale('arc', 6).hangs('arc-1', 'arc-5'), parallel],
  ['has lost contact with the leader', (world) => world.responds('arc-1', { leaderContact: 60_000 })],
])('the first pod is one that %s', (...[, change, set]) =>
  expect(evictionIn(after(change, set, 5))).toBe('arc-1 after 30s'),
);

test.each<[string, Change, Partial<SetFacts>]>([
  ['is never Ready', (world) => world.pod('arc-4', { ...updated(4), ready: false }), parallel],
  ['is still missing', (world) => world.pod('arc-4', 'absent'), parallel],
  ['is missing below it', (world) => world.pod('arc-1', 'absent'), {}],
])('a stopped pod keeps its template if the only updated pod %s', (_, change, set) => {
  const guard = after((world) => change(stop(world, 'arc-2')), set, 5);
  expect(evictionIn(guard)).toBeUndefined();
  expect(guard.condition).toContain('revert the template');
});

test('a pod with a PVC is replaced in a store that takes no empty pod back', () =>
  expect(evictionIn(rolling().traits({ rejoins: false }))).toBe('arc-2 after 0s'));

test('no pod of a StatefulSet that is being deleted is pending', () =>
  expect(rolling(3, { deleting: true }).plan().isRollingOut).toBe(false));

test('a non-voter needs no spare voter', () =>
  expect(evictionIn(after((world) => world.scale('arc', 3).member('arc-2', 'Nonvoter'), {}, 2))).toBe(
    'arc-2 after 0s',
  ));

describe('a pod below the partition that is not Ready', () => {
  const beside = (voters: number) =>
    after((world) => unready(world, 'arc-1'), { ...parallel, partition: 2, available: voters - 1 }, voters);

  test('does not count against minReadySeconds', () => expect(evictionIn(beside(5))).toBe('arc-4 after 0s'));

  test('counts against the budget before its status shows that', () => expect(evictionIn(beside(3))).toBeUndefined());
});

test('a refused eviction is retried after its pause', () =>
  expect(evictionIn(rolling().remember({ refusedEviction: { message: 'Refused.', until: 0 } }))).toBe(
    'arc-2 after 0s',
  ));

test.each<[string, Change]>([
  ['stopped', (world) => stop(world, 'arc-2')],
  ['failing', (world) => world.hangs('arc-2')],
])(
  'the eviction of a %s pod states its grounds, which are checked again while it is in admission',
  (exemption, change) => {
    const guard = after(change);
    evictionIn(guard);
    expect(guard.plan()).toMatchObject({ action: { exemption }, until: Infinity });
    guard.remember({ refusedEviction: { message: 'Pending.', until: Infinity } });
    expect(guard.plan().until).toBe(guard.world.now().monotonic + 500);
  },
);

test('the eviction of a healthy pod is left to the budget while it is in admission', () => {
  const guard = rolling().remember({ refusedEviction: { message: 'Pending.', until: Infinity } });
  expect(guard.plan().until).toBe(guard.world.now().monotonic + 15_000);
});
