import { describe, expect, test } from '@jest/globals';

import { assess } from '../../../../../src/membership/assess/assess.ts';
import { nonMemberPods } from '../../../../../src/membership/plan/disruption/restart/request.ts';
import { podsToRepair } from '../../../../../src/membership/plan/disruption/restart/restart.ts';
import type { Cluster } from '../../../cluster.ts';
import { listing, natsCluster, stream } from '../../../replicated.ts';
import { parallel, stop, updated } from '../guarded.ts';
import { operator, outcome, plan, replaced, request, store } from '../restarting.ts';

describe('without a quorum', () => {
  const outage = (revision = 'new') => stop(stop(store(3, { revision, ...parallel }), 'arc-1'), 'arc-2');
  const repair = { scope: ['arc-1', 'arc-2'], isRepair: true };
  const toRepair = (world: Cluster) => podsToRepair(assess(world.context()), request(world)).map(({ name }) => name);

  test('the stopped pods of a rolling update may be replaced', () => {
    expect(toRepair(outage())).toEqual(['arc-2', 'arc-1']);
    expect(toRepair(outage('old'))).toEqual([]);
    expect(toRepair(stop(store(3, { revision: 'new' }), 'arc-1'))).toEqual([]);
    expect(outcome(outage(), repair)).toBe('evict arc-2-uid after 30s');
  });

  test('beside a quorum, so may one pod for which the rolling update waits', () => {
    const world = () => store(5, { revision: 'new', ...parallel }).pod('arc-1', { revision: 'new' });
    const only = { scope: ['arc-1'] };
    expect(outcome(world().hangs('arc-1'), only)).toBe('evict arc-1-uid after 0s');
    const refusal = /^refused: StatefulSet arc is in a rollout/;
    expect(outcome(world(), only)).toMatch(refusal);
    expect(outcome(world().hangs('arc-2'), { scope: ['arc-2'] })).toMatch(refusal);
    const two = world().pod('arc-2', { revision: 'new' }).hangs('arc-1', 'arc-2');
    expect(outcome(two, { scope: ['arc-1', 'arc-2'] })).toMatch(refusal);
  });

  test('a pod is deleted if the budget of the operator would refuse its eviction', () =>
    expect(outcome(outage(), { ...repair, ...operator({}, 3) })).toBe('delete arc-2-uid after 30s'));

  test('a template that has stopped every pod that it reached goes no further', () =>
    expect(outcome(stop(outage(), 'arc-2', updated(2)), repair)).toMatch(/^waiting: Pod arc-2 .*revert the template/));

  test('pods that all have the current template are replaced', () =>
    expect(outcome(stop(outage('old'), 'arc-0'))).toBe('evict arc-2-uid after 30s'));

  test('a crash-looping pod is not replaced while it runs', () =>
    expect(outcome(stop(outage(), 'arc-2', { stopped: [], crashLooping: true }), repair)).toContain(
      'arc-2 is starting',
    ));

  test('no command that stops a running pod is offered', () => {
    const world = store().leader(undefined);
    expect(outcome(world)).not.toContain('delete');
    expect(plan(world).order.map(({ role }) => role)).toEqual(['unknown', 'unknown', 'unknown']);
  });
});

describe('data that is only in memory', () => {
  const withCaches = (...names: readonly string[]) =>
    listing(
      natsCluster(5).set('arc', { revision: 'old' }),
      names.map((name) => stream(name, [4], { isInMemory: true })),
      { silent: [1] },
    );

  test('is listed with every other loss of its pod', () => {
    const volatileConsumers = [{ name: 'worker', member: 'arc-4', isSingle: true }];
    const streams = [stream('CACHE', [4], { isInMemory: true }), stream('LOG', [0, 1, 4], { volatileConsumers })];
    const world = () => listing(natsCluster(5).set('arc', { revision: 'old' }), streams, { omitsConsumers: true });
    const { losses } = plan(world());
    expect(losses.map(({ message }) => message)).toEqual([
      expect.stringContaining('CACHE'),
      expect.stringContaining('LOG/worker'),
    ]);
    expect(outcome(world(), { acceptedLosses: losses.slice(0, 1) })).toMatch(/^refused: .*worker/);
    expect(outcome(world(), { acceptedLosses: losses })).toMatch(/^waiting: .*not listed its consumers/);
  });

  test('is lost only once the user has accepted that very loss', () => {
    const { losses, next } = plan(withCaches('CACHE'));
    expect(next.kind).toBe('refused');
    expect(losses.map(({ message }) => message)).toEqual([expect.stringContaining('CACHE')]);
    expect(outcome(withCaches('CACHE'), { acceptedLosses: losses })).toBe('evict arc-4-uid after 0s');
    expect(outcome(withCaches('CACHE', 'NEW'), { acceptedLosses: losses })).toMatch(/^refused: .*NEW/);
  });

  test('stays accepted however its message is worded', () => {
    const acceptedLosses = plan(withCaches('CACHE')).losses.map((loss) => ({ ...loss, message: 'Other words.' }));
    expect(outcome(withCaches('CACHE'), { acceptedLosses })).toBe('evict arc-4-uid after 0s');
  });
});

describe('a StatefulSet without members', () => {
  const beside = (voters = 3) => store(voters).set('b', { replicas: 1, revision: 'old' }).hangs('b-0');

  test('only has to be Ready after its restart', () => {
    const restart = { scope: ['b-0'], nonMembers: nonMemberPods(assess(beside().context())) };
    expect(restart.nonMembers).toEqual(['b-0']);
    expect(outcome(beside(), restart)).toBe('evict b-0-uid after 0s');
    expect(outcome(beside().pod('b-0', { ...replaced, ready: false }), restart)).toContain('b-0 is not Ready');
    expect(outcome(beside().pod('b-0', replaced), restart)).toBe('done');
  });

  test('is not recognized without a committed configuration', () =>
    expect(nonMemberPods(assess(beside().commitsNothing().context()))).toEqual([]));

  test('is awaited if it had a member when the restart began', () =>
    expect(outcome(beside(2).pod('b-0', replaced))).toBe('waiting: Pod b-0 is not a live member yet.'));

  test('does not make a voter dispensable', () =>
    expect(outcome(beside(2), { nonMembers: ['b-0'] })).toMatch(
      /^refused: .* it has pods for 2\..*needs three voters/,
    ));
});
