import { describe, expect, test } from '@jest/globals';

import type { PodFacts } from '../../../../src/membership/model/observation.ts';
import { withoutPvc } from '../../storage.ts';
import { after, evictionIn, guarded, rolling, stop } from './guarded.ts';

test.each<[string, Partial<PodFacts> | 'absent']>([
  ['stopped', { ready: false, stopped: 'all' }],
  ['terminating', { terminating: true }],
  ['missing', 'absent'],
])('a partition is the first remedy while a pod that would return outdated is %s', (_, state) => {
  const guard = after((world) => world.leader('arc-1').hangs('arc-0').pod('arc-0', state), { isUnpartitioned: true });
  expect(evictionIn(guard)).toBeUndefined();
  expect(guard.condition).toMatch(
    /pod arc-2\. Kubernetes would recreate pod arc-0.*patch statefulset arc .*"partition":0/,
  );
});

test('adding a voter is advised with a warning about a second cluster', () =>
  expect(guarded(1).condition).toContain('empty pods that are not set up to join can start a second cluster'));

describe('a PVC that is being deleted', () => {
  test('closes the budget, and is named before any rollout', () => {
    const guard = rolling(5, { revision: 'old' });
    guard.budgets = { deletingPvcs: ['data-arc-1'] };
    guard.settle();
    expect(guard.budget).toMatch(/^5 of/);
    expect(guard.condition).toMatch(/^True EvictionsBlocked: .*being deleted: data-arc-1\./);
    expect(guard.world.status.conditions?.find(({ type }) => type === 'Ready')?.message).toContain('data-arc-1');
  });
});

test.each([
  ['files', { kind: 'files' }, undefined, /only copy of files/],
  ['files, as a reader', { kind: 'files' }, new Set(['arc-2']), undefined],
  ['shards', { kind: 'shards', removalEffect: () => 'keeps' }, undefined, /only copy of a shard/],
] as const)('a rollout decides on a pod without a PVC that holds %s', (_, data, keepsNoData, hold) => {
  const guard = rolling().traits({ data });
  guard.world.responds('arc-0', { ...(keepsNoData && { keepsNoData }) }).storage.set('arc-2', withoutPvc);
  expect(guard.settle()?.kind).toBe(hold ? undefined : 'EvictPod');
  expect(guard.condition).toMatch(hold ?? /RolloutWaiting/);
});

test.each([
  [{ ...withoutPvc, keepsNoData: true }, 'arc-2 after 30s'],
  [withoutPvc, undefined],
] as const)(
  'a stopped pod that has left a store of files, with the storage %j, is replaced: %s',
  (storage, eviction) => {
    const guard = rolling().traits({ data: { kind: 'files' } });
    stop(guard.world, 'arc-2').notMember('arc-2').storage.set('arc-2', storage);
    expect(evictionIn(guard)).toBe(eviction);
  },
);

test('scaling that waits for a held rollout refers to its cause', () => {
  const guard = rolling(5).traits({ data: { kind: 'files' } });
  guard.world.spec({ replicas: 4 }).storage.set('arc-4', withoutPvc);
  expect(guard.settle()).toBeUndefined();
  expect(guard.world.status.conditions?.find(({ type }) => type === 'Scaled')?.message).toContain('DisruptionGuarded');
});
