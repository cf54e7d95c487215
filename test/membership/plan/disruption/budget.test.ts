import { describe, expect, test } from '@jest/globals';

import { closingOnChange } from '../../../../src/membership/plan/disruption/tighten.ts';
import { cluster, scaledDown } from '../../cluster.ts';
import type { Cluster } from '../../cluster.ts';
import { Guarded, guarded, lift, summary } from './guarded.ts';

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

  test('a cluster at rest causes no write', () => {
    const guard = guarded();
    const { status } = guard.world;
    guard.world.after(60_000);
    expect(guard.pass()).toMatchObject({ status, action: undefined, budgetChange: undefined });
    expect(guard.condition).toBe(
      'True EvictionsAllowed: PodDisruptionBudget raftcluster-arc allows 1 eviction: it counts 3 of 3 voters, and 2 must stay available.',
    );
  });

  test('two voters are told why nothing can be evicted, and how to lift the guard', () => {
    expect(guarded(2).condition).toContain(`A cluster needs three voters to spare one. ${lift}`);
  });

  test('spare voters raise minAvailable', () => {
    expect(guarded(5, { spareVoters: 1 }).budget).toMatch(/^4 of/);
    expect(guarded(3, { spareVoters: 1 }).condition).toMatch(/^True EvictionsBlocked.*spareVoters is 1\./);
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
    ['has a new pod that lags', (world) => world.pod('arc-2', { uid: 'new' }).answers('arc-2', { lastLogIndex: 1n })],
    ['is scaled away and still running', (world) => world.scale('arc', 2).pod('arc-2')],
  ])('a voter that %s leaves the budget without confirmation', (_, change) => {
    const guard = guarded();
    change(guard.world);
    expect(summary(guard.pass().budgetChange?.to)).toBe('2 of arc-0 arc-1');
    expect(guard.condition).toMatch(/^True EvictionsBlocked.*: arc-2\./);
  });

  test('a live voter that is not Ready stays selected, and is named', () => {
    const guard = guarded();
    guard.world.pod('arc-1', { ready: false });
    guard.settle();
    expect(guard.budget).toBe('2 of arc-0 arc-1 arc-2');
    expect(guard.condition).toContain('Not live or not Ready: arc-1.');
  });

  test('a returning voter is counted only by a confirmed action', () => {
    const guard = guarded();
    guard.world.hangs('arc-2');
    guard.settle();
    guard.world.answers('arc-2', {});
    expect(guard.pass()).toMatchObject({ budgetChange: undefined, action: { kind: 'UpdateBudget' } });
    expect(guard.budget).toBe('2 of arc-0 arc-1');
  });

  test('a voter that misses a read stays selected until the voter that replaces it in the quorum is', () => {
    const guard = guarded();
    guard.world.hangs('arc-2');
    guard.settle();
    guard.world.answers('arc-2', {}).hangs('arc-1');
    const { action } = guard.pass();
    expect(guard.budget).toBe('2 of arc-0 arc-1');
    expect(action?.kind === 'UpdateBudget' && summary(action.to)).toBe('3 of arc-0 arc-1 arc-2');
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
    expect(summary(guard.pass().budgetChange?.to)).toBe('3 of arc-0 arc-1 arc-2');
    expect(guard.condition).toContain('Counted as future voters: arc-3, arc-4.');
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
    expect(guard.pass().action).toBeUndefined();
  });
});

describe('without verified live voters', () => {
  test('no budget is created', () => {
    const guard = new Guarded(cluster().set('arc').voters(3).leader(undefined));
    expect(guard.settle()).toBeUndefined();
    expect(guard.world.status.disruptionGuard).toBeUndefined();
    expect(guard.condition).toMatch(/^False BudgetPending: .* once a leader and its live voters are verified/);
  });

  test.each<[string, (world: Cluster) => unknown]>([
    ['no pod responds', (world) => world.hangs('arc-0', 'arc-1', 'arc-2')],
    ['there is no leader', (world) => world.leader(undefined)],
    ['the configuration is not committed', (world) => world.commitsNothing()],
    ['quorum rests on a terminating pod', (world) => world.terminating('arc-1').hangs('arc-2')],
    ['pods were replaced', (world) => world.leader(undefined).pod('arc-1', { uid: 'new' }).pod('arc-2', 'absent')],
    ['the StatefulSet was orphaned', (world) => world.missing('arc').pod('arc-0').pod('arc-1').leader(undefined)],
    ['a pod is not Ready', (world) => world.hangs('arc-0', 'arc-1', 'arc-2').pod('arc-2', { ready: false })],
    ['a restarted pod responds', (world) => world.leader(undefined).pod('arc-2', { ready: false, endsSoon: true })],
  ])('the budget closes and keeps every pod if %s', (_, change) => {
    const guard = guarded();
    change(guard.world);
    guard.settle();
    expect(guard.budget).toBe('3 of arc-0 arc-1 arc-2');
    expect(guard.condition).toMatch(/^True EvictionsBlocked.*See the QuorumHealthy condition/);
  });

  test('a crash-looping pod stays replaceable', () => {
    const guard = guarded();
    guard.world.leader(undefined).hangs('arc-2').pod('arc-2', { ready: false, endsSoon: true });
    guard.settle();
    expect(guard.budget).toBe('2 of arc-0 arc-1');
  });

  test('the budget is deleted once every pod is scaled away', () => {
    const guard = guarded();
    guard.world.scale('arc', 0);
    guard.settle();
    expect(guard.budget).toBe('none');
  });
});

describe('before the store is queried', () => {
  const closing = (change: (world: Cluster) => unknown) => {
    const world = guarded().publish();
    change(world);
    const result = closingOnChange(world.observe());
    return result && summary(result.to);
  };

  test.each<[string, (world: Cluster) => unknown]>([
    ['terminating', (world) => world.terminating('arc-2')],
    ['replaced', (world) => world.pod('arc-2', { uid: 'new' })],
    ['scaled away', (world) => world.scale('arc', 2).pod('arc-2')],
  ])('a pod that is %s closes the budget', (_, change) => expect(closing(change)).toBe('3 of arc-0 arc-1 arc-2'));

  test.each<[string, (world: Cluster) => unknown]>([
    ['nothing changed', () => {}],
    ['it is suspended', (world) => world.terminating('arc-2').spec({ suspend: true })],
    ['its spec is invalid', (world) => world.terminating('arc-2').facts({ invalid: 'spec' })],
    ['budgets were not read', (world) => world.terminating('arc-2').facts({ budgets: undefined })],
  ])('the budget stays if %s', (_, change) => expect(closing(change)).toBeUndefined());
});
