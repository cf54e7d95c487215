import { beforeEach, expect, test } from '@jest/globals';
import { EventRecorder } from '../../src/kube/event-recorder.ts';
import type { Resource } from '../../src/kube/resource.ts';
import type { Writable } from '../../src/kube/body.ts';
import type { KubeClient } from '../../src/kube/kube-client.ts';
import { createRandom } from '../../src/ports/random.ts';
import { ManualClock } from './manual-clock.ts';
import { testLog } from './test-log.ts';
import type { EventNote } from '../../src/kube/event-object.ts';

let clock: ManualClock;
let recorder: EventRecorder;
let isBusy: boolean;
/** The events that reached the server. */
let created: Writable[];

beforeEach(() => {
  [clock, created, isBusy] = [new ManualClock(), [], true];
  const stored = { metadata: { name: 'e', uid: 'u', resourceVersion: '1' } };
  const client = {
    create: async (_: Resource, object: Writable) => {
      created.push(object);
      return stored;
    },
    patch: async () => stored,
  } as Pick<KubeClient, 'create' | 'patch'>;
  const identity = { controller: 'raftcluster.dev/operator', instance: 'operator-0', priorityAction: 'Remove' };
  const random = createRandom();
  recorder = new EventRecorder({ client, clock, random, log: testLog(), isBusy: () => isBusy, ...identity });
});

function event(given: Partial<EventNote> = {}): EventNote {
  const apiVersion = 'raftcluster.dev/v1alpha1';
  const regarding = { apiVersion, kind: 'RaftCluster', namespace: 'arc', name: 'arc', uid: 'u1' };
  return { regarding, type: 'Normal', reason: 'VoterRemoved', action: 'Remove', note: 'arc-4 was removed', ...given };
}

test('defers events while the controller is busy', async () => {
  recorder.record(event());
  await clock.advance(5_000);
  expect(created).toEqual([]);
  isBusy = false;
  await clock.advance(100);
  expect(created).toHaveLength(1);
});

test('defers events for at most ten seconds', async () => {
  recorder.record(event());
  await clock.advance(9_000);
  recorder.record(event({ note: 'arc-3 was removed' }));
  await clock.advance(999);
  expect(created).toEqual([]);
  await clock.advance(1);
  expect(created).toHaveLength(2);
});

test('defers no more events than can be written during shutdown', async () => {
  const others = Array.from({ length: 600 }, (_, count) => event({ note: `news ${count}` }));
  for (const each of others) recorder.record(each);
  await clock.advance(1_000);
  expect(created.length).toBeGreaterThanOrEqual(100);
  expect(created.length).toBeLessThan(110);
  expect(recorder.lost).toBe(0);
});

test('delivers deferred events immediately on flush', async () => {
  recorder.record(event());
  const flushed = recorder.flush(1_000);
  await clock.advance(100);
  await flushed;
  expect(created).toHaveLength(1);
});
