import { describe, expect, test } from '@jest/globals';

import type { Decision } from '../../src/membership/decide.ts';
import { agreesWith, expectsBudgetUpdate } from '../../src/membership/expectations.ts';
import type { Facts } from '../../src/membership/model/observation.ts';
import { cluster } from './cluster.ts';
import { Guarded } from './plan/disruption/guarded.ts';

function newGuard(replicas = 5, settings = {}): Guarded {
  return new Guarded(cluster().set('arc', { replicas }).voters(replicas), settings);
}

function expects(guard: Guarded, change: (facts: Facts) => Partial<Facts> = () => ({})): boolean {
  const facts = guard.publish().observe();
  return expectsBudgetUpdate({ ...facts, ...change(facts) }, guard.world.memory);
}

describe('a first budget', () => {
  test('is expected for Ready pods, also before the budgets are read', () => {
    expect([expects(newGuard()), expects(newGuard(), () => ({ budgets: undefined }))]).toEqual([true, true]);
  });

  const other = { name: 'chart', pods: ['arc-0'], expectedPods: 5, desiredHealthy: 3 };

  test.each<[string, (facts: Facts) => Partial<Facts>]>([
    ['a pod is missing', ({ pods }) => ({ pods: new Map([...pods, ['arc-4', 'absent']]) })],
    ['the StatefulSet is missing', () => ({ sets: new Map([['arc', 'absent']]) })],
    ['budgets cannot be watched', () => ({ budgets: { kind: 'unavailable', message: 'Forbidden.' } })],
    ['another budget conflicts', () => ({ budgets: { kind: 'known', own: undefined, others: [other] } })],
    ['the guard is lifted', (facts) => ({ cluster: { ...facts.cluster, isGuardLifted: true } })],
    ['the spec is invalid', (facts) => ({ cluster: { ...facts.cluster, settings: { invalid: 'No.' } } })],
    [
      'this spec was reconciled without one',
      ({ cluster: own }) => ({ cluster: { ...own, status: { observedGeneration: own.generation } } }),
    ],
  ])('is not expected if %s', (_, change) => expect(expects(newGuard(), change)).toBe(false));

  test('is not expected while a write is in flight', () => {
    expect(expects(newGuard().remember({ isWritingBudget: true }))).toBe(false);
  });
});

describe('a looser budget', () => {
  const afterLoss = (replicas: number, settings = {}) => {
    const guard = newGuard(replicas, settings);
    guard.settle();
    guard.reconcile();
    expect(expects(guard)).toBe(false);
    guard.world.pod('arc-0', { uid: 'new' });
    return guard;
  };

  test('is expected only if the other pods can spare one', () => {
    expect([afterLoss(5), afterLoss(3), afterLoss(5, { spareVoters: 1 })].map((each) => expects(each))).toEqual([
      true,
      false,
      false,
    ]);
  });

  test('is not expected without a verified leader', () => {
    expect(expects(afterLoss(5), (facts) => ({ cluster: { ...facts.cluster, status: {} } }))).toBe(false);
  });
});

test('a second decision stands only with the same live members, and nothing to change', () => {
  const world = cluster().set('arc', { replicas: 3 }).voters(3);
  const first: Decision = world.reconcile();
  const aged = { ...first.status, members: first.status.members?.map((each) => ({ ...each, live: false })) };
  const others: readonly Partial<Decision>[] = [
    { status: aged },
    { status: {} },
    { budgetChange: { from: undefined, to: undefined } },
    { action: newGuard().reconcile().action },
  ];
  expect(agreesWith(first.status, first)).toBe(true);
  expect(others.map((other) => agreesWith(first.status, { ...first, ...other }))).toEqual([false, false, false, false]);
  expect(agreesWith({}, first)).toBe(false);
});
