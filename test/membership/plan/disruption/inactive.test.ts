import { describe, expect, test } from '@jest/globals';

import type { OtherBudget } from '../../../../src/membership/model/budget.ts';
import { cluster } from '../../cluster.ts';
import type { Cluster } from '../../cluster.ts';
import { verifiedBy } from '../../proof.ts';
import { Guarded, guarded, lift } from './guarded.ts';

const voters = ['arc-0', 'arc-1', 'arc-2'];
const other = (changes: Partial<OtherBudget> = {}): OtherBudget => ({
  name: 'chart',
  pods: voters,
  expectedPods: 3,
  desiredHealthy: 2,
  ...changes,
});

/** Three healthy voters whose guard has just been enabled. */
const enabled = (world = verifiedBy('quorumRead', cluster)) => new Guarded(world.set('arc').voters(3));

function beside(budget: OtherBudget, guard = enabled()): Guarded {
  guard.budgets = { others: [budget] };
  guard.settle();
  return guard;
}

describe.each([false, true])('with suspend %s', (suspend) => {
  test.each<[string, (world: Cluster) => unknown, string | undefined]>([
    ['turned off', (world) => world.spec({ disruptionGuard: undefined }), undefined],
    [
      'lifted',
      (world) => world.facts({ isGuardLifted: true }),
      'False GuardLifted: The guard was lifted by an annotation. To enable it again: kubectl raft guard restore arc -n db',
    ],
  ])('a guard that is %s holds no pod, and is in the status until its budget is gone', (_, change, condition) => {
    const guard = guarded(3, { rollouts: true });
    change(guard.world.spec({ suspend }));
    const { disruptionGuard } = guard.reconcile().status;
    expect(disruptionGuard?.podDisruptionBudget).toBe('raftcluster-arc');
    expect(disruptionGuard).not.toHaveProperty('heldPods');
    expect(guard.budget).toBe('none');
    expect(guard.reconcile().status).not.toHaveProperty('disruptionGuard');
    expect(guard.condition).toBe(condition);
  });
});

test('a suspended cluster keeps its budget, and its held pods for when it is resumed', () => {
  const guard = guarded(3, { rollouts: true });
  guard.world.spec({ suspend: true }).scale('arc', 2);
  guard.settle();
  expect(guard.budget).toBe('2 of arc-0 arc-1 arc-2');
  expect(guard.world.status.disruptionGuard?.heldPods).toEqual(['arc-0', 'arc-1']);
  expect(guard.condition).toMatch(/^Unknown Suspended/);
  expect(guard.condition).toContain(lift);
  guard.own = undefined;
  guard.settle();
  expect(guard.condition).not.toContain(lift);
});

test('an invalid spec makes the condition unknown', () => {
  const guard = guarded();
  guard.world.facts({ invalid: 'spec.members' });
  guard.settle();
  expect(guard.condition).toMatch(/^Unknown InvalidSpec/);
});

test('until budgets have been read, the status stays as it is', () => {
  const { world } = guarded(3, { rollouts: true });
  const { status } = world;
  expect(world.facts({ budgets: undefined }).reconcile()).toMatchObject({ status, action: undefined });
});

test('without permission, the voters stay held, and a budget that is left is mentioned', () => {
  const budgets = { kind: 'unavailable', message: 'No permission.' } as const;
  const guard = guarded(3, { rollouts: true });
  const { disruptionGuard } = guard.world.status;
  expect(guard.world.facts({ budgets }).reconcile().status.disruptionGuard).toEqual(disruptionGuard);
  expect(guard.condition).toBe(
    `False BudgetUnavailable: No permission. Until then, an existing budget is not updated, and rollouts wait. ${lift}`,
  );
  expect(guard.world.scale('arc', 2).reconcile().status.disruptionGuard?.heldPods).toEqual(['arc-0', 'arc-1']);
  const fresh = new Guarded(cluster().set('arc').voters(3).facts({ budgets }));
  fresh.world.reconcile();
  expect(fresh.condition).toBe('False BudgetUnavailable: No permission.');
});

test('a failed write releases no pod, is reported until one succeeds, and is retried after a pause', () => {
  const guard = guarded(3, { rollouts: true });
  const { world } = guard;
  const until = world.monotonic + 5000;
  world.set('arc', { revision: 'new' }).hangs('arc-0');
  world.memory = { ...world.memory, refusedBudget: { message: 'Refused.', until } };
  expect(guard.reconcile()).toMatchObject({ action: undefined, budgetChange: undefined });
  expect(world.status.disruptionGuard).toMatchObject({ heldPods: voters, minAvailable: 2 });
  expect(guard.condition).toMatch(/^False BudgetUnavailable: Refused\. .* is out of date/);
  world.after(5000);
  guard.settle();
  expect(guard.condition).toMatch(/^True RolloutWaiting/);
  expect(world.memory.refusedBudget).toBeUndefined();
});

test('nothing else is planned while a write is in flight, and a stricter budget stays True', () => {
  const guard = guarded();
  guard.own = guard.own && { ...guard.own, minAvailable: 3 };
  guard.world.memory = { ...guard.world.memory, isWritingBudget: true };
  expect(guard.reconcile().action).toBeUndefined();
  expect(guard.condition).toMatch(/^True EvictionsBlocked/);
});

describe('beside another budget', () => {
  test('the guard stays off, and the chart value is named', () => {
    const guard = beside(other());
    expect(guard.budget).toBe('none');
    expect(guard.condition).toMatch(/^False BudgetConflict: PodDisruptionBudget chart .* set pdb\.create to false\.$/);
    expect(guard.condition).not.toContain('spareVoters');
  });

  test('the other one is to be kept until the operator could create its own', () => {
    const guard = enabled();
    guard.world.hangs(...voters);
    expect(beside(other(), guard).condition).toMatch(/^False BudgetConflict.*Keep it: the operator cannot take over/);
    guard.world.spec({ suspend: true });
    expect(beside(other(), guard).condition).not.toContain('remove that budget');
  });

  test('an active guard keeps its budget up to date, and its held pods', () => {
    const guard = guarded(3, { rollouts: true }, verifiedBy('quorumRead', cluster));
    guard.world.hangs('arc-2');
    expect(beside(other(), guard).budget).toBe('2 of arc-0 arc-1');
    expect(guard.world.status.disruptionGuard?.heldPods).toEqual(voters);
    expect(guard.condition).toMatch(/^False BudgetConflict: .* also selects.*pdb\.create to false\. To lift/);
  });

  test('it is not to be removed while the budget of an active guard is missing', () => {
    const guard = guarded(3, {}, verifiedBy('quorumRead', cluster));
    Object.assign(guard, { own: undefined, failsToWrite: true, budgets: { others: [other()] } }).reconcile();
    expect(guard.condition).toMatch(/^False BudgetPending/);
  });

  test('a stricter one is replaced only with as many spare voters', () => {
    expect(beside(other({ desiredHealthy: 3 })).condition).toContain('set spec.disruptionGuard.spareVoters to 1.');
  });

  test.each([
    ['also covers other pods', () => beside(other({ expectedPods: 7 })), 'Keep it, and exclude the voters'],
    [
      'protects data outside the Raft log',
      () => beside(other(), enabled(cluster())),
      'Keep it, with maxUnavailable: 1. Arc pods also hold data',
    ],
  ])('one that %s is to be kept', (_, make, advice) => {
    expect(make().condition).toContain(advice);
    expect(make().condition).not.toContain('remove that budget');
  });

  test('one on a learner is no conflict', () => {
    const guard = enabled();
    guard.world.set('read', { replicas: 1 }).member('read-0', 'Nonvoter');
    expect(beside(other({ pods: ['read-0'] }), guard).condition).toMatch(/^True/);
  });

  test('pods of a StatefulSet that it does not select do not hide its other workloads', () => {
    const guard = enabled();
    guard.world.set('read', { replicas: 4 });
    expect(beside(other({ expectedPods: 7 }), guard).condition).toMatch(/guards neither.*other workloads/);
  });

  test('an active guard replaces it also without a quorum', () => {
    const guard = guarded(3, {}, verifiedBy('quorumRead', cluster));
    guard.world.hangs(...voters);
    expect(beside(other(), guard).condition).toContain('remove that budget');
  });

  test('no spare voter is advised for a single voter', () => {
    const guard = new Guarded(verifiedBy('quorumRead', cluster).set('arc', { replicas: 1 }).voters(1));
    expect(beside(other(), guard).condition).toMatch(/rollouts\. To use the guard/);
  });

  test('one on non-voters alone is no conflict', () => {
    expect(beside(other({ pods: ['read-0'] })).budget).toBe('2 of arc-0 arc-1 arc-2');
  });

  test('it is named before any voter is known, also while the StatefulSet is missing', () => {
    const guard = new Guarded(verifiedBy('quorumRead', cluster).missing('arc'));
    expect(beside(other(), guard).condition).toMatch(/^False BudgetConflict/);
  });

  test('a voter outside the StatefulSets does not hide it', () => {
    const guard = guarded(3, {}, verifiedBy('quorumRead', cluster));
    guard.world.member('elsewhere');
    expect(beside(other(), guard).condition).toMatch(/^False BudgetConflict/);
  });

  test('one with the same name is left alone', () => {
    const guard = beside(other({ name: 'raftcluster-arc', pods: [] }), new Guarded(cluster().set('arc').voters(3)));
    expect(guard.condition).toContain('(kubectl -n db delete pdb raftcluster-arc)');
  });

  test('the younger of two RaftClusters has none', () => {
    const guard = enabled();
    guard.world.facts({ otherClusters: [{ name: 'older', createdAt: '2020-01-01T00:00:00Z', sets: ['arc'] }] });
    guard.settle();
    expect(guard.budget).toBe('none');
    expect(guard.condition).toContain('the older RaftCluster older. Delete one of the two');
  });
});
