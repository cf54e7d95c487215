import { describe, expect, test } from '@jest/globals';

import { addVoters } from '../../../../../src/membership/diagnose/advice/guard.ts';
import { cluster, scaledDown } from '../../../cluster.ts';
import type { Cluster } from '../../../cluster.ts';
import { Guarded, guarded, lift, summary } from '../guarded.ts';

describe('with verified live voters', () => {
  test.each([
    [1, '1 of arc-0', 0],
    [2, '2 of arc-0 arc-1', 0],
    [3, '2 of arc-0 arc-1 arc-2', 1],
    [4, '3 of arc-0 arc-1 arc-2 arc-3', 1],
    [5, '3 of arc-0 arc-1 arc-2 arc-3 arc-4', 2],
  ])('%i voters get the budget %s', (voters, budget, evictionsAllowed) => {
    const guard = guarded(voters);
    expect(guard.budget).toBe(budget);
    expect(guard.world.status.disruptionGuard).toEqual({
      podDisruptionBudget: 'raftcluster-arc',
      minAvailable: Number(budget[0]),
      evictionsAllowed,
    });
  });

  test('a steady cluster causes no write', () => {
    const guard = guarded();
    const { status } = guard.world;
    guard.world.after(60_000);
    expect(guard.reconcile()).toMatchObject({ status, action: undefined, budgetChange: undefined });
    expect(guard.condition).toBe(
      'True EvictionsAllowed: PodDisruptionBudget raftcluster-arc allows 1 eviction: it counts 3 of 3 voters, and 2 must stay available.',
    );
  });

  test('with two voters, the message says why nothing can be evicted, and how to lift the guard', () => {
    expect(guarded(2).condition).toContain(`${addVoters} ${lift}`);
  });

  test('spare voters raise minAvailable', () => {
    expect(guarded(5, { spareVoters: 1 }).budget).toMatch(/^4 of/);
    expect(guarded(3, { spareVoters: 1 }).condition).toMatch(/^True EvictionsBlocked.*spareVoters is 1: lower it/);
  });

  test('dead voters count toward quorum until they are removed', () => {
    const guard = new Guarded(scaledDown().spec({ removal: { mode: 'Observe' } }));
    guard.settle();
    expect(guard.budget).toBe('3 of arc-0 arc-1 arc-2');
    expect(guard.condition).toContain('until removed (set spec.removal.mode to Automatic): arc-3, arc-4.');
    guard.world.notMember('arc-4').notMember('arc-3');
    guard.settle();
    expect(guard.budget).toBe('2 of arc-0 arc-1 arc-2');
  });

  test('a long list of voters leaves room for the command', () => {
    const guard = new Guarded(cluster().set('arc', { replicas: 5 }).voters(9));
    guard.settle();
    expect(guard.condition).toContain(`arc-5, arc-6, arc-7 and 1 more. ${lift}`);
  });

  test.each<[string, (world: Cluster) => unknown]>([
    ['is Ready but cut off', (world) => world.hangs('arc-2')],
    ['is terminating', (world) => world.terminating('arc-2')],
    ['has a new pod that lags', (world) => world.pod('arc-2', { uid: 'new' }).responds('arc-2', { lastLogIndex: 1n })],
    ['is scaled away and still running', (world) => world.scale('arc', 2).pod('arc-2')],
  ])('a voter that %s leaves the budget without confirmation', (_, change) => {
    const guard = guarded();
    change(guard.world);
    expect(summary(guard.reconcile().budgetChange?.to)).toBe('2 of arc-0 arc-1');
    expect(guard.condition).toMatch(/^True EvictionsBlocked.*: arc-2\./);
  });

  test('a live voter that is not Ready stays selected, and is named', () => {
    const guard = guarded();
    guard.world.pod('arc-1', { ready: false });
    guard.settle();
    expect(guard.budget).toBe('2 of arc-0 arc-1 arc-2');
    expect(guard.condition).toContain('Not live or not Ready, and to be restored first: arc-1.');
  });

  test('a returning voter is counted only by a confirmed action', () => {
    const guard = guarded();
    guard.world.hangs('arc-2');
    guard.settle();
    guard.world.responds('arc-2', {});
    expect(guard.reconcile()).toMatchObject({ budgetChange: undefined, action: { kind: 'UpdateBudget' } });
    expect(guard.budget).toBe('2 of arc-0 arc-1');
  });

  test('a voter that misses a read stays selected until the voter that replaces it in the quorum is', () => {
    const guard = guarded();
    guard.world.hangs('arc-2');
    guard.settle();
    guard.world.responds('arc-2', {}).hangs('arc-1');
    expect(guard.reconcile().action).toBeUndefined();
    expect(guard.budget).toBe('3 of arc-0 arc-1 arc-2');
    guard.settle();
    expect(guard.budget).toBe('2 of arc-0 arc-2');
  });

  test('one budget covers several StatefulSets, and ignores one of non-voters', () => {
    const world = cluster().set('arc', { replicas: 2 }).voters(2).set('b', { replicas: 1 }).voters(1, 'b');
    const guard = new Guarded(world.set('read', { replicas: 4 }).member('read-0', 'Nonvoter'));
    guard.traits({ promotesLearners: true }).settle();
    expect(guard.budget).toBe('2 of arc-0 arc-1 b-0');
  });

  test('pods that may join raise minAvailable before they vote', () => {
    const guard = guarded();
    guard.world.scale('arc', 5);
    expect(summary(guard.reconcile().budgetChange?.to)).toBe('3 of arc-0 arc-1 arc-2');
    expect(guard.condition).toContain('Not voters yet, but counted toward the future quorum: arc-3, arc-4.');
  });

  test.each([
    [{}, 'statefulset/arc'],
    [{ replicas: 5 }, 'raft/arc'],
  ])('pods that cannot join are named, and with %j scaling %s back is offered', (spec, object) => {
    const guard = guarded();
    const crashLooping = { ready: false, crashLooping: true };
    guard.world.spec(spec).scale('arc', 5).pod('arc-3', crashLooping).pod('arc-4', crashLooping);
    guard.settle();
    expect(guard.condition).toContain(
      `Crash-looping: arc-3, arc-4. If they cannot join, scale back (kubectl scale ${object} -n db --replicas=3).`,
    );
  });

  test('scaling back is not offered if it would stop a voter', () => {
    const guard = guarded();
    guard.world.scale('arc', 5).member('arc-4').pod('arc-3', { ready: false }).member('arc-5').scale('arc', 6);
    guard.world.notMember('arc-1').hangs('arc-2');
    guard.settle();
    expect(guard.condition).toContain('future quorum: arc-1, arc-3.');
    expect(guard.condition).not.toContain('scale back');
  });

  test('a message with long names leaves out a command that it has no room for', () => {
    const guard = guarded();
    guard.budgets = { policyProblem: 'x'.repeat(800) };
    guard.world.hangs('arc-2');
    guard.settle();
    expect(guard.condition).toMatch(/restored first: arc-2\.$/);
  });

  test.each([
    [undefined, '60s', 10_000],
    ['5m', '60s', 60_000],
    ['30s', '1h', 30_000],
  ])('with pollInterval %s in the guard and %s in admin, the next poll is in %i ms', (pollInterval, admin, next) => {
    const guard = guarded(3, { pollInterval }, cluster().spec({ admin: { pollInterval: admin } }));
    expect(guard.reconcile().requeueAt - guard.world.now().monotonic).toBe(next);
  });

  test.each([
    [true, '3 of arc-0 arc-1 arc-2'],
    [false, '2 of arc-0 arc-1 arc-2'],
  ])('a non-voter among voters, where promotesLearners is %s, gives %s', (promotesLearners, budget) => {
    const guard = guarded().traits({ promotesLearners });
    guard.world.scale('arc', 4).member('arc-3', 'Nonvoter');
    guard.settle();
    expect(guard.budget).toBe(budget);
  });

  test('a dead voter is removed without the budget, which is not loosened meanwhile', () => {
    const guard = new Guarded(scaledDown());
    guard.settle();
    guard.healthy = () => 0;
    guard.publish().settled();
    expect(guard.world.send()).not.toHaveProperty('reservation');
    guard.own = guard.own && { ...guard.own, minAvailable: 4 };
    expect(guard.reconcile().action).toBeUndefined();
  });
});

describe('matchLabels', () => {
  function labelled(change: (guard: Guarded) => unknown = () => {}): string | undefined {
    const guard = guarded(3, {}, cluster().set('arc', { selector: 'role=a,app=arc,tier in (x,y)' }));
    guard.budgets = { podLabels: [['app=arc', 'role=a', 'chart=1.0']] };
    change(guard);
    guard.settle();
    return guard.own?.labels;
  }

  test.each<[string, (guard: Guarded) => unknown, string]>([
    ['are those of the selector, which no rollout changes', () => {}, 'app=arc,role=a'],
    [
      'are shared by all StatefulSets',
      ({ world }) => world.set('b', { replicas: 0, selector: 'app=arc,role=b' }),
      'app=arc',
    ],
    ['outlast the StatefulSet', ({ world }) => world.missing('arc'), 'app=arc,role=a'],
    ['follow a pod that was relabelled', (guard) => (guard.budgets = { podLabels: [['app=arc']] }), 'app=arc'],
  ])('%s', (_, change, labels) => expect(labelled(change)).toBe(labels));
});

describe('the status', () => {
  test('shows the stored budget, and is False, until a stricter one is stored', () => {
    const guard = guarded();
    guard.failsToWrite = true;
    guard.world.scale('arc', 5);
    guard.reconcile();
    expect(guard.world.status.disruptionGuard).toMatchObject({ minAvailable: 2, evictionsAllowed: 1 });
    expect(guard.condition).toMatch(/^False BudgetPending: .* is out of date, so an eviction can break quorum/);
    guard.failsToWrite = false;
    guard.reconcile();
    expect(guard.world.status.disruptionGuard).toMatchObject({ minAvailable: 3, evictionsAllowed: 0 });
    expect(guard.condition).toMatch(/^True EvictionsBlocked/);
  });

  test('shows that every pod can be evicted while the budget is missing', () => {
    const guard = guarded();
    Object.assign(guard, { own: undefined, failsToWrite: true }).reconcile();
    expect(guard.world.status.disruptionGuard).toMatchObject({ minAvailable: 0, evictionsAllowed: 3 });
    expect(guard.condition).toMatch(/^False BudgetPending: .* is missing/);
  });

  test('is False if the stored budget cannot be relied on', () => {
    const guard = guarded();
    guard.budgets = { problem: 'Weakened.' };
    guard.reconcile();
    expect(guard.condition).toBe('False BudgetUnavailable: Weakened.');
  });
});
