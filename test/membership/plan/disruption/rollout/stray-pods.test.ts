import { describe, expect, test } from '@jest/globals';

import { withoutPvc } from '../../../storage.ts';
import { after, evictionIn, parallel, stop, stray } from '../guarded.ts';

const reader = { ...withoutPvc, keepsNoData: true } as const;

describe('a reader without a PVC', () => {
  test('is replaced if it leads a cluster of its own', () =>
    expect(evictionIn(after((world) => stray(world, 'arc-2').storage.set('arc-2', reader)))).toBe('arc-2 after 30s'));

  test('keeps its copy of the log without a quorum', () => {
    const guard = after((world) => stop(world.leader(undefined), 'arc-2').storage.set('arc-2', reader));
    expect(evictionIn(guard)).toBeUndefined();
    expect(guard.released).toEqual([]);
  });
});

test('a stray pod is replaced if its cluster has the name of the real one', () => {
  const configuration = [{ id: 'arc-2', name: 'arc-2', suffrage: 'Voter', address: '' } as const];
  const view = { role: 'Leader', leaderId: 'arc-2', leaderContact: 0, configuration } as const;
  expect(evictionIn(after((world) => world.responds('arc-2', view)))).toBe('arc-2 after 30s');
});

describe('beside a stray pod', () => {
  test('a pod without a leader is not in a second cluster', () => {
    const guard = after((world) => stray(world, 'arc-3').responds('arc-4', { leaderId: null }), parallel, 5);
    expect(evictionIn(guard)).toBe('arc-4 after 30s');
  });

  test('a pod of another cluster does not follow the leader, even if theirs has the same ID', () => {
    const guard = after((world) => stray(world, 'arc-3').responds('arc-4', { clusterName: 'twin' }), parallel, 5);
    guard.world.set('arc', { partition: 4 });
    expect(evictionIn(guard)).toBeUndefined();
    expect(guard.condition).toContain('arc-4 belongs to a second cluster');
  });

  test('a verified pod that is not live is no evidence for a cluster of new pods', () => {
    const guard = after((world) => stray(world, 'arc-4').responds('arc-3', { leaderContact: 60_000 }), parallel, 5);
    for (const pod of ['arc-0', 'arc-1', 'arc-2', 'arc-4']) guard.world.pod(pod, { uid: `${pod}-recreated` });
    expect(evictionIn(guard)).toBeUndefined();
  });
});
