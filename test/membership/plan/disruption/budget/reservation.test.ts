import { expect, test } from '@jest/globals';

import { cluster } from '../../../cluster.ts';
import type { Cluster } from '../../../cluster.ts';
import { scaled, toOne, scalingTo } from '../../scaling-clusters.ts';
import { addingMembers, addLearner, starts } from '../../learner-clusters.ts';
import { Guarded, summary } from '../guarded.ts';

const podFirst = (replicas: number, pods: number) =>
  cluster().set('arc', { replicas: pods, statusReplicas: pods }).voters(pods).spec({ replicas });

/** `Scale: 3 healthy, then 3 of arc-0 arc-1 arc-2` */
function stepOf(world: Cluster, guard: object = {}): string | undefined {
  const action = new Guarded(world, guard).settle();
  const { reservation } = action ?? {};
  return reservation
    ? `${action?.kind}: ${reservation.healthy} healthy, then ${summary(reservation.to)}`
    : action?.kind;
}

test.each<[string, () => Cluster, string]>([
  ['5→4, pod first', () => podFirst(4, 5), 'Scale: 4 healthy, then 4 of arc-0 arc-1 arc-2 arc-3 arc-4'],
  ['3→2, member first', () => scalingTo(2, 3), 'RemoveMember: 3 healthy, then 3 of arc-0 arc-1 arc-2'],
  ['4→3, member first', () => scalingTo(3, 4), 'RemoveMember: 3 healthy, then 3 of arc-0 arc-1 arc-2 arc-3'],
  [
    '2→1',
    () => scalingTo(1, 2, toOne).spec({ removal: { minVoters: 1 } }),
    'RemoveMember: 2 healthy, then 2 of arc-0 arc-1',
  ],
  ['3→4', () => podFirst(4, 3), 'Scale: 3 healthy, then 3 of arc-0 arc-1 arc-2'],
  ['1→2', () => podFirst(2, 1), 'Scale: 1 healthy, then 2 of arc-0'],
  [
    'a promotion',
    () => starts(addLearner(addingMembers(4).scale('arc', 4).event('arc', { statusReplicas: 4 }), 'arc-3'), 'arc-3'),
    'PromoteLearner: 2 healthy, then 2 of arc-0 arc-1 arc-2',
  ],
])('%s reserves what quorum needs before, during and after it', (_, world, step) => expect(stepOf(world())).toBe(step));

test('spare voters are kept as far as there are any', () => {
  expect(stepOf(podFirst(4, 5), { spareVoters: 1 })).toMatch(/^Scale: 5 healthy, then 5 of/);
  expect(stepOf(podFirst(4, 5), { spareVoters: 3 })).toMatch(/^Scale: 5 healthy, then 7 of/);
});

test.each<[string, () => Cluster, string]>([
  ['deleting a pod that is not live', () => podFirst(4, 5).hangs('arc-4'), 'Scale'],
  ['adding a learner', () => addingMembers(4), 'AddLearner'],
  ['restoring a pod without a leader', () => podFirst(3, 3).scale('arc', 1).leader(undefined), 'Scale'],
  [
    'adding a read replica',
    () =>
      podFirst(2, 3)
        .set('read', { replicas: 1, statusReplicas: 1 })
        .member('read-0', 'Nonvoter')
        .spec({ scaling: { statefulSet: 'read' } }),
    'Scale',
  ],
])('%s needs no budget', (_, world, step) => expect(stepOf(world())).toBe(step));

test.each([
  ['an eviction was granted', () => 3],
  ['its status is outdated', () => undefined],
])('a step waits for the budget if %s', (_, healthy) => {
  const guard = new Guarded(podFirst(4, 5));
  guard.healthy = healthy;
  expect(guard.settle()).toBeUndefined();
  expect(scaled(guard.world)).toMatchObject({ reason: 'ScalingWaits', message: expect.stringContaining('budget') });
});

test('a step waits until budgets have been read, and needs none while the guard is inactive', () => {
  const { world } = new Guarded(podFirst(4, 5));
  expect(world.reconcile().action).toBeUndefined();
  expect(scaled(world)?.message).toContain('have not been read yet');
  expect(world.facts({ isGuardLifted: true }).reconcile().action?.kind).toBe('Scale');
});

test('a step that has waited ten minutes for the budget is stalled', () => {
  const guard = new Guarded(podFirst(4, 5), { spareVoters: 1 });
  guard.healthy = () => 4;
  guard.settle();
  guard.world.after(599_000);
  guard.settle();
  expect(scaled(guard.world)?.reason).toBe('ScalingWaits');
  guard.world.after(1000);
  guard.settle();
  expect(guard.world.status.conditions).toContainEqual(
    expect.objectContaining({ type: 'Stalled', message: expect.stringContaining('disruption budget') }),
  );
});

test.each<[string, (world: Cluster) => unknown]>([
  ['read', (world) => world.facts({ budgets: { kind: 'unavailable', message: 'No permission.' } })],
  ['written', (world) => (world.memory = { ...world.memory, refusedBudget: { message: 'No.', until: Infinity } })],
])('a step waits while the budget of an active guard cannot be %s', (_, change) => {
  const guard = new Guarded(podFirst(5, 5));
  guard.settle();
  change(guard.publish().spec({ replicas: 4 }));
  expect(guard.world.reconcile().action).toBeUndefined();
  expect(scaled(guard.world)?.reason).toBe('ScalingWaits');
});

test('a scale-up waits for a voter that is being evicted, although it still responds', () => {
  const guard = new Guarded(podFirst(3, 3));
  guard.settle();
  guard.world.terminating('arc-2').spec({ replicas: 4 });
  expect(guard.settle()).toBeUndefined();
});

test.each<[string, (guard: Guarded) => unknown, string | undefined]>([
  ['the condition reports another problem', (guard) => (guard.budgets = { problem: 'Weakened.' }), 'Scale'],
  ['the admission policy is missing', (guard) => (guard.budgets = { policyProblem: 'Missing.' }), undefined],
])('a scale-up behind a rollout of two voters, while %s, plans %s', (_, change, kind) => {
  const guard = new Guarded(podFirst(2, 2).set('arc', { rolling: 1 }), { rollouts: true });
  change(guard);
  guard.settle();
  guard.world.spec({ replicas: 3 });
  expect(guard.settle()?.kind).toBe(kind);
});

test('a reservation is not taken back while the disruption controller has yet to process it', () => {
  const guard = new Guarded(podFirst(4, 5));
  guard.own = guard.settle()?.reservation?.to;
  guard.healthy = () => undefined;
  expect(guard.reconcile().action).toBeUndefined();
});

test('a reservation that is in place is not lowered before the step', () => {
  const guard = new Guarded(podFirst(4, 5));
  guard.own = guard.settle()?.reservation?.to;
  expect(guard.reconcile().action?.kind).toBe('Scale');
});

test('a step that needs no verified quorum is not held up by a closed budget', () => {
  const guard = new Guarded(podFirst(4, 5));
  guard.settle();
  guard.world.spec({ replicas: 6 }).terminating('arc-2').terminating('arc-3').terminating('arc-4');
  expect(guard.settle()).toMatchObject({ kind: 'Scale', to: 6 });
  expect(guard.budget).toMatch(/^5 of/);
});

test('two voters whose rollout is held can be scaled up, which lets it continue', () => {
  const guard = new Guarded(podFirst(2, 2).set('arc', { rolling: 1 }), { rollouts: true });
  guard.settle();
  expect(guard.condition).toMatch(/^True RolloutWaiting/);
  guard.world.spec({ replicas: 3 });
  expect(guard.settle()).toMatchObject({ kind: 'Scale', to: 3 });
});

test.each([
  [false, 'RemoveMember'],
  [true, undefined],
])('a planned 2→1 behind a held rollout, with the guard lifted %s, plans %s', (isGuardLifted, kind) => {
  const guard = new Guarded(scalingTo(2, 2, toOne).set('arc', { rolling: 1 }), { rollouts: true });
  guard.settle();
  guard.world.spec({ replicas: 1, removal: { minVoters: 1 } }).facts({ isGuardLifted });
  expect(guard.reconcile().action?.kind).toBe(kind);
});

test.each<[string, (world: Cluster) => Cluster]>([
  ['is in progress', (world) => world],
  ['only waits for a voter to return', (world) => world.hangs('arc-3')],
])('a step waits for a guarded rollout that %s', (_, change) => {
  const guard = new Guarded(change(podFirst(4, 4).set('arc', { rolling: 1 })), { rollouts: true });
  guard.world.pod('arc-3', { revision: 'new' }).spec({ replicas: 3 });
  guard.settle();
  guard.settle();
  expect(scaled(guard.world)?.message).toContain('still being updated');
});
