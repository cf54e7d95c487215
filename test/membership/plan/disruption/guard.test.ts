import { describe, expect, test } from '@jest/globals';

import { assess } from '../../../../src/membership/assess/assess.ts';
import type { Action } from '../../../../src/membership/model/action.ts';
import { planGuard } from '../../../../src/membership/plan/disruption/guard.ts';
import { cluster } from '../../cluster.ts';
import { all, Guarded, guarded, rolling, stop } from './guarded.ts';
import type { Change } from './guarded.ts';

const unavailable = { budgets: { kind: 'unavailable', message: 'No permission.' } } as const;
const removalOf = (pod: string) => ({ kind: 'RemoveMember', pod }) as Action;

function withMinAvailable(minAvailable: number, guard = guarded(5)): Guarded {
  guard.own = guard.own && { ...guard.own, minAvailable };
  return guard;
}

describe('while budgets cannot be read', () => {
  const step = removalOf('arc-2');
  const planOf = ({ world }: Guarded) => planGuard(assess(world.facts(unavailable).context()), step);

  test('a step waits only for a guard that has been active', () => {
    expect(planOf(new Guarded(cluster().set('arc').voters(3))).action).toBe(step);
    expect(planOf(guarded())).toMatchObject({ action: undefined, stepWaits: expect.stringContaining('has to wait') });
  });

  test('a lifted guard still names its budget', () => {
    const guard = guarded();
    guard.world.facts({ isGuardLifted: true });
    expect(planOf(guard).status?.podDisruptionBudget).toBe('raftcluster-arc');
  });
});

describe('the status', () => {
  test('has no empty lists', () =>
    expect(guarded(3, { rollouts: true }).plan().status).toEqual({
      podDisruptionBudget: 'raftcluster-arc',
      minAvailable: 2,
      evictionsAllowed: 1,
      heldPods: all,
    }));

  test('follows the stored budget while the RaftCluster is suspended', () => {
    const guard = withMinAvailable(5);
    guard.world.spec({ suspend: true });
    expect(guard.reconcile().status.disruptionGuard?.minAvailable).toBe(5);
  });

  test('names a budget whose pods are all scaled away, until it is deleted', () => {
    const guard = guarded();
    guard.world.scale('arc', 0);
    expect(guard.plan()).toMatchObject({ status: { minAvailable: 2 }, onceWritten: { status: undefined } });
  });

  test('is not needed for the guard to stay active', () => {
    const guard = guarded();
    guard.world.leader(undefined).status = {};
    guard.settle();
    expect(guard.budget).toBe('3 of arc-0 arc-1 arc-2');
  });
});

test('a budget that needs no write has one report', () => expect(guarded().plan().onceWritten).toBeUndefined());

test.each([
  ['tightened', 2],
  ['loosened', 4],
])('a failed write is reported after its pause while the budget is still to be %s', (_, minAvailable) => {
  const guard = withMinAvailable(minAvailable).remember({ refusedBudget: { message: 'Refused.', until: 0 } });
  expect(guard.describe()?.reason).toBe('BudgetUnavailable');
});

test.each<[string, Change, number | undefined]>([
  ['running', (world) => world.hangs('arc-2'), 2],
  ['missing', (world) => world.pod('arc-2', 'absent'), undefined],
])('before a %s pod leaves the budget, the other voters are confirmed only if it may be live', (_, change, voters) => {
  const guard = guarded();
  change(guard.world);
  expect(guard.plan().change?.to?.pods.size).toBe(2);
  expect(guard.plan().change?.requiredPods?.size).toBe(voters);
});

test.each([
  ['only that pod is confirmed', [], ['arc-4']],
  ['and a running one leaves it, all its pods are confirmed', ['arc-3'], ['arc-0', 'arc-1', 'arc-2', 'arc-4']],
])('before a pod joins the budget, %s', (_, hanging, confirmed) => {
  const guard = guarded(5);
  guard.world.hangs('arc-4');
  guard.settle();
  guard.world.responds('arc-4', {}).hangs(...hanging);
  const { action } = guard.plan();
  expect(action?.kind === 'UpdateBudget' && [...(action.requiredPods?.keys() ?? [])]).toEqual(confirmed);
});

describe('under a budget that is too loose', () => {
  test('no step begins', () => expect(withMinAvailable(2).plan(removalOf('arc-4')).action).toBeUndefined());

  test('no broken pod is evicted', () => {
    const guard = rolling(5);
    stop(guard.world, 'arc-4');
    guard.settle();
    guard.world.after(30_000);
    expect(guard.plan().action?.kind).toBe('EvictPod');
    expect(withMinAvailable(2, guard).plan().action).toBeUndefined();
  });
});

test.each([
  ['no step waits for its status', undefined, undefined],
  ['it cannot afford the step', removalOf('arc-4'), 3],
])('a budget that is too strict is loosened if %s', (_, step, healthy) => {
  const guard = withMinAvailable(5);
  guard.healthy = () => healthy;
  expect(guard.plan(step).action?.kind).toBe('UpdateBudget');
});

test('the removal of a member that the budget does not count reserves nothing', () =>
  expect(guarded().plan(removalOf('arc-3')).action).toEqual(removalOf('arc-3')));

test('a voter stays held while its StatefulSet is missing beside a quorum', () => {
  const guard = guarded(3, { rollouts: true });
  guard.world.set('b', { replicas: 1, revision: 'old' }).voters(1, 'b');
  guard.settle();
  guard.world.missing('b');
  expect(guard.plan().status?.heldPods).toEqual([...all, 'b-0']);
});
