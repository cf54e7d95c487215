import { describe, expect, test } from '@jest/globals';

import { assess } from '../../../../../src/membership/assess/assess.ts';
import { votingSets } from '../../../../../src/membership/plan/disruption/budget/guard-context.ts';
import { guardedOutdatedPods } from '../../../../../src/membership/plan/disruption/budget/outdated-pods.ts';
import { isScaledAway, voterPods } from '../../../../../src/membership/plan/disruption/budget/protected-pods.ts';
import { cluster } from '../../../cluster.ts';
import { all, Guarded, guarded, rolling } from '../guarded.ts';

describe('a closed budget', () => {
  test('keeps a selected pod that no response lists', () => {
    const guard = guarded();
    guard.world.hangs(...all).status = {};
    guard.settle();
    expect(guard.budget).toBe('3 of arc-0 arc-1 arc-2');
  });

  test('gets the held pods back if its selector was emptied', () => {
    const guard = guarded(3, { rollouts: true });
    guard.world.hangs(...all).status = { disruptionGuard: guard.plan().status };
    guard.own = { pods: new Map(), minAvailable: 0, labels: '' };
    guard.reconcile();
    expect(guard.budget).toBe('3 of arc-0 arc-1 arc-2');
  });

  test('records that a joining pod has become a voter', () => {
    const guard = guarded();
    guard.world.leader(undefined).scale('arc', 4);
    guard.settle();
    expect(guard.own?.pods.get('arc-3')).toBe('joining');
    guard.world.member('arc-3').leader('arc-0').commitsNothing();
    guard.settle();
    expect(guard.own?.pods.get('arc-3')).toBe('voter');
  });

  test('selects no pod of a StatefulSet without members', () => {
    const guard = guarded();
    guard.world.set('compactor', { replicas: 1 }).leader(undefined);
    guard.settle();
    expect(guard.budget).toBe('3 of arc-0 arc-1 arc-2');
  });

  test.each([
    [true, '4 of arc-0 arc-1 arc-2 read-0'],
    [false, '1 of read-0'],
  ])('takes in the voters of a larger cluster only if that is committed (%s)', (isCommitted, budget) => {
    const world = cluster().set('arc', { replicas: 4 }).set('read', { replicas: 1 }).member('read-0').leader('read-0');
    const guard = new Guarded(world);
    guard.settle();
    world.voters(3).member('read-0', 'Nonvoter').member('arc-3', 'Nonvoter').leader('arc-0');
    if (!isCommitted) world.commitsNothing();
    guard.reconcile();
    expect(guard.budget).toBe(budget);
  });
});

test('the budget closes while the store is too slow for its responses to be trusted', () => {
  const guard = guarded();
  guard.world.poll = () =>
    [...all, 'arc-0'].map((pod, index) => guard.world.reading(pod, index === 0 ? -4000 : index, index));
  expect(guard.plan().change?.to?.minAvailable).toBe(3);
});

test('a pod that was deleted after it responded is not counted', () => {
  const guard = guarded();
  const readings = guard.world.readings();
  guard.world.pod('arc-2', 'absent').poll = () => readings;
  guard.settle();
  expect(guard.budget).toBe('2 of arc-0 arc-1');
});

test('only the equalities of a selector become labels of the budget', () =>
  expect(guarded(3, {}, cluster().set('arc', { selector: 'app=arc,tier' })).own?.labels).toBe('app=arc'));

test('a leader that omits only pods which are scaled away is not a stray', () => {
  const guard = guarded();
  guard.world.scale('arc', 1).notMember('arc-1').notMember('arc-2');
  expect(guard.describe(guard.plan().onceWritten)?.message).toContain('counts 1 of 1 voter');
});

test.each([
  [2, 'uid', 'arc-0'],
  [2, 'replaced', 'arc-0 arc-1'],
  [3, 'replaced', 'arc-0 arc-2'],
])('if the leader omits one of %d voters, and the UIDs end in %s, the budget selects %s', (voters, suffix, pods) => {
  const guard = guarded(voters);
  for (const pod of all.slice(0, voters)) guard.world.pod(pod, { uid: `${pod}-${suffix}` });
  guard.world.notMember('arc-1').leader('arc-0');
  // As on a store without terms, where only the budget can notice.
  const { term: _term, leaderPodUid: _uid, ...status } = guard.world.status;
  guard.world.status = status;
  guard.settle();
  expect(guard.budget).toBe(`2 of ${pods}`);
});

test('a pod whose StatefulSet has left the spec is scaled away, also while another one is missing', () => {
  const world = cluster().missing('arc');
  expect(isScaledAway('old-0', world.observe(), world.settings())).toBe(true);
});

test('new voters are protected once all earlier ones are scaled away', () => {
  const world = cluster().set('arc').voters(3);
  expect(voterPods(['old-0'], world.configuration, world.observe(), world.settings())).toEqual(all);
});

test('every StatefulSet may have voters while no member is known', () =>
  expect(votingSets(assess(cluster().set('arc').context()))).toHaveLength(1));

test('no pod is outdated without guarded rollouts, or before the StatefulSet has a revision', () => {
  for (const world of [guarded().world.set('arc', { revision: 'new' }), rolling(3, { revision: undefined }).world])
    expect(guardedOutdatedPods(world.observe(), world.settings())).toEqual([]);
});
