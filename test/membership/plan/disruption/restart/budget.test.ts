import { expect, test } from '@jest/globals';

import { stop } from '../guarded.ts';
import { operator, outcome, replaced, store } from '../restarting.ts';

test('a finished restart is not refused for a suspended operator', () =>
  expect(outcome(store(), { ...operator({ isSuspended: true }), selected: new Set() })).toBe('done'));

test('non-voters are restarted beside a single voter', () => {
  const world = store(1).set('read', { replicas: 1, revision: 'old' }).member('read-0', 'Nonvoter');
  expect(outcome(world, { scope: ['read-0'], nonVoters: ['read-0'] })).toBe('evict read-0-uid after 0s');
});

test('non-voters lend no weight to a leader that omits most other pods', () => {
  const world = store().notMember('arc-1').notMember('arc-2').hangs('arc-1', 'arc-2');
  world.set('read', { replicas: 2, revision: 'old' }).member('read-0', 'Nonvoter').member('read-1', 'Nonvoter');
  expect(outcome(world, { scope: ['arc-1'] })).toContain('stray cluster');
});

test('a pod that never joins is restarted beside a single voter', () => {
  const world = store(1).set('b', { replicas: 1, revision: 'old' });
  expect(outcome(world, { scope: ['b-0'], nonMembers: ['b-0'] })).toBe('evict b-0-uid after 0s');
});

test('more voters are not advised to a store that has three', () =>
  expect(outcome(store(), operator({ spareVoters: 1 }, 3))).toMatch(/^refused: .*StatefulSet of the store\.$/));

test('a healthy voter waits until the budget of the operator selects it', () => {
  const budget = { pods: new Map([['arc-0', 'arc-0-uid']]), minAvailable: 2, labels: '', healthy: 1 };
  expect(outcome(store(), operator({ budget }))).toContain('does not match the live voters yet');
});

test('a pod that is not Ready waits while the other pods do not satisfy the budget', () =>
  expect(outcome(store().pod('arc-2', { ready: false }), operator({}, 2, 1))).toContain('still protects pod arc-2'));

test('without an operator, the leader is not evicted during its transfer', () => {
  const world = store(3, {}, true);
  world.memory = { ...world.memory, leadershipTransfer: { from: 'arc-0', at: Infinity } };
  expect(outcome(world, { scope: ['arc-0'] })).toBe('waiting: Leadership is being transferred.');
});

test('a stopped pod need not be reachable', () =>
  expect(outcome(stop(store(), 'arc-2'), { unreached: new Map([['arc-2', 'Refused.']]) })).toMatch(/^evict arc-2/));

test('a restarted pod that is not back holds up a lower one that is stopped', () =>
  expect(outcome(stop(stop(store(5), 'arc-1'), 'arc-4', replaced))).toBe('waiting: Pod arc-4 is not Ready yet.'));
