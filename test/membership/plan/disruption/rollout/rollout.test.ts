import { describe, expect, test } from '@jest/globals';

import type { SetFacts } from '../../../../../src/membership/model/observation.ts';
import { guardedOutdatedPods } from '../../../../../src/membership/plan/disruption/budget/outdated-pods.ts';
import { cluster, scaledDown } from '../../../cluster.ts';
import { failure, Guarded, guarded, rolling, updated, withoutLastLeader } from '../guarded.ts';

const spare = (spareVoters: number) => ({ disruptionGuard: { evictions: true, rollouts: true, spareVoters } });
const held = ({ world }: Guarded) => world.status.disruptionGuard?.heldPods;

test('voters are held, live or not, before the budget counts them', () => {
  const guard = new Guarded(cluster().set('arc').voters(3).hangs('arc-1'), { rollouts: true });
  expect(guard.reconcile().action?.kind).toBe('UpdateBudget');
  expect(held(guard)).toEqual(['arc-0', 'arc-1', 'arc-2']);
  expect(guard.condition).toBe('False BudgetPending: Creating PodDisruptionBudget raftcluster-arc.');
});

test('pods are evicted from the highest ordinal down to the partition', () => {
  const guard = rolling(3, { partition: 1 });
  expect(guard.settle()).toEqual({ kind: 'EvictPod', pod: 'arc-2', podUid: 'arc-2-uid' });
  guard.world.pod('arc-2', updated(2));
  expect(guard.settle()).toMatchObject({ pod: 'arc-1' });
  guard.world.pod('arc-1', updated(1));
  expect(guard.settle()).toBeUndefined();
  expect(guard.condition).toMatch(/^True EvictionsAllowed/);
});

test('without spec.disruptionGuard.rollouts, nothing is held or evicted', () => {
  const guard = guarded();
  guard.world.set('arc', { revision: 'new' });
  expect(guard.settle()).toBeUndefined();
  expect(held(guard)).toBeUndefined();
});

// Five voters could spare a second pod, so each row waits only because of the check it tests.
test.each<[string, (guard: Guarded) => unknown, string]>([
  ['the spec is not observed', ({ world }) => world.set('arc', { generation: 2 }), 'still being scaled or updated'],
  ['a scale-down is in progress', ({ world }) => world.scale('arc', 4).pod('arc-4'), 'still being scaled or updated'],
  ['the previous pod is absent', ({ world }) => world.pod('arc-4', 'absent'), 'Pod arc-4 is not Ready yet.'],
  [
    'the previous pod is Ready but not live',
    ({ world }) => world.pod('arc-4', updated(4)).hangs('arc-4'),
    'Pod arc-4 is not a live member yet.',
  ],
  [
    'a pod of another StatefulSet is being replaced',
    ({ world }) => world.set('b', { replicas: 1 }).voters(1, 'b').terminating('b-0'),
    'Pod b-0 is not Ready yet.',
  ],
  ['minReadySeconds have not elapsed', ({ world }) => world.set('arc', { available: 4 }), 'minReadySeconds'],
  [
    'the previous pod is sealed',
    ({ world }) => world.pod('arc-4', { ...updated(4), ready: false }).responds('arc-4', failure('sealed')),
    'Pod arc-4 is sealed. Unseal it.',
  ],
  ['no voter can be spared', ({ world }) => world.spec(spare(2)), 'spareVoters is 2'],
  ['the strategy is Recreate', ({ world }) => world.set('arc', { strategy: 'Recreate' }), 'Use RollingUpdate.'],
  ['a drain took the budget', (guard) => (guard.healthy = () => 3), 'waiting to replace pod arc-4.'],
  ['the budget is not processed', (guard) => (guard.healthy = () => undefined), 'waiting to replace pod arc-4.'],
  ['live voters are not verified', ({ world }) => world.commitsNothing(), 'no quorum is verified without it'],
  [
    'the last eviction failed',
    ({ world }) => (world.memory = { ...world.memory, refusedEviction: { message: 'Refused.', until: Infinity } }),
    'Refused.',
  ],
])('a rollout waits while %s', (_, change, message) => {
  const guard = rolling(5);
  change(guard);
  expect(guard.settle()).toBeUndefined();
  expect(guard.condition).toMatch(/^True RolloutWaiting: The rollout of StatefulSet arc is waiting/);
  expect(guard.condition).toContain(message);
  expect(guard.condition).not.toContain('kubectl raft guard');
});

test('a rollout waits for the removal of a dead voter', () => {
  const guard = new Guarded(scaledDown(), { rollouts: true });
  guard.settle();
  guard.publish().settled().send();
  expect(guard.settle()).toBeUndefined();
  expect(guard.condition).toContain('A member is being removed.');
});

test('a rollout continues once minReadySeconds have elapsed', () =>
  expect(rolling(5, { available: 5 }).settle()).toMatchObject({ pod: 'arc-4' }));

describe('the voters stay held', () => {
  test.each<[string, (world: Guarded['world']) => unknown]>([
    ['with OnDelete', (world) => world.set('arc', { strategy: 'OnDelete' })],
    ['with Recreate', (world) => world.set('arc', { strategy: 'Recreate' })],
    ['while their StatefulSet is missing', (world) => world.missing('arc')],
    ['while their StatefulSet is being deleted', (world) => world.set('arc', { deleting: true })],
    ['while one of them is not live', (world) => world.hangs('arc-2')],
    ['while none responds', (world) => world.hangs('arc-0', 'arc-1', 'arc-2')],
    [
      'while a leader lists only itself',
      (world) => withoutLastLeader(world).notMember('arc-0').notMember('arc-1').leader('arc-2'),
    ],
  ])('%s', (_, change) => {
    const guard = rolling();
    change(guard.world);
    guard.settle();
    expect(guard.settle()).toBeUndefined();
    expect(held(guard)).toEqual(['arc-0', 'arc-1', 'arc-2']);
  });

  test('until they are scaled away', () => {
    const guard = rolling(5);
    guard.world.hangs('arc-0', 'arc-1', 'arc-2').scale('arc', 3);
    guard.settle();
    expect(held(guard)).toEqual(['arc-0', 'arc-1', 'arc-2']);
  });
});

describe('with OnDelete', () => {
  const bypass = 'StatefulSet arc uses OnDelete, and deleting a pod bypasses the guard.';

  test('a deletion is not said to be unguarded beside the deletion guard', () => {
    const guard = rolling(3, { strategy: 'OnDelete' });
    guard.world.spec({ deletionGuard: { pods: true } });
    guard.settle();
    expect(guard.condition).toContain('deleting a pod is subject to spec.deletionGuard.');
  });

  test('the guard is active, and gives the command that evicts the next pod, the leader last', () => {
    const guard = rolling(3, { strategy: 'OnDelete' });
    guard.world.leader('arc-2');
    expect(guard.settle()).toBeUndefined();
    expect(guard.condition).toMatch(/^True EvictionsAllowed/);
    expect(guard.condition).toContain(`${bypass} Run \`kubectl raft restart sts/arc -n db --outdated\`.`);
    expect(guard.condition).toContain(`without the plugin, evict it (echo '{`);
    expect(guard.condition).toContain('| kubectl create --raw /api/v1/namespaces/db/pods/arc-1/eviction -f -).');
  });

  const onDelete = { strategy: 'OnDelete' } as const;

  test.each<[string, Partial<SetFacts>, Partial<SetFacts>, boolean]>([
    ['all use OnDelete', onDelete, onDelete, true],
    ['only it uses OnDelete', {}, onDelete, true],
    ['the voters are in a rolling update', { revision: 'new' }, onDelete, false],
    ['only the voters use OnDelete', onDelete, {}, false],
  ])('an outdated non-voter gets a command only if that is needed and would run: %s', (_, voters, other, isAdvised) => {
    const guard = rolling(3, { revision: 'old', ...voters });
    guard.world.set('read', { replicas: 1, revision: 'new', ...other }).member('read-0', 'Nonvoter');
    guard.settle();
    expect(guard.condition?.includes('`kubectl raft restart sts/read -n db --outdated`')).toBe(isAdvised);
  });

  test('a pod that is not live is next', () => {
    const guard = rolling(3, { strategy: 'OnDelete' });
    guard.world.hangs('arc-1');
    guard.settle();
    guard.world.after(30_000);
    guard.settle();
    expect(guard.condition).toContain('pods/arc-1/eviction');
  });

  test.each<[string, (world: Guarded['world']) => unknown]>([
    ['every pod is up to date', (world) => world.set('arc', { revision: 'old' })],
    ['the budget would refuse it', (world) => world.pod('arc-2', updated(2)).hangs('arc-2')],
  ])('there is no command if %s', (_, change) => {
    const guard = rolling(3, { strategy: 'OnDelete' });
    change(guard.world);
    guard.settle();
    expect(guard.condition).toContain(bypass);
    expect(guard.condition).not.toContain('/eviction');
  });
});

test.each([
  ['updated pod', ['arc-2'], true],
  ['outdated pods', ['arc-0', 'arc-1'], true],
  ['one of the outdated pods', ['arc-1'], false],
])('if the operator cannot connect to the %s, the TLS guide is named: %s', (_, pods, isNamed) => {
  const guard = rolling();
  guard.world.pod('arc-2', updated(2));
  for (const pod of pods) guard.world.responds(pod, failure('tls'));
  expect(guard.settle()).toBeUndefined();
  expect(guard.condition?.includes('tls-and-auth.md')).toBe(isNamed);
});

test('a missing policy is reported', () => {
  const guard = guarded(3, { rollouts: true });
  guard.budgets = { policyProblem: 'Not installed.' };
  guard.settle();
  expect(guard.condition).toMatch(/^False RolloutsUnprotected: Not installed\./);
});

describe('when the leader is next', () => {
  function leaderNext(transfersLeadership: boolean): Guarded {
    const guard = rolling().traits({ transfersLeadership });
    guard.world.leader('arc-1').pod('arc-2', updated(2));
    return guard;
  }

  test('leadership goes to an updated pod first, and the leader is evicted anyway if that fails', () => {
    const guard = leaderNext(true);
    const { world } = guard;
    expect(guard.settle()).toMatchObject({ kind: 'TransferLeadership', leader: { pod: 'arc-1' }, to: 'arc-2' });
    world.memory = { ...world.memory, leadershipTransfer: { from: 'arc-1', at: world.monotonic } };
    expect(guard.reconcile()).toMatchObject({ action: undefined, requeueAt: world.monotonic + 5000 });
    world.after(5000);
    expect(guard.settle()).toMatchObject({ kind: 'EvictPod', pod: 'arc-1' });
  });

  test('a store that cannot transfer it has the leader evicted last', () => {
    const guard = leaderNext(false);
    expect(guard.settle()).toMatchObject({ kind: 'EvictPod', pod: 'arc-0' });
    guard.world.pod('arc-0', updated(0));
    expect(guard.settle()).toMatchObject({ kind: 'EvictPod', pod: 'arc-1' });
  });

  test('without a rollingUpdate block the order is kept, or a lower pod would return outdated', () => {
    const guard = leaderNext(false);
    guard.world.set('arc', { isUnpartitioned: true });
    expect(guard.settle()).toMatchObject({ kind: 'EvictPod', pod: 'arc-1' });
  });
});

test('the primary is replaced after the followers and the leader', () => {
  const guard = rolling();
  guard.world.responds('arc-0', { primaryId: 'arc-2' });
  const order = [1, 0, 2].map((ordinal) => {
    const action = guard.settle();
    guard.world.pod(`arc-${ordinal}`, updated(ordinal));
    return action?.kind === 'EvictPod' && action.pod;
  });
  expect(order).toEqual(['arc-1', 'arc-0', 'arc-2']);
});

test('storage is read for the outdated pods of the StatefulSets that exist', () => {
  const world = rolling().world.pod('arc-2', updated(2)).missing('other');
  const steps = guardedOutdatedPods(world.observe(), world.settings());
  expect(steps.map(({ pod }) => pod.name)).toEqual(['arc-1', 'arc-0']);
});
