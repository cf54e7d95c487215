import { describe, expect, test } from '@jest/globals';

import { provisionalStatus } from '../../../src/membership/status/provisional.ts';
import { cluster } from '../cluster.ts';
import type { Cluster } from '../cluster.ts';

/** Five voters of `arc` and one of `reader`. A reconcile has just published a `minSafeReplicas` of 3 for `arc`. */
function published(): Cluster {
  const world = cluster().set('arc', { replicas: 5, protectedOrdinals: [] }).set('reader', { replicas: 1 });
  world.voters(5).voters(1, 'reader').reconcile();
  return world;
}

function raised(world: Cluster, ...unknown: readonly string[]) {
  return provisionalStatus(world.observe(), world.settings(), new Set(unknown), world.now());
}

const minSafeOf = (status: ReturnType<typeof raised>) =>
  status?.statefulSets?.map(({ name, replicas, minSafeReplicas }) => `${name} ${minSafeReplicas} of ${replicas}`);

test('MembersInSync is False as soon as the pod of a member is scaled away', () => {
  expect(raised(published().scale('arc', 4).pod('arc-4'))?.conditions).toContainEqual(
    expect.objectContaining({ type: 'MembersInSync', status: 'False', message: expect.stringContaining('arc-4') }),
  );
});

describe('published minSafeReplicas values', () => {
  test.each<[string, (world: Cluster) => unknown, readonly string[]]>([
    ['stay while nothing changes', () => {}, []],
    [
      'rise to the size when another set is not read',
      (world) => world.unread('reader'),
      ['arc 5 of 5', 'reader 0 of 1'],
    ],
    [
      'of all sets rise to the sizes while one shrinks',
      (world) => world.scale('arc', 4).pod('arc-4'),
      ['arc 4 of 4', 'reader 1 of 1'],
    ],
    ['rise when a voter’s pod is gone', (world) => world.pod('arc-1', 'absent'), ['arc 4 of 5', 'reader 0 of 1']],
    ['rise when a voter’s pod is terminating', (world) => world.terminating('arc-1'), ['arc 4 of 5', 'reader 0 of 1']],
    ['rise when a voter’s pod is not known', (world) => world.pod('arc-1', 'unknown'), ['arc 4 of 5', 'reader 0 of 1']],
    ['rise when pods are to join', (world) => world.scale('arc', 7), ['arc 4 of 7', 'reader 0 of 1']],
    ['rise when a set rolls', (world) => world.event('arc', { rolling: 1 }), ['arc 4 of 5', 'reader 0 of 1']],
    [
      'rise by all that a set may roll at once',
      (world) => world.event('arc', { rolling: 2 }),
      ['arc 5 of 5', 'reader 1 of 1'],
    ],
    ['rise when the set of live voters is gone', (world) => world.missing('reader'), ['arc 4 of 5', 'reader 0 of 1']],
  ])('%s', (_, change, expected) => {
    const world = published();
    expect(minSafeOf({ statefulSets: world.status.statefulSets })).toEqual(['arc 3 of 5', 'reader 0 of 1']);
    change(world);
    expect(minSafeOf(raised(world)) ?? []).toEqual(expected);
  });

  test('rise for pods whose voters are in an unknown state', () => {
    expect(minSafeOf(raised(published(), 'arc-0', 'arc-2'))).toEqual(['arc 5 of 5', 'reader 1 of 1']);
  });

  test('never fall on Kubernetes facts alone', () => {
    const world = published().terminating('arc-1');
    world.reconcile();
    world.pod('arc-1');
    expect(raised(world)).toBeUndefined();
  });

  test('count only members that were live', () => {
    const world = published();
    const members = world.status.members?.map((row) => (row.id === 'arc-1' ? { ...row, live: false } : row));
    world.status = { ...world.status, ...(members && { members }) };
    expect(minSafeOf(raised(world))).toEqual(['arc 4 of 5', 'reader 0 of 1']);
  });

  test('are not written before the first status', () => {
    expect(raised(published().terminating('arc-1').pod('arc-0'))).toBeDefined();
    const fresh = published();
    fresh.status = {};
    expect(raised(fresh)).toBeUndefined();
  });

  test('stay for a StatefulSet that left the spec', () => {
    const world = published();
    world.status = {
      ...world.status,
      statefulSets: [{ name: 'gone', replicas: 2, voters: 2, liveVoters: 2, minSafeReplicas: 1 }],
    };
    expect(raised(world.scale('arc', 4).pod('arc-4'))?.statefulSets).toEqual(world.status.statefulSets);
  });

  test('do not count a member that is listed only until its removal is verified', () => {
    const world = published();
    const removed = {
      id: 'arc-9',
      suffrage: 'Voter',
      live: false,
      verdict: 'Removing',
      reason: 'RemovingVoter',
      message: '',
      since: '',
    } as const;
    const removal = { member: 'arc-9' } as NonNullable<typeof world.status.removal>;
    world.status = { ...world.status, removal, members: [...(world.status.members ?? []), removed] };
    expect(raised(world)).toBeUndefined();
  });
});

test('ScaleDownSafe becomes False only if minSafeReplicas rises to the replicas', () => {
  const safety = (status: ReturnType<typeof raised>) =>
    status?.conditions?.find(({ type }) => type === 'ScaleDownSafe');
  const world = published();
  expect(safety(world.status)).toMatchObject({ status: 'True' });
  expect(safety(raised(world, 'arc-1'))).toEqual(safety(world.status));
  expect(safety(raised(world, 'arc-1', 'arc-2', 'arc-3'))).toMatchObject({ status: 'Unknown' });
  expect(safety(raised(world.scale('arc', 4).pod('arc-4')))).toMatchObject({ status: 'False', reason: 'NoMargin' });
});

test('deleting a non-voter’s pod leaves the voters verified', () => {
  const world = cluster().set('arc', { replicas: 3 }).voters(2).member('arc-2', 'Nonvoter');
  world.reconcile();
  const { liveVoters, members, conditions } = raised(world.pod('arc-2', 'absent')) ?? {};
  expect(liveVoters).toBe(2);
  expect(members?.map(({ live }) => live)).toEqual([true, true, false]);
  expect(conditions?.[0]).toMatchObject({ type: 'Ready', status: 'True' });
});

test('a raised first ordinal is published', () => {
  const [row] = raised(published().event('arc', { start: 2 }))?.statefulSets ?? [];
  expect(row).toMatchObject({ start: 2, replicas: 5, minSafeReplicas: 5 });
});

test('a first ordinal that is lowered to 0 is omitted', () => {
  const world = published();
  const { statefulSets = [] } = world.status;
  world.status = { ...world.status, statefulSets: statefulSets.map((row) => ({ ...row, start: 2 })) };
  const [row] = raised(world.pod('arc-1', 'absent'))?.statefulSets ?? [];
  expect(row).toMatchObject({ replicas: 5, minSafeReplicas: 4 });
  expect(row).not.toHaveProperty('start');
});
