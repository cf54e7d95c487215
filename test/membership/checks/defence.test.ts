import { expect, test } from '@jest/globals';

import { hourlyLimit } from '../../../src/membership/checks/pace-checks.ts';
import { noHeartbeat } from '../../../src/membership/checks/delay-checks.ts';
import type { Context } from '../../../src/membership/state/context.ts';
import { planRemoval } from '../../../src/membership/plan/actions/remove-member.ts';
import { cluster, scaledDown } from '../cluster.ts';
import type { Cluster } from '../cluster.ts';
import { memberTargets } from '../../../src/membership/state/target.ts';

/** Defense in depth: another check, the schema or the API server already prevents these cases. */

function deadVoter(world: Cluster): readonly [NonNullable<ReturnType<typeof memberTargets>[number]>, Context] {
  const context = world.context();
  const target = memberTargets(context).find(({ id }) => id === 'arc-4');
  if (!target) throw new Error('arc-4 is not a member');
  return [target, context];
}

test('no removal is planned without a leader', () => {
  const world = scaledDown().leader(undefined);
  expect(planRemoval(...deadVoter(world), 'operator-1')).toBeUndefined();
});

test('noHeartbeat waits if no absence timer has started', () => {
  const [target, context] = deadVoter(scaledDown());
  const refusal = noHeartbeat(target, { ...context, memory: { ...context.memory, absenceTimers: new Map() } });
  expect(refusal).toMatchObject({ verdict: 'Waiting', reason: 'Settling' });
});

test('a removal that was sent at an unreadable time counts as sent now', () => {
  const [target, context] = deadVoter(scaledDown());
  const unreadable = {
    member: 'x',
    startedAt: 'yesterday',
    finishedAt: '',
    result: 'Removed' as const,
    answer: '',
    evidence: '',
  };
  const status = { removals: Array.from({ length: 8 }, () => unreadable) };
  const facts = { ...context.facts, cluster: { ...context.facts.cluster, status } };
  expect(hourlyLimit(target, { ...context, facts })).toMatchObject({ reason: 'BudgetSpent' });
  expect(
    hourlyLimit(target, { ...context, facts: { ...facts, cluster: { ...facts.cluster, status: {} } } }),
  ).toBeUndefined();
});

test('an unknown pod cannot be queried', () => {
  const world = cluster().set('arc').voters(3);
  world.poll = () => [];
  expect(world.reconcile().status.conditions?.[0]).toMatchObject({
    reason: 'AdminUnreachable',
    message: 'No pod of the cluster can be queried yet.',
  });
});
