import { describe, expect, test } from '@jest/globals';

import type { SetFacts } from '../../../../../src/membership/model/observation.ts';
import { cluster } from '../../../cluster.ts';
import { deletingPvc, withoutPvc } from '../../../storage.ts';
import { after, all, evictionIn, Guarded, parallel, rolling, stop, stray, updated } from '../guarded.ts';
import type { Change } from '../guarded.ts';

const requested = { bypassRequests: ['new-ca'] };
const highestFirst = all.toReversed();

function bypassed(): Guarded {
  const guard = rolling(3, requested);
  expect(guard.settle()).toBeUndefined();
  expect(guard.released).toEqual(highestFirst);
  return guard;
}

function releasedAfter(guard: Guarded, set: Partial<SetFacts>): readonly string[] {
  guard.world.set('arc', set);
  guard.settle();
  return guard.released;
}

describe('a bypass', () => {
  test('holds drains until every pod is updated', () => {
    const guard = bypassed();
    expect(guard.budget).toBe('3 of arc-0 arc-1 arc-2');
    expect(guard.condition).toMatch(/^False RolloutsUnprotected: Kubernetes is rolling out StatefulSet arc /);
    for (const [ordinal, pod] of all.entries()) guard.world.pod(pod, updated(ordinal));
    guard.settle();
    expect(guard.condition).toMatch(/^True EvictionsAllowed/);
    expect(guard.released).toEqual([]);
  });

  test('ends with its revision, even if that returns, until there is a new request', () => {
    const guard = bypassed();
    expect(releasedAfter(guard, { generation: 2 })).toEqual([]);
    expect(releasedAfter(guard, { observedGeneration: 2, revision: 'newer' })).toEqual([]);
    expect(releasedAfter(guard, { revision: 'new' })).toEqual([]);
    expect(releasedAfter(guard, { bypassRequests: ['new-ca', 'again'] })).toEqual(highestFirst);
  });

  test('that version 0.3.0 recorded with a final space applies to no later revision', () => {
    const guard = rolling(3, requested);
    const bypasses = [{ statefulSet: 'arc', request: 'new-ca ', revision: 'old' }];
    Object.assign(guard.world.status.disruptionGuard ?? {}, { bypasses });
    expect(releasedAfter(guard, {})).toEqual([]);
  });

  test('ends when the annotation is removed', () =>
    expect(releasedAfter(bypassed(), { bypassRequests: [] })).toEqual([]));

  test('applies to the revision that it was committed with', () => {
    const guard = rolling(3, { revision: 'old' });
    expect(releasedAfter(guard, { ...requested, generation: 2 })).toEqual([]);
    expect(releasedAfter(guard, { observedGeneration: 2, revision: 'new' })).toEqual(highestFirst);
  });

  test('is not requested again by a StatefulSet that is recreated with the annotation', () => {
    const guard = bypassed();
    guard.world.missing('arc');
    guard.settle();
    expect(releasedAfter(guard, { ...requested, revision: 'newer' })).toEqual([]);
  });

  test('is not requested by an annotation that predates the guard', () => {
    const guard = new Guarded(cluster().set('arc', requested).voters(3), { rollouts: true });
    expect(guard.settle()?.kind).toBe('EvictPod');
    expect(guard.released).toEqual([]);
  });

  test('works while budgets cannot be read', () => {
    const guard = rolling(3, requested);
    guard.world.facts({ budgets: { kind: 'unavailable', message: 'Forbidden.' } }).reconcile();
    expect(guard.released).toEqual(highestFirst);
  });

  test('is needed once a rollout has stalled because budgets cannot be read', () => {
    const { world } = rolling();
    world.facts({ budgets: { kind: 'unavailable', message: 'Forbidden.' } }).reconcile();
    const condition = world
      .after(600_000)
      .reconcile()
      .status.conditions?.find(({ type }) => type === 'Stalled');
    expect(condition?.message).toContain('The rollout of StatefulSet arc has replaced no pod for 10 minutes. ');
  });

  test('does nothing with OnDelete', () =>
    expect(releasedAfter(rolling(), { ...requested, strategy: 'OnDelete' })).toEqual([]));

  test('holds the pods of another StatefulSet, even a broken one, until that has a request too', () => {
    const guard = bypassed();
    stop(guard.world.set('b', { replicas: 1, revision: 'b' }).voters(1, 'b'), 'b-0');
    expect(evictionIn(guard)).toBeUndefined();
    expect(guard.released).toEqual(highestFirst);
    guard.world.set('b', requested);
    guard.settle();
    expect(guard.released).toContain('b-0');
  });

  test('of a StatefulSet without voters holds up nothing', () => {
    const guard = after((world) => world.set('read', { replicas: 1, ...requested }).member('read-0', 'Nonvoter'));
    expect(evictionIn(guard)).toBe('arc-2 after 0s');
  });
});

function stalled(change: Change, set: Partial<SetFacts> = {}) {
  const guard = after(change, set);
  expect(evictionIn(guard)).toBeUndefined();
  expect(guard.condition).not.toMatch(/delete pod|guard lift|--outdated/);
  return { condition: guard.condition, risk: guard.world.status.disruptionGuard?.rollouts?.[0]?.bypassRisk };
}

const cannotConnect: Change = (world) => world.pod('arc-2', updated(2)).hangs('arc-2');
const unreadable: Change = (world) => world.hangs(...all);

describe('the command', () => {
  test.each<[string, Change, Partial<SetFacts>?]>([
    ['the store cannot be read', unreadable],
    ['an updated pod is Ready but not live', cannotConnect],
    ['a lower updated pod is Ready but not live', (world) => world.pod('arc-1', updated(1)).hangs('arc-1')],
    [
      'Parallel pods wait for each other',
      (world) =>
        world
          .hangs(...all)
          .pod('arc-0', { ...updated(0), ready: false })
          .pod('arc-1', { ready: false }),
      parallel,
    ],
    [
      'only a reader has no PVC',
      (world) => world.hangs(...all).storage.set('arc-0', { ...withoutPvc, keepsNoData: true }),
    ],
  ])('is offered, and needs no confirmation, if %s', (...[, change, set]) =>
    expect(stalled(change, set)).toEqual({
      condition: expect.stringContaining('which may break quorum, run `kubectl raft guard bypass arc -n db`.'),
    }),
  );

  test.each([deletingPvc('arc-1'), withoutPvc, { kind: 'unknown', cause: 'a timeout' } as const])(
    'warns of data loss if the storage of any outdated pod is $kind',
    (storage) => {
      const { condition, risk } = stalled((world) => world.hangs(...all).storage.set('arc-1', storage));
      expect(condition).toContain('which may lose data');
      expect(risk).toContain(storage.cause);
    },
  );

  test.each<[string, Change, RegExp]>([
    ['the pod is the sole survivor', (world) => world.scale('arc', 1).leader(undefined), /Too few pods/],
    ['there is a second cluster', (world) => stray(world, 'arc-2').pod('arc-2', updated(2)), /more than one cluster/],
    ['a higher pod would get a failed template', (world) => stop(world, 'arc-1', updated(1)), /arc-1 .* is failing/],
    [
      'an updated pod runs, and is neither Ready nor live',
      (world) => world.pod('arc-1', { ...updated(1), ready: false }).hangs('arc-1'),
      /arc-1 .* is failing/,
    ],
    [
      'a pod of another StatefulSet does not start',
      (world) => stop(world.set('b', { replicas: 1, revision: 'old' }).voters(1, 'b'), 'b-0'),
      /b-0 .* is failing/,
    ],
    [
      'an updated pod does not start, and there is no quorum',
      (world) => stop(world.hangs(...all), 'arc-2', updated(2)),
      /arc-2 .* is failing/,
    ],
  ])('is not offered, and needs confirmation, if %s', (_, change, cause) => {
    const { condition, risk } = stalled(change, parallel);
    expect(condition).not.toContain('bypass');
    expect(risk).toMatch(cause);
  });

  test.each<[string, Change, Partial<SetFacts>?]>([
    [
      'the updated pod is not Ready',
      (world) => world.hangs(...all).pod('arc-2', { ...updated(2), ready: false }),
      parallel,
    ],
    ['an OrderedReady pod is not Ready', (world) => world.hangs(...all).pod('arc-2', { ready: false })],
    ['a pod lacks a PVC', (world) => world.hangs(...all).pod('arc-0', { pvcVolumes: '' })],
    ['the strategy is Recreate', (world) => stop(world, 'arc-1'), { strategy: 'Recreate', ...parallel }],
  ])('is not offered if %s, because it would not help', (...[, change, set]) =>
    expect(stalled(change, set)).toEqual({ condition: expect.not.stringContaining('bypass') }),
  );

  test.each([[withoutPvc], [undefined]])(
    'gives way to the repair of a failing new pod, which is named once',
    (storage) => {
      const { condition } = stalled((world) => {
        stop(world, 'arc-0', updated(0));
        if (storage) world.storage.set('arc-2', storage);
      }, parallel);
      expect(condition?.match(/Pod arc-0 is not Ready yet\. If this lasts, fix that pod/g)).toHaveLength(1);
    },
  );

  test('is not preceded by advice to repair a pod if none has failed to start', () =>
    expect(stalled(unreadable).condition).not.toContain('fix that pod'));

  test('names the CA only if an updated pod does not join', () => {
    expect(stalled(cannotConnect).condition).toContain('TLS CA');
    expect(stalled(unreadable).condition).not.toContain('TLS CA');
  });

  test('is offered 15 s after the last replacement, so not during an election', () => {
    const guard = after((world) =>
      world
        .set('arc', { available: 2 })
        .spec({ disruptionGuard: { evictions: true, rollouts: true, pollInterval: '60s' } }),
    );
    evictionIn(guard);
    guard.world.pod('arc-2', updated(2));
    guard.settle();
    expect(guard.reconcile().requeueAt).toBe(guard.world.now().monotonic + 15_000);
    expect(guard.condition).not.toContain('bypass');
    guard.world.after(15_000);
    expect(guard.reconcile().requeueAt).toBe(guard.world.now().monotonic + 60_000);
    expect(guard.condition).toContain('bypass');
  });
});

test('a bypassed rollout that a new volumeClaimTemplate has stopped names that cause', () => {
  const guard = bypassed();
  expect(guard.condition).not.toContain('lacks a PVC');
  guard.world.set('arc', { claims: ['data', 'wal'] }).pod('arc-0', { pvcVolumes: 'data' });
  guard.settle();
  expect(guard.condition).toContain('Kubernetes replaces no pod while arc-0 lacks a PVC');
});
