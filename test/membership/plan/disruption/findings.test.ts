import { describe, expect, test } from '@jest/globals';

import { withoutPvc } from '../../storage.ts';
import { after, all, evictionIn, guarded, rolling, stop, updated } from './guarded.ts';
import type { Guarded } from './guarded.ts';

function findingOf({ world }: Guarded) {
  return world.status.findings?.find(({ source }) => source === 'DisruptionGuard');
}

const kindsOf = (guard: Guarded) => findingOf(guard)?.steps?.map(({ kind }) => kind);
const detailsOf = (guard: Guarded) => findingOf(guard)?.state.filter(({ isDetail }) => isDetail);

test('a guard that allows evictions has no finding', () => expect(findingOf(guarded())).toBeUndefined());

test('the command without the plugin is not stored', () =>
  expect(kindsOf(guarded(2))).toEqual(['AddVoters', 'LiftGuard']));

test('the budget is a detail only beside a waiting rollout, even after a step', () => {
  const guard = after((world) => world.pod('arc-2', updated(2)).hangs('arc-2'));
  guard.settle();
  expect(kindsOf(guard)).toEqual(['FixPodOrTemplate']);
  expect(detailsOf(guard)).toEqual([{ text: expect.stringMatching(/^PodDisruptionBudget /), isDetail: true }]);
  expect(detailsOf(guarded(2))).toEqual([]);
});

test.each([
  [{ kind: 'kept' } as const, 'MayLoseQuorum'],
  [withoutPvc, 'MayLoseData'],
])('with storage %j, a bypass has the risk %s', (storage, risk) => {
  const guard = after((world) => world.hangs(...all).storage.set('arc-1', storage));
  evictionIn(guard);
  expect(findingOf(guard)?.steps?.at(-1)).toMatchObject({ kind: 'BypassGuard', risk });
});

test('with OnDelete, the restart is a step although the budget is open', () => {
  const guard = rolling(3, { strategy: 'OnDelete' });
  guard.settle();
  expect(findingOf(guard)?.cause).toBe('EvictionsAllowed');
  expect(kindsOf(guard)).toEqual(['RestartOutdated']);
});

test('with OnDelete, an outage is not taken for a store without a spare voter', () => {
  const guard = rolling(3, { strategy: 'OnDelete' });
  for (const pod of all) stop(guard.world, pod);
  evictionIn(guard);
  expect(kindsOf(guard)).toContain('RestartOutdated');
  expect(kindsOf(guard)).not.toContain('UseRollingUpdate');
});

test.each([
  [2, 'UseRollingUpdate'],
  [3, 'RestartOutdated'],
])('with OnDelete and %i of 3 pods rejecting the credentials, the step is %s', (count, kind) => {
  const guard = rolling(3, { strategy: 'OnDelete' });
  const rejected = { kind: 'failed', failure: 'unauthorized', message: '401' } as const;
  for (const pod of all.slice(-count)) guard.world.responds(pod, rejected);
  guard.settle();
  expect(kindsOf(guard)).toEqual(['RestoreQuorum', kind]);
});

test('a waiting rollout is a finding even without a step', () => {
  const guard = rolling(3);
  guard.settle();
  expect([findingOf(guard)?.cause, kindsOf(guard)]).toEqual(['RolloutWaiting', undefined]);
});

test.each([2, 3])('with OnDelete and %i voters, what holds the next pod follows the restart', (voters) => {
  const guard = rolling(voters, { strategy: 'OnDelete' });
  const last = `arc-${voters - 1}`;
  guard.world.storage.set(last, undefined);
  guard.settle();
  expect(guard.condition).toContain(`--outdated\`. Checking the storage of pod ${last}.`);
});

test('a restarted operator keeps the finding of the guard until it has read the budgets', () => {
  const guard = guarded(2);
  const before = findingOf(guard);
  guard.world.hangs('arc-1');
  guard.settle();
  guard.world.status = {
    ...guard.world.status,
    findings: [{ source: 'Member', cause: 'Old', state: [] }, ...(before ? [before] : [])],
  };
  guard.world.facts({ budgets: undefined }).reconcile();
  expect(findingOf(guard)).toEqual(before);
  expect(guard.world.status.findings?.map(({ cause }) => cause)).not.toContain('Old');
});

describe('while suspended', () => {
  test.each([true, false])('resuming is the first step, with rollouts: %s', (rollouts) => {
    const guard = guarded(3, { rollouts });
    guard.world.spec({ suspend: true });
    guard.settle();
    expect(kindsOf(guard)).toEqual(['Resume', 'LiftGuard']);
  });

  test('an unreadable budget is not repaired by resuming', () => {
    const guard = guarded();
    guard.world.spec({ suspend: true }).facts({ budgets: { kind: 'unavailable', message: 'No permission.' } });
    guard.world.reconcile();
    expect(kindsOf(guard)).toEqual(['LiftGuard']);
  });
});
