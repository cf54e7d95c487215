import { describe, expect, test } from '@jest/globals';

import { limits } from '../../../../src/api/limits.ts';
import { cluster } from '../../cluster.ts';
import { withoutPvc } from '../../storage.ts';
import { Guarded, guarded, lift, rolling, stop } from './guarded.ts';
import type { Change } from './guarded.ts';

const refusal = (message = 'Refused.') => ({ refusedBudget: { message, until: Infinity } });

function messageOf(guard: Guarded, change?: Change): string | undefined {
  change?.(guard.world);
  guard.settle();
  return guard.condition;
}

test('an open budget is described without causes', () =>
  expect(guarded(5, { spareVoters: 1 }).condition).toMatch(/allows 1 eviction: .* and 4 must stay available\.$/));

test('a closed budget is described without a count of voters', () =>
  expect(messageOf(guarded(), (world) => world.leader(undefined))).toContain(
    'selects 3 pods, and allows no eviction.',
  ));

test('a voter that may run elsewhere is not called scaled away', () => {
  const message = messageOf(guarded(), (world) => world.member('vm-a'));
  expect(message).toContain('not known to run in any pod of spec.members: vm-a');
  expect(message).not.toContain('Scaled away');
});

test('a voter that is not live is the only cause, and lifting the guard is not advised', () =>
  expect(messageOf(guarded(), (world) => world.hangs('arc-2'))).toBe(
    'True EvictionsBlocked: PodDisruptionBudget raftcluster-arc refuses to evict a live voter: it counts 2 of 3 ' +
      'voters, and 2 must stay available. Not live or not Ready, and to be restored first: arc-2.',
  ));

test('a non-voter needs no repair', () => {
  const message = messageOf(guarded(2), (world) => world.scale('arc', 3).member('arc-2', 'Nonvoter'));
  expect(message).toContain(lift);
  expect(message).not.toContain('arc-2');
});

test('lifting the guard warns of an emptyDir, which a drain erases', () =>
  expect(messageOf(guarded(2), (world) => world.pod('arc-1', { hasEmptyDir: true }))).toContain(
    'risk losing quorum and any data in emptyDir volumes',
  ));

describe('a pod that is not a voter yet', () => {
  const listed = /future quorum: arc-2\.$/;

  test('is only named while it is Ready', () =>
    expect(messageOf(guarded(2), (world) => world.scale('arc', 3).pod('arc-2', { startedAt: 1 }))).toMatch(listed));

  test('is not to be scaled away while the scale-down guard expects it to join', () => {
    const guard = guarded(2);
    guard.world.scale('arc', 3).pod('arc-2', { ready: false, startedAt: guard.world.wall });
    expect(messageOf(guard)).toMatch(listed);
    expect(messageOf(guard, (world) => world.after(30_000))).toContain('scale back');
  });

  test('is not to be scaled away during a rollout, which would then continue', () => {
    const guard = guarded(2);
    stop(guard.world.scale('arc', 3), 'arc-2', { crashLooping: true });
    expect(messageOf(guard)).toContain('scale back');
    stop(guard.world.set('arc', { revision: 'new' }), 'arc-2', { revision: 'new', crashLooping: true });
    expect(messageOf(guard)).toMatch(/Crash-looping: arc-2\.$/);
  });

  test('is not to be scaled away once it is a learner', () => {
    const guard = guarded(2).traits({ promotesLearners: true });
    guard.world.scale('arc', 3).member('arc-2', 'Nonvoter').pod('arc-2', { ready: false, startedAt: 1 });
    expect(messageOf(guard)).toMatch(listed);
  });
});

describe('a failed write', () => {
  test('of the first budget leaves nothing to lift', () =>
    expect(messageOf(new Guarded(cluster().set('arc').voters(3)).remember(refusal()))).toBe(
      'False BudgetUnavailable: Refused.',
    ));

  test('drops the advice that does not fit', () =>
    expect(messageOf(guarded().remember(refusal('x'.repeat(limits.text - 20))))).toMatch(/x$/));

  test.each<[string, (guard: Guarded) => unknown]>([
    ['a PVC is being deleted', (guard) => (guard.budgets = { deletingPvcs: ['data-arc-1'] })],
    ['an outdated pod has no PVC', ({ world }) => world.storage.set('arc-1', withoutPvc)],
  ])('warns that lifting the guard may lose data if %s', (_, change) => {
    const guard = rolling().remember(refusal());
    change(guard);
    expect(messageOf(guard)).toContain('risk losing quorum and data');
  });
});

test('rollouts are said to wait for an unreadable budget only if they are guarded', () => {
  const guard = guarded();
  guard.world.facts({ budgets: { kind: 'unavailable', message: 'No permission.' } }).reconcile();
  expect(guard.condition).toContain('an existing budget is not updated. To lift');
});
