import { expect, test } from '@jest/globals';

import { MemoryStore } from '../../../src/controller/cache/memory-store.ts';
import { projectCluster, projectPod, projectSet } from '../../../src/controller/cache/projections.ts';
import type { CachedSet } from '../../../src/controller/cache/projections.ts';
import type { AbsenceTimer } from '../../../src/membership/state/absence-timers.ts';
import { ManualClock } from '../../kube/manual-clock.ts';
import { pod, raftCluster, statefulSet } from '../fakes/objects.ts';

const cluster = projectCluster(raftCluster());
const absenceTimer = (ordinal: number): AbsenceTimer => ({
  pod: `arc-${ordinal}`,
  set: 'arc',
  setUid: 'uid-set-arc',
  ordinal,
  since: 0,
});
const flight = {
  member: 'arc-4',
  startedAt: 'then',
  seenAt: 0,
  sentAt: 0,
  response: undefined,
  isOver: false,
  proof: undefined,
};
const set = (replicas: number, generation: number): CachedSet => projectSet(statefulSet({ replicas, generation }));

/** Ordinals 3 and 4 have absence timers. */
function setUp() {
  const clock = new ManualClock();
  const memories = new MemoryStore(clock);
  memories.put(cluster, {
    ...memories.getOrCreate(cluster, 0),
    absenceTimers: new Map([
      ['3', absenceTimer(3)],
      ['4', absenceTimer(4)],
    ]),
  });
  const timed = (): readonly string[] => [...memories.getOrCreate(cluster, 0).absenceTimers.keys()];
  return { clock, memories, timed };
}

test('reports whether any absence timer is running', () => {
  const { memories } = setUp();
  expect(memories.hasAbsenceTimers(`${cluster.namespace}/${cluster.name}`)).toBe(true);
  expect(memories.hasAbsenceTimers(`${cluster.namespace}/another`)).toBe(false);
});

test('a pod event immediately cancels the absence timer of its ordinal', () => {
  const { memories, timed } = setUp();
  memories.onPod({ type: 'added', object: projectPod(pod('arc-4')) });
  expect(timed()).toEqual(['3']);
});

test('a pod deletion cancels no absence timer', () => {
  const { memories, timed } = setUp();
  memories.onPod({ type: 'deleted', object: projectPod(pod('arc-4')) });
  expect(timed()).toEqual(['3', '4']);
});

test('an ordinal that is back in range loses its absence timer immediately, and others keep theirs', () => {
  const { memories, timed } = setUp();
  memories.onSet({ type: 'updated', previous: set(3, 2), object: set(4, 3) });
  expect(timed()).toEqual(['4']);
});

test('a missed generation cancels all absence timers of the StatefulSet', () => {
  const { memories, timed } = setUp();
  memories.onSet({ type: 'updated', previous: set(3, 2), object: set(3, 4) });
  expect(timed()).toEqual([]);
});

test('deleting or recreating the StatefulSet cancels all its absence timers', () => {
  const gone = setUp();
  gone.memories.onSet({ type: 'deleted', object: set(3, 2) });
  expect(gone.timed()).toEqual([]);
  const replaced = setUp();
  replaced.memories.onSet({ type: 'added', object: set(3, 2) });
  expect(replaced.timed()).toEqual([]);
});

test('events of other namespaces and other StatefulSets change nothing', () => {
  const { memories, timed } = setUp();
  memories.onPod({ type: 'added', object: { ...projectPod(pod('arc-4')), namespace: 'elsewhere' } });
  memories.onSet({ type: 'deleted', object: { ...set(3, 2), name: 'other' } });
  expect(timed()).toEqual(['3', '4']);
});

test('a recreated RaftCluster starts with empty memory', () => {
  const { memories } = setUp();
  const second = projectCluster(raftCluster({ uid: 'second' }));
  expect(memories.getOrCreate(second, 0)).toMatchObject({ uid: 'second', absenceTimers: new Map() });
});

test('a removal is updated only while it is in flight for the same RaftCluster', () => {
  const { memories } = setUp();
  memories.startRemoval(cluster, flight);
  memories.updateRemoval(cluster, 'another', { response: 'no' });
  memories.updateRemoval(projectCluster(raftCluster({ uid: 'second' })), 'then', { response: 'no' });
  expect(memories.getOrCreate(cluster, 0).attempt).toEqual(flight);
  memories.updateRemoval(cluster, 'then', { response: 'yes' });
  expect(memories.getOrCreate(cluster, 0).attempt?.response).toBe('yes');
});

test('a forgotten RaftCluster starts with empty memory', () => {
  const { memories, timed } = setUp();
  memories.forget('store', 'arc');
  memories.forget('store', 'arc');
  expect(timed()).toEqual([]);
});

test.each([
  ['without a status', raftCluster({ status: {} }), 18_000],
  ['with a status, and old', raftCluster(), 0],
  [
    'with a status, but recently created',
    raftCluster({ metadata: { creationTimestamp: '2027-01-01T00:16:30Z' } }),
    8000,
  ],
])('a RaftCluster %s waits for what a predecessor may have sent', (_, object, quiet) => {
  const clock = new ManualClock();
  const { monotonic } = clock.now();
  expect(new MemoryStore(clock).getOrCreate(projectCluster(object), 15_000).quietUntil).toBe(monotonic + quiet);
});
