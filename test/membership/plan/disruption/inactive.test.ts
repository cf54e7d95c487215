import { describe, expect, test } from '@jest/globals';

import type { OtherBudget } from '../../../../src/membership/model/budget.ts';
import { cluster } from '../../cluster.ts';
import type { Cluster } from '../../cluster.ts';
import { provenBy } from '../../proof.ts';
import { Guarded, guarded, lift } from './guarded.ts';

const voters = ['arc-0', 'arc-1', 'arc-2'];
const other = (changes: Partial<OtherBudget> = {}): OtherBudget => ({
  name: 'chart',
  pods: voters,
  expectedPods: 3,
  desiredHealthy: 2,
  ...changes,
});

function beside(budget: OtherBudget, guard = guarded(3, {}, provenBy('vouched', cluster))): Guarded {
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
      'False GuardLifted: The guard was lifted by an annotation. To enable it again: kubectl -n db annotate raft arc raftcluster.dev/disruption-guard-',
    ],
  ])('a guard that is %s holds no pod, and is in the status until its budget is gone', (_, change, condition) => {
    const guard = guarded(3, { rollouts: true });
    change(guard.world.spec({ suspend }));
    const { disruptionGuard } = guard.pass().status;
    expect(disruptionGuard?.podDisruptionBudget).toBe('raftcluster-arc');
    expect(disruptionGuard).not.toHaveProperty('heldPods');
    expect(guard.budget).toBe('none');
    expect(guard.pass().status).not.toHaveProperty('disruptionGuard');
    expect(guard.condition).toBe(condition);
  });
});

test('a suspended cluster keeps its budget and holds no pod', () => {
  const guard = guarded(3, { rollouts: true });
  guard.world.spec({ suspend: true }).scale('arc', 0);
  guard.settle();
  expect(guard.budget).toBe('2 of arc-0 arc-1 arc-2');
  expect(guard.world.status.disruptionGuard).not.toHaveProperty('heldPods');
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
  expect(world.facts({ budgets: undefined }).pass()).toMatchObject({ status, action: undefined });
});

test('without permission, no pod is held, and a budget that is left is mentioned', () => {
  const budgets = { kind: 'unavailable', message: 'No permission.' } as const;
  const guard = guarded(3, { rollouts: true });
  expect(guard.world.facts({ budgets }).pass().status.disruptionGuard).not.toHaveProperty('heldPods');
  expect(guard.condition).toBe(`False BudgetUnavailable: No permission. An existing budget is not updated. ${lift}`);
  const fresh = new Guarded(cluster().set('arc').voters(3).facts({ budgets }));
  fresh.world.pass();
  expect(fresh.condition).toBe('False BudgetUnavailable: No permission.');
});

test('a refused write is reported until one succeeds or none is needed, and is retried after a pause', () => {
  const guard = new Guarded(cluster().set('arc').voters(3));
  const { world } = guard;
  const until = world.monotonic + 10_000;
  world.memory = { ...world.memory, refusedBudget: { message: 'Refused.', until } };
  expect(guard.pass()).toMatchObject({ action: undefined, wakeAt: until });
  world.after(10_000);
  expect(guard.pass().action?.kind).toBe('UpdateBudget');
  expect(guard.condition).toBe('False BudgetUnavailable: Refused.');
  guard.settle();
  expect(guard.condition).toMatch(/^True EvictionsAllowed/);
});

describe('beside another budget', () => {
  test('the own one is withdrawn, and the chart value is named', () => {
    const guard = beside(other());
    expect(guard.budget).toBe('none');
    expect(guard.condition).toMatch(/^False BudgetConflict: PodDisruptionBudget chart .* set pdb\.create to false\.$/);
    expect(guard.condition).not.toContain('spareVoters');
  });

  test('a stricter one is replaced only with as many spare voters', () => {
    expect(beside(other({ desiredHealthy: 3 })).condition).toContain('set spec.disruptionGuard.spareVoters to 1.');
  });

  test.each([
    ['also covers other pods', () => beside(other({ expectedPods: 7 })), 'Keep it, and exclude the voters'],
    ['protects data outside the Raft log', () => beside(other(), guarded()), 'Keep it: Arc pods also hold data'],
  ])('one that %s is to be kept', (_, make, advice) => {
    expect(make().condition).toContain(advice);
    expect(make().condition).not.toContain('remove that budget');
  });

  test('one on non-voters alone is no conflict', () => {
    expect(beside(other({ pods: ['read-0'] })).budget).toBe('2 of arc-0 arc-1 arc-2');
  });

  test('it is named before any voter is known, also while the StatefulSet is missing', () => {
    const guard = new Guarded(provenBy('vouched', cluster).missing('arc'));
    expect(beside(other(), guard).condition).toMatch(/^False BudgetConflict/);
  });

  test('a voter outside the StatefulSets does not hide it', () => {
    const guard = guarded(3, {}, provenBy('vouched', cluster));
    guard.world.member('elsewhere');
    expect(beside(other(), guard).condition).toMatch(/^False BudgetConflict/);
  });

  test('one with the same name is left alone', () => {
    const guard = beside(other({ name: 'raftcluster-arc', pods: [] }), new Guarded(cluster().set('arc').voters(3)));
    expect(guard.condition).toContain('delete it: kubectl -n db delete pdb raftcluster-arc');
  });

  test('the younger of two RaftClusters has none', () => {
    const guard = guarded();
    guard.world.facts({ rivals: [{ name: 'older', createdAt: '2020-01-01T00:00:00Z', sets: ['arc'] }] });
    guard.settle();
    expect(guard.budget).toBe('none');
    expect(guard.condition).toContain('the older RaftCluster older');
  });
});
