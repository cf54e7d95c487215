import { describe, expect, test } from '@jest/globals';

import type { Budget } from '../../../../../src/membership/model/budget.ts';
import { closingOnChange } from '../../../../../src/membership/plan/disruption/budget/closed-budget.ts';
import { cluster } from '../../../cluster.ts';
import type { Cluster } from '../../../cluster.ts';
import { Guarded, guarded, stop, summary, withoutLastLeader } from '../guarded.ts';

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
    [
      'a pod crash-loops',
      (world) => stop(world.set('arc', { claims: ['data'] }).leader(undefined), 'arc-2', { crashLooping: true }),
    ],
  ])('the budget closes and keeps every pod if %s', (_, change) => {
    const guard = guarded();
    change(guard.world);
    guard.settle();
    expect(guard.budget).toBe('3 of arc-0 arc-1 arc-2');
    expect(guard.condition).toMatch(/^True EvictionsBlocked.*Fix the cause in the QuorumHealthy condition\.$/);
  });

  test('a voter that had left the budget is selected again, because quorum may need it', () => {
    const guard = guarded();
    guard.world.hangs('arc-2');
    guard.settle();
    guard.world.hangs('arc-0');
    guard.settle();
    expect(guard.budget).toBe('3 of arc-0 arc-1 arc-2');
  });

  test.each<[string, Budget | undefined]>([
    ['deleted', undefined],
    ['edited', { pods: new Map(), minAvailable: 0, labels: '' }],
  ])('a budget that was %s is restored, closed', (_, own) => {
    const guard = guarded();
    guard.world.hangs('arc-0', 'arc-1', 'arc-2');
    guard.own = own;
    guard.settle();
    expect(guard.budget).toBe('3 of arc-0 arc-1 arc-2');
  });

  test('a leader that lists a minority of the selected pods takes none out of the budget', () => {
    const guard = guarded();
    withoutLastLeader(guard.world).notMember('arc-0').notMember('arc-1').hangs('arc-0', 'arc-1').leader('arc-2');
    guard.settle();
    guard.settle();
    expect(guard.budget).toBe('3 of arc-0 arc-1 arc-2');
    expect(guard.condition).toContain('which do not follow it: arc-0, arc-1.');
  });

  test('pods that may have joined unseen are protected, and do not make the leader a stray afterwards', () => {
    const guard = guarded(1, { rollouts: true });
    guard.world.hangs('arc-0').scale('arc', 3);
    guard.settle();
    expect(guard.budget).toBe('3 of arc-0 arc-1 arc-2');
    expect(guard.world.status.disruptionGuard?.heldPods).toHaveLength(3);
    guard.world.responds('arc-0', {});
    guard.settle();
    expect(guard.budget).toBe('2 of arc-0');
  });

  test.each([
    ['Arc', '3 of arc-0 arc-1 arc-2'],
    ['Etcd', '4 of arc-0 arc-1 arc-2 arc-3'],
  ])('a non-voter of %s gives %s, by whether the store can promote it', (type, budget) => {
    const guard = guarded();
    guard.world.spec({ store: { type } }).scale('arc', 4).member('arc-3', 'Nonvoter').leader(undefined);
    guard.settle();
    expect(guard.budget).toBe(budget);
  });

  test('a non-voter that starts a cluster of its own is not protected', () => {
    const guard = guarded(3, { rollouts: true });
    const { world } = guard;
    world.set('read', { replicas: 1 }).notMember('arc-0').notMember('arc-1').notMember('arc-2');
    withoutLastLeader(world).member('read-0').leader('read-0').hangs('arc-0', 'arc-1', 'arc-2');
    guard.settle();
    guard.settle();
    expect(guard.budget).toBe('3 of arc-0 arc-1 arc-2');
    expect(world.status.disruptionGuard?.heldPods).toHaveLength(3);
  });

  test('a voter that had left the budget is selected again if it starts a cluster of its own', () => {
    const guard = guarded();
    const { world } = guard;
    world.hangs('arc-2');
    guard.settle();
    expect(guard.budget).toBe('2 of arc-0 arc-1');
    withoutLastLeader(world).notMember('arc-0').notMember('arc-1').hangs('arc-0', 'arc-1');
    world.responds('arc-2', {}).leader('arc-2');
    guard.settle();
    expect(guard.budget).toBe('3 of arc-0 arc-1 arc-2');
  });

  test('a guard that became active on a stray pod moves to the real voters, and lets that pod go', () => {
    const world = cluster().set('arc').set('read', { replicas: 1 }).member('read-0').leader('read-0');
    const guard = new Guarded(world, { rollouts: true });
    guard.settle();
    expect(guard.budget).toMatch(/of read-0$/);
    world.voters(3).member('read-0', 'Nonvoter').leader('arc-0');
    guard.settle();
    expect(guard.budget).toBe('2 of arc-0 arc-1 arc-2');
    expect(world.status.disruptionGuard?.heldPods).toEqual(['arc-0', 'arc-1', 'arc-2']);
  });

  test('a guard on one voter does not move to a stray pod', () => {
    const world = cluster().set('arc', { replicas: 1 }).set('read', { replicas: 1 }).voters(1);
    const guard = new Guarded(world, { rollouts: true });
    guard.settle();
    withoutLastLeader(world.hangs('arc-0').notMember('arc-0').member('read-0').leader('read-0'));
    guard.settle();
    expect(guard.budget).toMatch(/^\d+ of arc-0$/);
  });

  test('an invalid spec closes the budget', () => {
    const guard = guarded(3, { rollouts: true });
    guard.world.facts({ invalid: 'spec.members' });
    guard.settle();
    expect(guard.budget).toBe('3 of arc-0 arc-1 arc-2');
    expect(guard.world.status.disruptionGuard).toMatchObject({ minAvailable: 3, evictionsAllowed: 0 });
    expect(guard.world.status.disruptionGuard?.heldPods).toHaveLength(3);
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
    ['budgets were not read', (world) => world.terminating('arc-2').facts({ budgets: undefined })],
  ])('the budget stays if %s', (_, change) => expect(closing(change)).toBeUndefined());
});
