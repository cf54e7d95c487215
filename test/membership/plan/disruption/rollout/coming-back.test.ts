import { describe, expect, test } from '@jest/globals';

import type { SetFacts } from '../../../../../src/membership/model/observation.ts';
import { cluster } from '../../../cluster.ts';
import type { Cluster } from '../../../cluster.ts';
import { withoutPvc } from '../../../storage.ts';
import { after, all, evictionIn, Guarded, stop, updated } from '../guarded.ts';
import type { Change } from '../guarded.ts';
import { outcome, plan, store } from '../restarting.ts';

describe('after a second claim template was added', () => {
  const claims = ['data', 'wal'];
  const orphaned = (world: Cluster) => all.reduce((each, pod) => each.pod(pod, { pvcVolumes: 'data' }), world);

  test('a rollout and a restart go from the lowest pod up', () => {
    const guard = after(orphaned, { claims });
    expect(evictionIn(guard)).toBe('arc-0 after 0s');
    guard.world.pod('arc-0', { ...updated(0), pvcVolumes: 'data,wal' });
    expect(evictionIn(guard)).toBe('arc-1 after 0s');
    expect(plan(orphaned(store(3, { claims }))).order.map(({ pod }) => pod)).toEqual(all);
  });

  test('a higher pod is held even if it is broken', () => {
    const guard = after((world) => orphaned(world).hangs('arc-2'), { claims });
    expect(evictionIn(guard)).toBeUndefined();
    expect(guard.condition).toContain('Pod arc-0 lacks a PVC');
    expect(guard.condition).not.toContain('kubectl');
  });

  test('a restart of only a higher pod advises restarting all', () =>
    expect(outcome(orphaned(store(3, { claims })), { scope: ['arc-2'] })).toContain(
      '`kubectl raft restart sts/arc -n db`',
    ));

  test('a partition is advised if the lowest pod would return outdated', () => {
    const guard = after(orphaned, { claims, isUnpartitioned: true });
    expect(evictionIn(guard)).toBeUndefined();
    expect(guard.condition).toContain('"partition":0');
  });
});

test.each<[string, Change, boolean]>([
  ['live', (world) => world.pod('arc-4', updated(4)).pod('arc-0', { ...updated(0), ready: false }), true],
  ['stopped', (world) => stop(world.pod('arc-4', updated(4)), 'arc-0', updated(0)), false],
])('behind an OrderedReady pod that is %s and not Ready, another probe is advised: %p', (_, change, isAdvised) => {
  const guard = after((world) => change(world.leader('arc-3').hangs('arc-1')), {}, 5);
  expect(evictionIn(guard)).toBeUndefined();
  expect(guard.condition).toContain('With OrderedReady');
  expect(guard.condition?.includes('readiness probe')).toBe(isAdvised);
});

test.each<[string, Change, string | undefined, Partial<SetFacts>?]>([
  ['is live', (world) => world.pod('arc-1', updated(1)), undefined],
  ['is down, and may start again with its data', (world) => stop(world, 'arc-2'), undefined],
  [
    'is down, and gets a template that works',
    (world) => stop(world.pod('arc-1', updated(1)), 'arc-2'),
    'arc-2 after 30s',
  ],
  [
    'has a start script that replaces its member',
    () => {},
    'arc-2 after 0s',
    { startup: { kind: 'repairsItself', source: 'declared' } },
  ],
])(
  'in a store that takes no empty pod back, a rollout decides on a pod without a PVC that %s',
  (...[, change, eviction, set]) => {
    const guard = after(change, set).traits({ rejoins: false });
    guard.world.storage.set('arc-2', withoutPvc);
    expect(evictionIn(guard)).toBe(eviction);
  },
);

test('a fix reaches a pod without a PVC that has been down since its creation', () => {
  const guard = after((world) => world.pod('arc-2', 'absent')).traits({ rejoins: false });
  guard.settle();
  stop(guard.world, 'arc-2').storage.set('arc-2', withoutPvc);
  expect(evictionIn(guard)).toBe('arc-2 after 30s');
});

test('so does a fix for a pod that replaced a stopped one between two polls, but not for the stopped one', () => {
  const guard = after((world) => stop(world, 'arc-2').storage.set('arc-2', withoutPvc)).traits({ rejoins: false });
  expect(evictionIn(guard)).toBeUndefined();
  stop(guard.world, 'arc-2', { uid: 'next' });
  expect(evictionIn(guard)).toBe('arc-2 after 30s');
});

/** As Arc's chart runs it up to 26.09.1: one writer as the seed, two readers that vote, and a compactor that never joins. */
function chart(leader: string, seeds = ['writer-0.writers:9100']): Guarded {
  const world = cluster()
    .set('writer', { replicas: 1, revision: 'old', seeds })
    .set('reader', { replicas: 2, revision: 'old', seeds })
    .set('compactor', { replicas: 1, revision: 'old', seeds });
  world.voters(1, 'writer').voters(2, 'reader').leader(leader).hangs('compactor-0');
  world.member('reader-0', 'Voter', 'reader-0.readers:9200');
  const guard = new Guarded(world, { rollouts: true });
  guard.settle();
  return guard;
}

function evictionOf(guard: Guarded, ...sets: readonly string[]): string | undefined {
  for (const set of sets) guard.world.set(set, { revision: 'new' });
  return evictionIn(guard);
}

describe('the only seed', () => {
  test('is held while another pod leads, in a rollout and in a restart', () => {
    const guard = chart('reader-0');
    expect(outcome(guard.world, { scope: ['writer-0'] })).toMatch(
      /^refused: Pod writer-0 is its own only seed.*`kubectl raft restart sts\/reader -n db --pod=reader-0`/,
    );
    expect(evictionOf(guard, 'writer')).toBeUndefined();
    const finding = guard.world.status.findings?.find(({ cause }) => cause === 'OnlySeed');
    expect(finding?.steps).toMatchObject([{ kind: 'EvictPod', pods: ['reader-0'], risk: 'Changes' }]);
    expect(guard.condition).not.toContain('bypass');
  });

  test('is replaced while it leads', () => expect(evictionOf(chart('writer-0'), 'writer')).toBe('writer-0 after 0s'));

  test('is replaced once its template has another seed', () =>
    expect(evictionOf(chart('reader-0', ['writer-0:9100', 'reader-0:9100']), 'writer')).toBe('writer-0 after 0s'));

  test('goes after the leader, because it may win that election', () => {
    const guard = chart('reader-0');
    guard.world.pod('reader-1', updated(1));
    expect(evictionOf(guard, 'writer', 'reader')).toBe('reader-0 after 0s');
  });

  test('gets the remedy once it has left, and stays guarded', () => {
    const guard = chart('reader-0');
    guard.world.notMember('writer-0').responds('writer-0', { leaderId: null, leaderContact: null });
    expect(evictionOf(guard, 'writer')).toBe('writer-0 after 30s');
    expect(guard.world.status.absentees?.find(({ pod }) => pod === 'writer-0')?.message).toMatch(
      /Set ARC_CLUSTER_SEEDS of StatefulSet writer to writer-0\.writers:9100,reader-0[^:]*:9100 in your/,
    );
  });

  test('gets no remedy without a leader', () => {
    const guard = chart('reader-0');
    guard.world.leader(undefined);
    evictionOf(guard, 'writer');
    expect(guard.condition).not.toContain('seed');
  });
});

test('a StatefulSet that never joins holds up neither drains nor rollouts', () => {
  const guard = chart('writer-0');
  expect(guard.budget).toBe('2 of reader-0 reader-1 writer-0');
  expect(evictionOf(guard, 'reader', 'compactor')).toBe('reader-1 after 0s');
});
