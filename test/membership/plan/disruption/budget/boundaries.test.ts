import { describe, expect, test } from '@jest/globals';

import { closingOnChange } from '../../../../../src/membership/plan/disruption/budget/closed-budget.ts';
import { cluster } from '../../../cluster.ts';
import { all, Guarded, guarded } from '../guarded.ts';

describe('a verified cluster that shares no pod with the protected one', () => {
  function isProtected(protectedVoters: number, otherVoters: number): boolean {
    const guard = guarded(protectedVoters);
    for (const pod of all.slice(0, protectedVoters)) guard.world.notMember(pod).hangs(pod);
    guard.world.set('other', { replicas: otherVoters }).voters(otherVoters, 'other').leader('other-0');
    guard.settle();
    return guard.budget.includes('other-0');
  }

  test('is protected too if it is as large', () => expect(isProtected(3, 3)).toBe(true));

  test('is not protected if it is one voter smaller', () => expect(isProtected(3, 2)).toBe(false));

  test('needs two voters, because any stray pod is a cluster of one', () => {
    expect(isProtected(1, 1)).toBe(false);
    expect(isProtected(1, 2)).toBe(true);
  });
});

test('a budget that needs all its pods is not written again when one of them leaves', () => {
  const world = guarded(2).publish().terminating('arc-1');
  expect(closingOnChange(world.observe())).toBeUndefined();
});

test('closing a budget never lowers minAvailable', () => {
  const guard = guarded(3, { spareVoters: 2 });
  guard.world.leader(undefined);
  guard.settle();
  expect(guard.budget).toBe('4 of arc-0 arc-1 arc-2');
});

test('a reservation never lowers minAvailable', () => {
  const world = cluster().set('arc', { replicas: 5, statusReplicas: 5 }).voters(5).spec({ replicas: 4 });
  const guard = new Guarded(world);
  guard.settle();
  guard.own = guard.own && { ...guard.own, minAvailable: 5 };
  expect(guard.reconcile().action?.reservation).toMatchObject({ healthy: 4, to: { minAvailable: 5 } });
});

test('a step that keeps the number of replicas reserves nothing', () => {
  const world = cluster().set('arc', { replicas: 3, statusReplicas: 3 }).voters(3).spec({ replicas: 4 });
  const guard = new Guarded(world);
  const scaleUp = guard.settle();
  if (scaleUp?.kind !== 'Scale') throw new Error('No scale-up is planned');
  const { reservation, ...step } = scaleUp;
  expect(reservation).toBeDefined();
  expect(guard.plan({ ...step, to: 3 }).action).toEqual({ ...step, to: 3 });
});

test('a budget that lacks pods allows zero evictions, not fewer', () =>
  expect(guarded(3, { spareVoters: 2 }).world.status.disruptionGuard?.evictionsAllowed).toBe(0));
