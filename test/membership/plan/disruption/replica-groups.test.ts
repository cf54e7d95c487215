import { describe, expect, test } from '@jest/globals';

import { assess } from '../../../../src/membership/assess/assess.ts';
import type { PodFacts } from '../../../../src/membership/model/observation.ts';
import { asRollout, planRestart } from '../../../../src/membership/plan/disruption/restart/restart.ts';
import { wasNeverLive } from '../../../../src/membership/plan/disruption/rollout/pod-health.ts';
import type { Cluster } from '../../cluster.ts';
import { listing, natsCluster, reports, stream } from '../../replicated.ts';
import { withoutPvc } from '../../storage.ts';
import { evictionIn, failure, Guarded, guarded, stop } from './guarded.ts';

const all = ['arc-0', 'arc-1', 'arc-2', 'arc-3', 'arc-4'];
const inMemory = { isInMemory: true };
const current = { count: 0, isCurrent: true, canEvacuate: true };
const interest = {
  immovable: { cause: 'It loses messages', fact: { kind: 'InterestRetention' } as const, losesData: true },
};
const consumer = (ordinal: number, isSingle = true) => ({
  volatileConsumers: [{ name: 'worker', member: `arc-${ordinal}`, isSingle }],
});
const copiedOn = (...ordinals: number[]) => stream('LOG', [0, 1, 4], { copies: ordinals.map((each) => `arc-${each}`) });
const lagging = (world: Cluster, ordinal: number) => reports(world, ordinal, { isCurrent: false });
const stopped = (world: Cluster, pod: string) => world.pod(pod, { ready: false }).responds(pod, failure('unreachable'));

describe('the budget of a store with replica groups', () => {
  test('allows one eviction of five', () => {
    const guard = guarded(5, {}, natsCluster(5));
    expect(guard.budget).toBe(`4 of ${all.join(' ')}`);
    expect(guard.condition).toContain('allows 1 eviction');
  });

  test.each<[string, (world: Cluster) => unknown, string, RegExp]>([
    ['a voter is catching up', (w) => lagging(w, 2), `5 of ${all.join(' ')}`, /current in all their streams: arc-2\./],
    [
      'the leader does not hear a voter that reports being current',
      (w) =>
        w.responds('arc-0', {
          replicas: current,
          records: new Map([['arc-2', { silentFor: 3001, isPresumed: false }]]),
        }),
      `5 of ${all.join(' ')}`,
      /current in all their streams: arc-2\./,
    ],
    ['a voter is down', (w) => stopped(w, 'arc-4'), '4 of arc-0 arc-1 arc-2 arc-3', /restored first: arc-4/],
    ['a voter hangs', (w) => w.hangs('arc-4'), '4 of arc-0 arc-1 arc-2 arc-3', /restored first: arc-4/],
    [
      'one lags, and one hangs after it was scaled away',
      (w) => lagging(w, 2).scale('arc', 4).pod('arc-4').hangs('arc-4'),
      '4 of arc-0 arc-1 arc-2 arc-3',
      /until removed: arc-4/,
    ],
    [
      'one lags and one is missing',
      (w) => lagging(w, 2).pod('arc-4', 'absent'),
      '4 of arc-0 arc-1 arc-2 arc-3',
      /first: arc-4/,
    ],
    ['a voter is dead', (w) => w.scale('arc', 4), '4 of arc-0 arc-1 arc-2 arc-3', /until removed: arc-4/],
    ['two are down', (w) => stopped(stopped(w, 'arc-4'), 'arc-3'), '3 of arc-0 arc-1 arc-2', /arc-3, arc-4/],
    ['a pod is joining', (w) => w.scale('arc', 6), `5 of ${all.join(' ')}`, /Not voters yet.*arc-5/],
    ['two may be running', (w) => w.hangs('arc-3', 'arc-4'), `5 of ${all.join(' ')}`, /not live: arc-3, arc-4/],
    [
      'one lags and one may be running',
      (w) => lagging(w, 2).hangs('arc-4'),
      `5 of ${all.join(' ')}`,
      /not live: arc-4/,
    ],
  ])('allows none while %s', (_, change, budget, cause) => {
    const guard = guarded(5, {}, natsCluster(5));
    change(guard.world);
    guard.settle();
    expect(guard.budget).toBe(budget);
    expect(guard.condition).toMatch(/^True EvictionsBlocked/);
    expect(guard.condition).toMatch(cause);
  });

  test('is as strict as the chart’s, so no spare voter is advised', () => {
    const guard = new Guarded(natsCluster(5));
    guard.budgets = { others: [{ name: 'nats', pods: all, expectedPods: 5, desiredHealthy: 4 }] };
    guard.settle();
    expect(guard.condition).toMatch(/^False BudgetConflict: .*podDisruptionBudget\.enabled to false\.$/);
    expect(guard.condition).not.toContain('spareVoters');
  });

  test('is checked again soon while a voter is catching up, and opens when it has', () => {
    const guard = guarded(5, {}, natsCluster(5));
    lagging(guard.world, 2);
    expect(guard.reconcile().requeueAt - guard.world.monotonic).toBeLessThan(1000);
    reports(guard.world, 2, {});
    guard.settle();
    expect(guard.budget).toMatch(/^4 of/);
  });

  test('holds a rollout until the updated pod is current', () => {
    const guard = guarded(5, { rollouts: true }, natsCluster(5));
    guard.world.set('arc', { revision: 'new', rolling: 1 }).pod('arc-4', { uid: 'new', revision: 'new' });
    lagging(guard.world, 4);
    expect(guard.settle()).toBeUndefined();
    listing(reports(guard.world, 4, {}), []);
    expect(guard.settle()).toMatchObject({ kind: 'EvictPod', pod: 'arc-3' });
  });

  test.each<[string, (world: Cluster) => unknown, RegExp | undefined]>([
    ['was not read', () => {}, /arc-4 has not listed its streams/],
    ['is not among the reporters', (w) => listing(w, [], { silent: [4] }), /arc-4 has not listed its streams/],
    ['has the only copy in memory', (w) => listing(w, [stream('CACHE', [4], inMemory)]), /erase streams .*: CACHE\./],
    ['has one of three copies in memory', (w) => listing(w, [stream('CACHE', [0, 1, 4], inMemory)]), undefined],
    [
      'has the only copy of an interest stream in memory',
      (w) => listing(w, [stream('CACHE', [4], { ...inMemory, ...interest })]),
      /to 3 first\. It loses messages\. Set the retention to limits meanwhile\./,
    ],
    [
      'has a stream in memory that is being copied',
      (w) => listing(w, [stream('CACHE', [0, 1, 4], { ...inMemory, isChangingInMemory: true })]),
      /Waiting for the new replicas of CACHE/,
    ],
    [
      'has the only copy of a consumer in memory',
      (w) => listing(w, [stream('LOG', [0, 1, 4], { ...consumer(4), ...interest })]),
      /reset durable consumers .*: LOG\/worker\. Raise their replicas first\. (?!It loses)/,
    ],
    [
      'has a consumer in memory on a stream with one replica',
      (w) => listing(w, [stream('LOG', [4], consumer(4))]),
      /replicas, and those of their streams, first/,
    ],
    [
      'has a consumer in memory that is being copied',
      (w) => listing(w, [stream('LOG', [0, 1, 4], consumer(4, false))]),
      /Waiting for the new replicas of LOG/,
    ],
    [
      'has a replica that would discard messages',
      (w) => listing(w, [stream('LOG', [0, 1, 4], { ...interest, dropsOnRestart: ['arc-0', 'arc-4'] })]),
      /lose messages of streams with a consumer in the memory of pod arc-4: LOG\. Set the retention to limits meanwhile\./,
    ],
    [
      'has a stream whose other replicas would discard messages',
      (w) => listing(w, [stream('LOG', [0, 1, 4], { ...interest, dropsOnRestart: ['arc-0'] })]),
      undefined,
    ],
    ['has a stream whose consumer is elsewhere', (w) => listing(w, [stream('LOG', [0, 1, 4], consumer(0))]), undefined],
    [
      'has listed no consumers',
      (w) => listing(w, [stream('LOG', [4])], { omitsConsumers: true }),
      /arc-4 has not listed its consumers/,
    ],
    ['has the only copy on disk', (w) => listing(w, [stream('LOG', [4]), stream('CACHE', [0], inMemory)]), undefined],
  ])('decides on a rollout whose next pod %s', (_, change, wait) => {
    const guard = guarded(5, { rollouts: true }, natsCluster(5));
    change(guard.world.set('arc', { revision: 'new', rolling: 1 }));
    expect(guard.settle()?.kind).toBe(wait ? undefined : 'EvictPod');
    expect(guard.condition).toMatch(wait ?? /RolloutWaiting/);
  });

  test.each<[string, (world: Cluster) => unknown, RegExp | undefined]>([
    [
      'has the only copy',
      (w) => listing(w, [stream('LOG', [4])]),
      /not get back .*: LOG\..*may lose data, run `kubectl raft guard bypass/,
    ],
    [
      'may have the only copy of a consumer',
      (w) => listing(w, [stream('LOG', [0, 1, 4]), stream('ONE', [4])]),
      /consumers: ONE, LOG/,
    ],
    ['has one of three copies', (w) => listing(w, [copiedOn(0, 1, 4)]), undefined],
    ['has one of the two copies that exist so far', (w) => listing(w, [copiedOn(0, 4)]), /Fewer than two .*: LOG/],
    ['is down', (w) => listing(stop(w, 'arc-4'), [copiedOn(0, 1)], { silent: [4] }), /cannot list its consumers/],
    ['holds no stream', (w) => listing(w, [stream('LOG', [0, 1, 2])]), undefined],
    [
      'is down, while a stream is hidden',
      (w) => listing(stop(w, 'arc-4'), [], { silent: [4], hidden: ['LOG'] }),
      /not listed/,
    ],
    ['is down, while nothing is listed', (w) => stop(w, 'arc-4'), /not listed its streams: it has not been read/],
    ['is down, and every stream is elsewhere', (w) => listing(stop(w, 'arc-4'), [], { silent: [4] }), undefined],
  ])('decides on a pod without a PVC that %s', (_, change, wait) => {
    const guard = guarded(5, { rollouts: true }, natsCluster(5));
    change(guard.world.set('arc', { revision: 'new', rolling: 1 }));
    guard.world.storage.set('arc-4', withoutPvc);
    expect(evictionIn(guard) === undefined).toBe(wait !== undefined);
    expect(guard.condition).toMatch(wait ?? /RolloutWaiting/);
  });

  test.each<[string, (world: Cluster) => unknown, string | undefined]>([
    ['is the only one', (w) => w, 'arc-4 after 30s'],
    ['then stops, while another voter lags', (w) => lagging(stop(w, 'arc-4'), 2), 'arc-4 after 30s'],
    ['may serve a stream that another voter cannot', (w) => lagging(w, 2), undefined],
  ])('decides on a running pod that is not live and %s', (_, change, eviction) => {
    const guard = guarded(5, { rollouts: true }, natsCluster(5));
    change(listing(guard.world.set('arc', { revision: 'new', rolling: 1 }).hangs('arc-4'), [], { silent: [4] }));
    expect(evictionIn(guard)).toBe(eviction);
  });

  test.each<[string, (world: Cluster) => unknown, boolean]>([
    ['has never started', (w) => stop(w, 'arc-4'), true],
    ['was down during an election', (w) => stop(w, 'arc-4').leader(undefined), true],
    ['has run without joining', (w) => w.pod('arc-4').hangs('arc-4'), true],
    ['was live once', (w) => w.pod('arc-4'), false],
    ['responded during an election', (w) => w.pod('arc-4').leader(undefined), false],
  ])('decides on a revert for a stopped, new pod without a PVC that %s', (_, start, isReplaced) => {
    const guard = guarded(5, { rollouts: true }, natsCluster(5));
    guard.world.pod('arc-4', 'absent').storage.set('arc-4', withoutPvc);
    guard.settle();
    start(guard.world);
    guard.settle();
    stop(guard.world.leader('arc-0'), 'arc-4', { revision: 'bad' });
    listing(guard.world, [copiedOn(0, 1)], { silent: [4], hidden: ['ONE'] });
    expect(evictionIn(guard)).toBeUndefined();
    listing(guard.world, [copiedOn(0, 1)], { silent: [4] });
    expect(evictionIn(guard) !== undefined).toBe(isReplaced);
  });

  test.each([
    [60_000, 57_000, true],
    [60_000, 56_999, false],
    [1000, 3000, true],
    [1000, 2999, false],
  ])(
    'after an operator restart, decides on a revert for a pod of %d ms that was unheard for %d ms',
    (age, silentFor, isReplaced) => {
      const guard = guarded(5, { rollouts: true }, natsCluster(5));
      const { world } = guard;
      world.storage.set('arc-4', withoutPvc);
      const createdAt = world.now().wall + 30_000 - age;
      stop(world, 'arc-4', { revision: 'bad', createdAt });
      const records = new Map([['arc-4', { silentFor, isPresumed: false }]]);
      listing(world.responds('arc-0', { replicas: current, records }), [copiedOn(0, 1)], { silent: [4] });
      guard.settle();
      world.after(30_000);
      expect(guard.settle()?.kind === 'EvictPod').toBe(isReplaced);
    },
  );

  test.each<[string, (world: Cluster) => Cluster]>([
    ['a member', (w) => w.notMember('arc-4')],
    ['a leader', (w) => w.leader(undefined)],
  ])('without %s, a pod is not known to have been unheard', (_, change) => {
    const world = stop(change(natsCluster(5)), 'arc-4', { createdAt: 0 });
    const rolling = asRollout(assess(world.context()), {
      selected: new Set(),
      operator: undefined,
      failingSince: undefined,
      now: world.now(),
    });
    expect(wasNeverLive(world.observe().pods.get('arc-4') as PodFacts, rolling)).toBe(false);
  });

  test('explains why a fix does not reach a live pod that is not Ready beside a dead voter, and offers an override', () => {
    const guard = guarded(5, { rollouts: true }, natsCluster(5));
    guard.world
      .scale('arc', 4)
      .set('arc', { revision: 'new', rolling: 1, isParallel: true })
      .pod('arc-3', { ready: false });
    listing(guard.world, [], { silent: [4] });
    expect(evictionIn(guard)).toBeUndefined();
    expect(guard.condition).toMatch(/arc-3 may be serving .*: arc-4.*guard bypass/);
  });
});

describe('a restart', () => {
  function next(world: Cluster, selected: readonly string[]) {
    const uids = new Set(selected.map((pod) => `${pod}-uid`));
    const restart = { scope: all, selected: uids, unreached: new Map(), operator: undefined, failingSince: undefined };
    return planRestart(assess(listing(world.set('arc', { revision: 'old' }), []).context()), {
      ...restart,
      now: world.now(),
    }).next;
  }
  const waitsFor = (text: string) => ({ kind: 'waiting', message: expect.stringContaining(text) });

  test('evicts a pod while every server is current', () =>
    expect(next(natsCluster(5), all)).toMatchObject({ kind: 'EvictPod', pod: 'arc-4' }));

  test.each([
    ['a pod that is still to be restarted', all],
    ['the previous pod', all.slice(0, 2)],
    ['the last pod', []],
  ])('waits until %s is current', (_, selected) =>
    expect(next(lagging(natsCluster(5), 2), selected)).toEqual(waitsFor('streams: arc-2.')),
  );

  test('blames no single pod for a missing leader', () =>
    expect(next(natsCluster(5).leader(undefined), all)).toEqual(waitsFor('No quorum is verified.')));

  test('names a dead voter', () =>
    expect(next(natsCluster(5).member('arc-5'), all)).toEqual(waitsFor('remove these voters first: arc-5.')));

  test('names a pod that may still be running', () =>
    expect(next(lagging(natsCluster(5), 2).hangs('arc-4'), all)).toEqual(waitsFor('arc-4 is running but not live')));
});
