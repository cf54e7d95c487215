import { describe, expect, test } from '@jest/globals';

import { withStuckPodAdvice } from '../../../../../src/membership/diagnose/guard/stuck-pod.ts';
import type { PodFacts, SetFacts } from '../../../../../src/membership/model/observation.ts';
import type { Cluster } from '../../../cluster.ts';
import { deletingPvc } from '../../../storage.ts';
import { evictionIn, guarded, parallel, rolling, stop, updated } from '../guarded.ts';
import type { Change, Guarded } from '../guarded.ts';
import { outcome, store } from '../restarting.ts';

const crashing = { revision: 'bad', crashLooping: true, problem: 'CrashLoopBackOff' };

/** Two non-voters, of which the higher fails on a template that has been replaced since. */
function withReaders(guard: Guarded, set: Partial<SetFacts> = {}, pod: Partial<PodFacts> = crashing): Guarded {
  guard.world.set('read', { replicas: 2, revision: 'new', claims: ['data'], ...set });
  stop(guard.world.member('read-0', 'Nonvoter').member('read-1', 'Nonvoter'), 'read-1', pod);
  return guard;
}

/** The steps of the findings after a minute. */
function stepsOf(guard: Guarded, isIncluded = (_finding: { source: string; cause: string }) => true) {
  evictionIn(guard);
  return (guard.world.status.findings ?? []).filter(isIncluded).flatMap(({ steps = [] }) => steps);
}

const forStuckPod = (guard: Guarded) => stepsOf(guard, ({ cause }) => cause === 'PodBlocksRollout');
const ofGuard = (guard: Guarded) =>
  stepsOf(guard, ({ source }) => source === 'DisruptionGuard').map(({ kind }) => kind);
const restartOf = (pod: string) => ({ kind: 'RestartPods', pods: [pod], risk: 'Changes' });

describe('the first step for a pod that fails on an old template is its restart', () => {
  test.each<[string, Change]>([
    ['it is a non-voter', () => undefined],
    ['it is not a member', (world) => world.notMember('read-1')],
    ['the template was reverted', (world) => world.set('read', { revision: 'old' })],
    ['a higher pod is outdated too', (world) => world.set('read', { replicas: 3 })],
    ['no partition is set', (world) => world.set('read', { isUnpartitioned: true })],
  ])('if %s', (_, change) => {
    const guard = withReaders(guarded(3, { rollouts: true }));
    change(guard.world);
    expect(forStuckPod(guard)[0]).toMatchObject(restartOf('read-1'));
  });

  test('if it is a voter whose rollouts are not guarded, and its other steps follow', () => {
    const guard = guarded();
    stop(guard.world, 'arc-2', crashing);
    expect(forStuckPod(guard)).toMatchObject([restartOf('arc-2'), { kind: 'ReplaceMember' }, { risk: 'Reads' }]);
  });

  test('if it has hung since its start, and follows the state in its message', () => {
    const guard = withReaders(guarded(), {}, { revision: 'bad', stopped: [], startingSince: 0 });
    expect(forStuckPod(guard)).toMatchObject([restartOf('read-1')]);
    expect(guard.world.status.members?.at(-1)?.message).toMatch(
      /\w\. Kubernetes keeps the pod on its old template until it is Ready\. If the current .* --pod=read-1`\.$/,
    );
  });

  test('if it is missing from the members, in the Ready condition too', () => {
    const guard = withReaders(guarded(), {}, { ...crashing, startingSince: 0 });
    guard.world.notMember('read-1');
    evictionIn(guard);
    expect(guard.world.status.conditions?.[0]?.message).toMatch(/^read-1: [^`]*`kubectl raft restart .*--pod=read-1`/);
  });

  test('if it is a voter whose rollout bypasses the guard', () => {
    const guard = rolling(3, { bypassRequests: ['now'] });
    stop(guard.world, 'arc-2', crashing);
    expect(forStuckPod(guard)[0]).toMatchObject(restartOf('arc-2'));
  });

  test.each<[string, Change]>([
    ['Kubernetes replaces it', (world) => world.set('read', parallel)],
    ['the strategy is OnDelete', (world) => world.set('read', { strategy: 'OnDelete' })],
    ['it has the current template', (world) => world.set('read', { revision: 'bad' })],
    ['the controller has not seen the spec', (world) => world.set('read', { generation: 9, observedGeneration: 8 })],
    ['it is below the partition', (world) => world.set('read', { partition: 2 })],
    ['another pod is Ready on its template', (world) => world.pod('read-0', { revision: 'bad' })],
    ['a lower pod would keep it from returning', (world) => world.pod('read-0', { ready: false })],
    ['the current template fails too', (world) => stop(world.set('read', { replicas: 3 }), 'read-2', updated(2))],
    ['it would not get the current template', (world) => world.set('read', { replicas: 3, isUnpartitioned: true })],
    ['its node is lost', (world) => world.pod('read-1', { problem: 'NodeLost' })],
    ['no leader is verified', (world) => world.leader(undefined)],
  ])('but not if %s', (_, change) => {
    const guard = withReaders(guarded(3, { rollouts: true }));
    change(guard.world);
    expect(forStuckPod(guard)).toEqual([]);
    expect(JSON.stringify(guard.world.status.members)).not.toContain('old template');
  });

  test('but not if its own advice has that restart', () => {
    const guard = guarded();
    const failing = {
      name: 'arc',
      role: 'store',
      state: 'looping',
      problem: 'CrashLoopBackOff',
      killer: 'memory',
    } as const;
    stop(guard.world, 'arc-2', { ...crashing, failing });
    guard.world.set('arc', { revision: 'new' });
    expect(stepsOf(guard, ({ source }) => source === 'Member')).toMatchObject([
      { kind: 'RaiseMemoryLimit' },
      restartOf('arc-2'),
    ]);
  });

  test('but not while it is starting', () =>
    expect(forStuckPod(withReaders(guarded(), {}, { revision: 'bad', stopped: [] }))).toEqual([]));

  test('but not if the guard replaces it', () => {
    const guard = rolling();
    stop(guard.world, 'arc-2', crashing);
    expect(evictionIn(guard)).toBe('arc-2 after 30s');
    expect(forStuckPod(guard)).toEqual([]);
  });
});

test('the advice for a Ready pod reads no other pod, because it runs for every member in every decision', () => {
  const context = withReaders(guarded()).world.context();
  const read = new Set<string>();
  const pods = Object.assign(new Map(context.facts.pods), {
    get(name: string) {
      read.add(name);
      return context.facts.pods.get(name);
    },
  });
  const watched = { ...context, facts: { ...context.facts, pods } };

  expect(withStuckPodAdvice('Live.', 'arc-0', watched)).toBe('Live.');
  expect([...read]).toEqual(['arc-0']);
  expect(withStuckPodAdvice('Not live.', 'read-1', watched)).not.toBe('Not live.');
  expect([...read]).toContain('read-0');
});

describe('beside a single voter, the guard advises', () => {
  test.each<[string, string, () => Guarded]>([
    ['a lift', 'LiftGuard', () => guarded(1, { rollouts: true })],
    ['a bypass', 'BypassGuard', () => rolling(1)],
  ])('%s only once no pod is stuck', (_, kind, start) => {
    const guard = withReaders(start());
    expect(ofGuard(guard)).not.toContain(kind);
    guard.world.pod('read-1', { ...updated(1), ready: true, stopped: [] });
    expect(ofGuard(guard)).toContain(kind);
  });

  test('a bypass if no leader is verified, because a restart could not run', () => {
    const guard = withReaders(rolling(1));
    guard.world.hangs('arc-0', 'read-0');
    expect(ofGuard(guard)).toContain('BypassGuard');
  });

  test('no bypass while the new template stops the rollout of non-voters', () => {
    const guard = withReaders(rolling(1), { revision: 'bad' });
    expect(ofGuard(guard)).not.toContain('BypassGuard');
    expect(guard.world.status.disruptionGuard?.rollouts?.[0]?.bypassRisk).toMatch(/^Pod read-1 has the current/);
  });

  test('a bypass if a non-voter fails outside any rollout', () =>
    expect(ofGuard(withReaders(rolling(1), { revision: 'old' }, { crashLooping: true }))).toContain('BypassGuard'));
});

test('a voter that stops without a quorum is a risk of a bypass, even if its StatefulSet is up to date', () => {
  const guard = rolling();
  guard.world.set('other', { replicas: 1, revision: 'old' }).member('other-0', 'Voter');
  guard.settle();
  stop(guard.world.leader(undefined), 'other-0');
  guard.settle();
  expect(guard.world.status.disruptionGuard?.rollouts?.[0]?.bypassRisk).toMatch(/^Pod other-0 has the current/);
});

describe('during the rollout, a restart', () => {
  const stuck = (): Cluster => stop(store(3, { revision: 'new' }), 'arc-2', crashing);

  test('replaces the pod that blocks it', () =>
    expect(outcome(stuck(), { scope: ['arc-2'] })).toBe('evict arc-2-uid after 0s'));

  test('keeps that pod if its data would be lost', () => {
    const world = stuck();
    world.storage.set('arc-2', deletingPvc('arc-2'));
    expect(outcome(world, { scope: ['arc-2'] })).toMatch(/^refused: The data of pod arc-2 may not survive/);
  });

  test.each([[['arc-1']], [['arc-1', 'arc-2']]])('is still refused for %j', (scope) =>
    expect(outcome(stuck(), { scope })).toMatch(/^refused: StatefulSet arc is in a rollout/),
  );
});
