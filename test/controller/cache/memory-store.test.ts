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

/** Ordinals 3 and 4 are sighted. */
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
  const sighted = (): readonly string[] => [...memories.getOrCreate(cluster, 0).absenceTimers.keys()];
  return { clock, memories, sighted };
}

test('tells whether anybody is sighted to be gone', () => {
  const { memories } = setUp();
  expect(memories.hasAbsenceTimers(`${cluster.namespace}/${cluster.name}`)).toBe(true);
  expect(memories.hasAbsenceTimers(`${cluster.namespace}/another`)).toBe(false);
});

test('a pod that is seen ends the sighting of its ordinal at once', () => {
  const { memories, sighted } = setUp();
  memories.onPod({ type: 'added', object: projectPod(pod('arc-4')) });
  expect(sighted()).toEqual(['3']);
});

test('so does the place that a pod gets in the store', () => {
  const { memories, sighted } = setUp();
  memories.recordLearnerChange(cluster, 'arc-3', { startedAt: 'now', until: 1, isOver: false });
  expect(sighted()).toEqual(['4']);
});

test('that a pod is gone is no news', () => {
  const { memories, sighted } = setUp();
  memories.onPod({ type: 'deleted', object: projectPod(pod('arc-4')) });
  expect(sighted()).toEqual(['3', '4']);
});

test('a set that wants an ordinal again ends its sighting at once, others go on', () => {
  const { memories, sighted } = setUp();
  memories.onSet({ type: 'updated', previous: set(3, 2), object: set(4, 3) });
  expect(sighted()).toEqual(['4']);
});

test('a generation that nobody saw ends all sightings of the set', () => {
  const { memories, sighted } = setUp();
  memories.onSet({ type: 'updated', previous: set(3, 2), object: set(3, 4) });
  expect(sighted()).toEqual([]);
});

test('so does the end of the set, and its successor', () => {
  const gone = setUp();
  gone.memories.onSet({ type: 'deleted', object: set(3, 2) });
  expect(gone.sighted()).toEqual([]);
  const replaced = setUp();
  replaced.memories.onSet({ type: 'added', object: set(3, 2) });
  expect(replaced.sighted()).toEqual([]);
});

test('events of other namespaces and other sets change nothing', () => {
  const { memories, sighted } = setUp();
  memories.onPod({ type: 'added', object: { ...projectPod(pod('arc-4')), namespace: 'elsewhere' } });
  memories.onSet({ type: 'deleted', object: { ...set(3, 2), name: 'other' } });
  expect(sighted()).toEqual(['3', '4']);
});

test('a RaftCluster that was re-created is remembered anew', () => {
  const { memories } = setUp();
  const second = projectCluster(raftCluster({ uid: 'second' }));
  expect(memories.getOrCreate(second, 0)).toMatchObject({ uid: 'second', absenceTimers: new Map() });
});

test('what is known of a removal is revised only if it is still the one in flight, of this very RaftCluster', () => {
  const { memories } = setUp();
  memories.startRemoval(cluster, flight);
  memories.updateRemoval(cluster, 'another', { response: 'no' });
  memories.updateRemoval(projectCluster(raftCluster({ uid: 'second' })), 'then', { response: 'no' });
  expect(memories.getOrCreate(cluster, 0).attempt).toEqual(flight);
  memories.updateRemoval(cluster, 'then', { response: 'yes' });
  expect(memories.getOrCreate(cluster, 0).attempt?.response).toBe('yes');
});

test('what is forgotten is begun anew', () => {
  const { memories, sighted } = setUp();
  memories.forget('store', 'arc');
  memories.forget('store', 'arc');
  expect(sighted()).toEqual([]);
});

test.each([
  ['without a status', raftCluster({ status: {} }), 18_000],
  ['with a status, and old', raftCluster(), 0],
  [
    'with a status, but younger than that',
    raftCluster({ metadata: { creationTimestamp: '2027-01-01T00:16:30Z' } }),
    8000,
  ],
])('a RaftCluster %s waits for what a predecessor may have sent', (_, object, quiet) => {
  const clock = new ManualClock();
  const { monotonic } = clock.now();
  expect(new MemoryStore(clock).getOrCreate(projectCluster(object), 15_000).quietUntil).toBe(monotonic + quiet);
});
