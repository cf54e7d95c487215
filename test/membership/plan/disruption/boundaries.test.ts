import { describe, expect, test } from '@jest/globals';

import { limits } from '../../../../src/api/limits.ts';
import { addVoters } from '../../../../src/membership/diagnose/advice/guard.ts';
import { cluster } from '../../cluster.ts';
import { verifiedBy } from '../../proof.ts';
import { all, Guarded, guarded } from './guarded.ts';
import { operator, outcome, store } from './restarting.ts';

test.each([
  [1, undefined],
  [0, 'UpdateBudget'],
])('%i ms before the pause after a failed write ends, the action is %s', (remaining, kind) => {
  const guard = guarded();
  guard.own = guard.own && { ...guard.own, minAvailable: 3 };
  guard.remember({ refusedBudget: { message: 'Refused.', until: guard.world.now().monotonic + remaining } });
  expect(guard.plan().action?.kind).toBe(kind);
});

test('the status has no empty lists while nothing is rolled out', () => {
  const status = guarded(3, { rollouts: true }).world.status.disruptionGuard;
  expect(status?.heldPods).toEqual(all);
  expect(status).not.toHaveProperty('releasedPods');
  expect(status).not.toHaveProperty('rollouts');
  expect(status).not.toHaveProperty('bypasses');
});

test('advice that fills the message exactly is kept, and is dropped with one character more', () => {
  const lengthWith = (padding: number) => {
    const refusedBudget = { message: `Refused${'.'.repeat(padding)}`, until: Infinity };
    return String(guarded().remember({ refusedBudget }).describe()?.message).length;
  };
  const room = limits.text - lengthWith(0);
  expect(lengthWith(room)).toBe(limits.text);
  expect(lengthWith(room + 1)).toBeLessThan(limits.text);
});

describe('another budget that expects three pods', () => {
  function adviceOn(pods: readonly string[], replicas: number, desiredHealthy = 2) {
    const guard = new Guarded(verifiedBy('quorumRead', cluster).set('arc', { replicas }).voters(replicas));
    guard.budgets = { others: [{ name: 'chart', pods, expectedPods: 3, desiredHealthy }] };
    guard.settle();
    return {
      remove: guard.condition?.includes(String(guard.world.settings().store.chartBudget)),
      raiseSpareVoters: guard.condition?.includes('spareVoters'),
    };
  }

  test('covers no other workload while one of three desired pods is missing', () =>
    expect(adviceOn(['arc-0', 'arc-1'], 3).remove).toBe(true));

  test('covers no other workload while the third pod is being scaled away', () =>
    expect(adviceOn(all, 2).remove).toBe(true));

  test('calls for spare voters only if it keeps more than a quorum', () => {
    expect(adviceOn(all, 3, 2).raiseSpareVoters).toBe(false);
    expect(adviceOn(all, 3, 3).raiseSpareVoters).toBe(true);
  });
});

test('a restart that cannot spare a voter advises growing to three only below three', () => {
  expect(outcome(store(2))).toContain(addVoters);
  expect(outcome(store(3), operator({ spareVoters: 1 }))).not.toContain(addVoters);
});
