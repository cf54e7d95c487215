import { describe, expect, test } from '@jest/globals';

import type { SetFacts } from '../../../../src/membership/model/observation.ts';
import { cluster, scaledDown } from '../../cluster.ts';
import { Guarded, guarded, lift } from './guarded.ts';

/** A new template, with every pod still on the old one. */
function rolling(voters = 3, set: Partial<SetFacts> = {}): Guarded {
  const guard = guarded(voters, { rollouts: true });
  guard.world.set('arc', { revision: 'new', rolling: 1, claims: ['data'], ...set });
  return guard;
}

const updated = (ordinal: number) => ({ uid: `new-${ordinal}`, revision: 'new' });
const held = ({ world }: Guarded) => world.status.disruptionGuard?.heldPods;

test('live voters are held before the budget counts them', () => {
  const guard = new Guarded(cluster().set('arc').voters(3).hangs('arc-1'), { rollouts: true });
  expect(guard.pass().action?.kind).toBe('UpdateBudget');
  expect(held(guard)).toEqual(['arc-0', 'arc-2']);
  expect(guard.condition).toBe('False BudgetPending: Creating PodDisruptionBudget raftcluster-arc.');
});

test('pods are evicted from the highest ordinal down to the partition', () => {
  const guard = rolling(3, { partition: 1 });
  expect(guard.settle()).toEqual({ kind: 'EvictPod', pod: 'arc-2', podUid: 'arc-2-uid' });
  guard.world.pod('arc-2', updated(2));
  expect(guard.settle()).toMatchObject({ pod: 'arc-1' });
  guard.world.pod('arc-1', updated(1));
  expect(guard.settle()).toBeUndefined();
  expect(guard.condition).toMatch(/^True EvictionsAllowed/);
});

test('without spec.disruptionGuard.rollouts, nothing is held or evicted', () => {
  const guard = guarded();
  guard.world.set('arc', { revision: 'new' });
  expect(guard.settle()).toBeUndefined();
  expect(held(guard)).toBeUndefined();
});

// Five voters could spare a second pod, so each wait is that of its own check.
test.each<[string, (guard: Guarded) => unknown, string]>([
  ['the spec is not observed', ({ world }) => world.set('arc', { generation: 2 }), 'still being scaled or updated'],
  ['a scale-down is in progress', ({ world }) => world.scale('arc', 4).pod('arc-4'), 'still being scaled or updated'],
  ['the previous pod is absent', ({ world }) => world.pod('arc-4', 'absent'), 'Pod arc-4 is not Ready yet.'],
  [
    'the previous pod is Ready but not live',
    ({ world }) => world.pod('arc-4', updated(4)).hangs('arc-4'),
    'Pod arc-4 is not a live member yet.',
  ],
  [
    'a pod of another StatefulSet is being replaced',
    ({ world }) => world.set('b', { replicas: 1 }).voters(1, 'b').terminating('b-0'),
    'Pod b-0 is not Ready yet.',
  ],
  ['an earlier pod is not Ready', ({ world }) => world.pod('arc-1', { ready: false }), 'Pod arc-1 is not Ready.'],
  ['minReadySeconds have not elapsed', ({ world }) => world.set('arc', { available: 4 }), 'minReadySeconds'],
  ['no voter can be spared', ({ world }) => world.hangs('arc-1', 'arc-2'), 'Not live or not Ready: arc-1, arc-2.'],
  ['a drain took the budget', (guard) => (guard.healthy = () => 3), 'waiting to replace pod arc-4.'],
  ['the budget is not processed', (guard) => (guard.healthy = () => undefined), 'waiting to replace pod arc-4.'],
  ['live voters are not verified', ({ world }) => world.commitsNothing(), 'See the QuorumHealthy condition'],
  [
    'the last eviction failed',
    ({ world }) => (world.memory = { ...world.memory, refusedEviction: { message: 'Refused.', until: Infinity } }),
    'Refused.',
  ],
])('a rollout waits while %s', (_, change, message) => {
  const guard = rolling(5);
  change(guard);
  expect(guard.settle()).toBeUndefined();
  expect(guard.condition).toMatch(/^True RolloutWaiting: The rollout of StatefulSet arc is waiting/);
  expect(guard.condition).toContain(message);
  expect(guard.condition).toContain(lift);
});

test('a rollout waits for the removal of a dead voter', () => {
  const guard = new Guarded(scaledDown(), { rollouts: true });
  guard.settle();
  guard.publish().settled().send();
  expect(guard.settle()).toBeUndefined();
  expect(guard.condition).toContain('A member is being removed.');
});

test('a Parallel StatefulSet rolls past a broken outdated pod, and once minReadySeconds have elapsed', () => {
  const guard = rolling(5, { isParallel: true, available: 4 });
  guard.world.pod('arc-1', { ready: false }).hangs('arc-1');
  expect(guard.settle()).toMatchObject({ pod: 'arc-4' });
});

test('a broken pod is not held, and is left to the StatefulSet controller', () => {
  const guard = rolling();
  guard.world.hangs('arc-2');
  expect(guard.settle()).toBeUndefined();
  expect(held(guard)).toEqual(['arc-0', 'arc-1']);
});

test.each([
  ['OnDelete', 'Replace its pods by evicting them, or use RollingUpdate.'],
  ['Recreate', 'Recreate. Use RollingUpdate.'],
] as const)('with %s, rollouts are reported as unprotected', (strategy, advice) => {
  const guard = rolling(3, { strategy });
  expect(guard.settle()).toBeUndefined();
  expect(held(guard)).toEqual([]);
  expect(guard.condition).toMatch(/^False RolloutsUnprotected.*allows 1 eviction/);
  expect(guard.condition).toContain(advice);
});

test('a missing policy is reported', () => {
  const guard = guarded(3, { rollouts: true });
  guard.budgets = { policyProblem: 'Not installed.' };
  guard.settle();
  expect(guard.condition).toMatch(/^False RolloutsUnprotected: Not installed\./);
});

describe('when the leader is next', () => {
  function leaderNext(transfersLeadership: boolean): Guarded {
    const guard = rolling().traits({ transfersLeadership });
    guard.world.leader('arc-1').pod('arc-2', updated(2));
    return guard;
  }

  test('leadership goes to an updated pod first, and the leader is evicted anyway if that fails', () => {
    const guard = leaderNext(true);
    const { world } = guard;
    expect(guard.settle()).toMatchObject({ kind: 'TransferLeadership', leader: { pod: 'arc-1' }, to: 'arc-2' });
    world.memory = { ...world.memory, handOver: { from: 'arc-1', at: world.monotonic } };
    expect(guard.pass()).toMatchObject({ action: undefined, wakeAt: world.monotonic + 5000 });
    world.after(5000);
    expect(guard.settle()).toMatchObject({ kind: 'EvictPod', pod: 'arc-1' });
  });

  test('a store that cannot transfer it has an election', () => {
    expect(leaderNext(false).settle()).toMatchObject({ kind: 'EvictPod', pod: 'arc-1' });
  });
});

describe('a fix while quorum is lost', () => {
  function afterOutage(guard: Guarded): readonly string[] | undefined {
    guard.settle();
    guard.world.after(29_000);
    guard.settle();
    expect(held(guard)).toHaveLength(3);
    guard.world.after(1000);
    expect(guard.settle()).toBeUndefined();
    return held(guard);
  }

  test('rolls out one pod at a time, each after 30 seconds, and the budget stays closed', () => {
    const guard = rolling();
    guard.world.leader(undefined);
    expect(afterOutage(guard)).toEqual(['arc-0', 'arc-1']);
    expect(guard.condition).toContain('may replace pod arc-2');
    guard.world.pod('arc-2', updated(2));
    expect(afterOutage(guard)).toEqual(['arc-0', 'arc-2']);
    expect(guard.budget).toBe('3 of arc-0 arc-1 arc-2');
  });

  test('replaces a pod that is down, also if nothing is known of the others', () => {
    const guard = rolling();
    guard.world.hangs('arc-0', 'arc-1', 'arc-2').pod('arc-2', { ready: false });
    expect(afterOutage(guard)).toEqual(['arc-0', 'arc-1']);
  });

  test.each<[string, Partial<SetFacts>, (guard: Guarded) => unknown]>([
    ['the operator only cannot reach the store', {}, ({ world }) => world.hangs('arc-0', 'arc-1', 'arc-2')],
    ['the pod has no PVC', { claims: [] }, ({ world }) => world.leader(undefined)],
    ['the previous pod is not Ready', {}, ({ world }) => world.leader(undefined).pod('arc-2', 'absent')],
  ])('releases no pod if %s', (_, set, change) => {
    const guard = rolling(3, set);
    change(guard);
    expect(afterOutage(guard)).toHaveLength(3);
  });
});
