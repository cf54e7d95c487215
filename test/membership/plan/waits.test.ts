import { describe, expect, test } from '@jest/globals';

import { newMemory } from '../../../src/membership/state/memory.ts';
import { cluster, scaledDown } from '../cluster.ts';
import type { Cluster } from '../cluster.ts';
import { listing, moving, natsCluster, reports } from '../replicated.ts';
import { after, stop, updated } from './disruption/guarded.ts';

const minute = 60_000;

function reasonOf(world: Cluster, type = 'Stalled'): string | undefined {
  return world.reconcile().status.conditions?.find((each) => each.type === type)?.reason;
}

/** Every minute has an outage and a failover. */
function troubled(world: Cluster, minutes: number): Cluster {
  for (let round = 0; round < minutes; round++) {
    world.reconcile();
    world.leader(undefined).reconcile();
    world.memory = newMemory(world.uid, world.after(minute).monotonic, 15_000);
    world.leader('arc-0');
  }
  return world;
}

const terminating = (world: Cluster, pod: string, grace = 0) =>
  world.pod(pod, { terminating: true, graceEndsAt: world.wall + grace * minute });
const voters = (replicas: number, count: number) => cluster().set('arc', { replicas }).voters(count);
const evacuating = (...names: string[]) =>
  reports(
    listing(
      natsCluster(5).spec({ replicas: 3 }),
      names.map((name) => moving(name)),
    ),
    4,
    { count: 1 },
  );

/** One removal has just used up the hourly limit. */
function limited(world: Cluster, member = 'arc-5', result: 'Removed' | 'NotRemoved' = 'Removed'): Cluster {
  const done = voters(4, 5).settled();
  done.send();
  done.configuration = done.configuration.slice(0, 4);
  const at = new Date(world.now().wall).toISOString();
  const removals = done.after(minute).reconcile().status.removals ?? [];
  world.status = { removals: removals.map((each) => ({ ...each, member, result, startedAt: at, finishedAt: at })) };
  return world.spec({ removal: { maxPerHour: 1 } });
}

describe('despite outages and failovers', () => {
  test.each<[string, number, string, () => Cluster]>([
    ['a terminating pod', 10, 'PodTerminating', () => terminating(voters(4, 5), 'arc-4')],
    [
      'a pod behind one with a long grace period',
      70,
      'PodTerminating',
      () => terminating(scaledDown().pod('arc-3'), 'arc-4', 60),
    ],
    ['a pod that is not deleted', 10, 'PodPresent', () => voters(4, 5).pod('arc-4')],
    ['an unobserved scale-down', 10, 'PodPresent', () => voters(4, 5).pod('arc-4').set('arc', { generation: 2 })],
    ['a removal', 16, 'DeadVoterPending', scaledDown],
    ['a removal with a long delay', 75, 'DeadVoterPending', () => scaledDown().spec({ removal: { delay: '1h' } })],
    ['a removal at the hourly limit', 75, 'DeadVoterPending', () => limited(voters(4, 5))],
    [
      'a removal whose failure used up the limit',
      16,
      'DeadVoterPending',
      () => limited(voters(4, 5), 'arc-4', 'NotRemoved'),
    ],
    ['a scale-up', 10, 'ScalingBlocked', () => voters(4, 3).spec({ replicas: 5 })],
    ['a step at the hourly limit', 70, 'ScalingBlocked', () => limited(voters(5, 5).spec({ replicas: 4 }))],
    [
      'a step with a long grace period',
      70,
      'ScalingBlocked',
      () => terminating(voters(4, 4).spec({ replicas: 3 }), 'arc-4', 60),
    ],
    ['an evacuation', 10, 'ScalingBlocked', () => evacuating('A')],
    ['a rollout', 10, 'RolloutWaiting', () => after((world) => stop(world, 'arc-2', updated(2))).world],
    [
      'a rollout with a long grace period',
      70,
      'RolloutWaiting',
      () => after((world) => terminating(world, 'arc-2', 60)).world,
    ],
  ])('%s is Stalled after %d minutes as %s', (_, minutes, reason, given) => {
    const world = given();
    expect(reasonOf(troubled(world, minutes - 1))).toBeUndefined();
    expect(reasonOf(troubled(world, 1))).toBe(reason);
    expect(reasonOf(world, 'Reconciling')).toBeUndefined();
    expect(reasonOf(world.leader(undefined))).toBe(reason);
  });

  test('an evacuation is not Stalled while streams move, but one that comes back is no progress', () => {
    const world = evacuating('A', 'B', 'C');
    for (const names of [['A', 'B'], ['A'], ['A', 'B']]) {
      expect(reasonOf(troubled(world, 9))).toBeUndefined();
      listing(
        world,
        names.map((name) => moving(name)),
      );
    }
    expect(reasonOf(listing(troubled(world, 1), [moving('A')]))).toBe('ScalingBlocked');
  });

  test('an unverified request keeps its deadline, which starts again after a long outage', () => {
    const world = scaledDown().settled();
    world.send();
    const request = () => world.reconcile().status.waits?.find(({ kind }) => kind === 'Request');
    world.leader(undefined).after(minute);
    const first = request();
    world.memory = newMemory(world.uid, world.after(10 * minute).monotonic, 0);
    expect([first?.kind, request()]).toEqual(['Request', first]);
    expect(reasonOf(world.leader('arc-0').commitsNothing())).toBeUndefined();
    expect(reasonOf(world.after(10 * minute))).toBe('RemovalUnconfirmed');
  });

  test('Observe mode is not Stalled', () =>
    expect(reasonOf(troubled(scaledDown().spec({ removal: { mode: 'Observe' } }), 20))).toBeUndefined());
});

test('scaling is Stalled if its StatefulSet stays missing', () => {
  const world = voters(5, 5)
    .set('readers')
    .spec({ replicas: 4, scaling: { statefulSet: 'arc' } })
    .event('arc', 'deleted');
  expect(reasonOf(world)).toBeUndefined();
  expect(reasonOf(world.after(10 * minute))).toBe('ScalingBlocked');
});

test('a wait changes the status only at its deadline, and ends when the pod is desired again', () => {
  const world = terminating(voters(4, 5), 'arc-4');
  const { status } = world.reconcile();
  expect(world.after(9 * minute).reconcile().status).toEqual(status);
  const overdue = world.after(minute).reconcile().status;
  expect(overdue.findings?.[0]?.steps?.map(({ kind }) => kind)).toEqual(['DescribePod', 'ReleaseLostPod']);
  expect(world.after(60 * minute).reconcile().status).toEqual(overdue);
  expect(world.scale('arc', 5).reconcile().status.waits).toBeUndefined();
});

test.each<[string, (world: Cluster) => Cluster]>([
  ['hibernation', (world) => world.scale('arc', 0)],
  ['a suspension', (world) => world.spec({ suspend: true })],
])('no deadline runs during %s', (_, pause) => {
  const world = scaledDown();
  expect(world.reconcile().status.waits).toHaveLength(2);
  expect(pause(world).reconcile().status.waits).toBeUndefined();
});

test('a member that waits for its pod does not hide that another client overruled spec.replicas', () => {
  const world = voters(5, 5).spec({ replicas: 5 });
  world.reconcile();
  expect(reasonOf(world.scale('arc', 4).pod('arc-4'))).toBe('ScalingOverruled');
});
