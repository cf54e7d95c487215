import { describe, expect, test } from '@jest/globals';

import { describeReplicaProblems } from '../../../src/api/replica-problems.ts';
import { newMemory } from '../../../src/membership/state/memory.ts';
import type { Cluster } from '../cluster.ts';
import { conditionOf, listing, moving, natsCluster, reports } from '../replicated.ts';

const behind = { isCurrent: false, problem: 'NotCurrent' } as const;
const problems = (world: Cluster) => world.reconcile().status.members?.flatMap((row) => row.replicaProblem ?? []);

/** arc-1 has not been current for 30 s. */
function lasting(): Cluster {
  const world = reports(natsCluster(5), 1, behind);
  world.reconcile();
  world.after(30_000).reconcile();
  return world;
}

describe('a live member with a problem in its streams', () => {
  test('is named after 30 s, with its remedy, while every condition keeps its status', () => {
    const world = reports(reports(natsCluster(5), 1, behind), 3, behind);
    const states = () => world.reconcile().status.conditions?.map(({ status }) => status);
    const before = states();
    expect(problems(world.after(29_999))).toEqual([]);
    expect(problems(world.after(1))).toEqual(['NotCurrent', 'NotCurrent']);
    expect(states()).toEqual(before);
    expect(world.status.members?.[1]?.message).toContain('kubectl raft restart sts/arc -n db --pod=arc-1');
    expect(conditionOf(world, 'Ready')).toMatch(
      /^True VoterNotLive: .* is the leader\. Streams may be unavailable\. Not current in all their streams: arc-1, arc-3\./,
    );
  });

  test.each([
    ['reports a failed write is advised to restart', { hasWriteError: true }, undefined],
    ['only lags is advised to restart on a condition', {}, 'If its volume was full'],
  ] as const)('that %s', (_, report, condition) => {
    const { findings = [] } = reports(lasting(), 1, { ...behind, ...report }).reconcile().status;
    const steps = findings.find(({ cause }) => cause === 'ReplicaNotCurrent')?.steps ?? [];
    expect(steps.map((step) => [step.kind, step.condition])).toEqual([['RestartPods', condition]]);
  });

  test.each([
    ['StorageFull', 'Over a storage limit'],
    ['StreamOffline', 'Too old for the settings of a stream, which stays offline'],
  ] as const)('%s makes the cluster not Ready at once, until it is fixed', (problem, state) => {
    const world = reports(natsCluster(5), 3, { problem });
    expect(problems(world)).toEqual([problem]);
    expect(conditionOf(world, 'Ready')).toMatch(`False StoreAlarm: Streams refuse writes. ${state}: arc-3.`);
    expect(conditionOf(world, 'Ready')?.match(/Streams/g)).toHaveLength(1);
    expect(problems(reports(world, 3, {}))).toEqual([]);
    expect(conditionOf(world, 'Ready')).toMatch(/^True Healthy/);
  });

  test('is named in the same order by the operator and the plugin, whose members are in different orders', () => {
    const members = ['nats-10', 'nats-2'].map((id) => ({ id, replicaProblem: 'StorageFull' }));
    expect(describeReplicaProblems(members)).toContain('nats-2, nats-10.');
  });

  test('three that stay behind, as in a stream without a leader, make the cluster not Ready', () => {
    const world = reports(reports(lasting(), 2, behind), 3, behind);
    world.reconcile();
    expect(conditionOf(world, 'Ready')).toMatch(/^True /);
    world.after(30_000).reconcile();
    expect(conditionOf(world, 'Ready')).toMatch(/^False StoreAlarm: Streams may be unavailable/);
  });

  test('is polled again before the poll interval, also without the disruption guard', () => {
    const world = reports(natsCluster(5), 1, behind);
    expect(world.reconcile().requeueAt - world.monotonic).toBeLessThan(5000);
  });

  test('changes no status if it catches up now and then', () => {
    const world = natsCluster(5);
    const { status } = world.reconcile();
    for (let poll = 0; poll < 12; poll++)
      expect(reports(world.after(10_000), 1, poll % 4 === 3 ? {} : behind).reconcile().status).toEqual(status);
  });

  test('changes no status while it lasts, also across a restart of the operator', () => {
    const world = lasting();
    const { status } = world;
    expect(world.after(60_000).reconcile().status).toEqual(status);
    world.memory = newMemory(world.memory.uid, world.monotonic, 0);
    expect(world.reconcile().status).toEqual(status);
  });

  test('is no longer named once it is current', () => {
    const world = reports(lasting(), 1, {});
    expect(problems(world)).toEqual([]);
    expect(conditionOf(world, 'Ready')).toMatch(/is the leader\.$/);
  });

  test('is neither found nor cleared by a health check that times out', () => {
    expect(problems(reports(lasting(), 1, { isCurrent: false }))).toEqual(['NotCurrent']);
    const world = reports(natsCluster(5), 1, { isCurrent: false });
    world.reconcile();
    expect(problems(world.after(60_000))).toEqual([]);
  });
});

describe('the pause before the next poll', () => {
  function pause(world: Cluster): number {
    world.environment = { ...world.environment, traits: { ...world.environment.traits, pauseUnderStrain: 4000 } };
    return world.reconcile().requeueAt - world.now().monotonic;
  }

  test.each<[string, number, () => Cluster]>([
    ['without a leader', 4000, () => natsCluster(5).hangs('arc-0', 'arc-1', 'arc-2')],
    ['while a member catches up', 4000, () => reports(natsCluster(5), 1, behind)],
    ['while a member does not respond', 250, () => natsCluster(5).hangs('arc-1')],
    [
      'during an evacuation',
      250,
      () => reports(listing(natsCluster(5).spec({ replicas: 4 }), [moving('A')]), 2, behind),
    ],
  ])('%s is %d ms', (_, expected, world) => expect(pause(world())).toBe(expected));
});
