import { beforeEach, expect, test } from '@jest/globals';
import { EventRecorder } from '../../src/kube/event-recorder.ts';
import type { Writable } from '../../src/kube/body.ts';
import type { CallOptions, KubeClient, ObjectKey } from '../../src/kube/kube-client.ts';
import { KubeError, type KubeErrorCode } from '../../src/kube/kube-error.ts';
import type { KubeObject } from '../../src/kube/kube-object.ts';
import type { Resource } from '../../src/kube/resource.ts';
import { createRandom } from '../../src/ports/random.ts';
import { ManualClock } from './manual-clock.ts';
import { testLog } from './test-log.ts';
import type { EventNote } from '../../src/kube/event-object.ts';

let clock: ManualClock;
let recorder: EventRecorder;
let log: ReturnType<typeof testLog>;
/** The events that reached the server, and the patches with their event's name. */
let created: Writable[];
let patched: { readonly name: string; readonly patch: object }[];
/** The errors of the next requests. Requests succeed once this is empty. */
let failures: KubeErrorCode[];
let hang: boolean;
let isUnreachable: () => boolean;

beforeEach(() => {
  clock = new ManualClock();
  log = testLog();
  created = [];
  patched = [];
  failures = [];
  hang = false;
  isUnreachable = () => false;
  const client = {
    create: async (_: Resource, object: Writable, options?: CallOptions) => {
      await reach(options);
      created.push(object);
      return stored;
    },
    patch: async (_: Resource, { name }: ObjectKey, patch: object, options?: CallOptions) => {
      await reach(options);
      patched.push({ name, patch });
      return stored;
    },
  } as Pick<KubeClient, 'create' | 'patch'>;
  const identity = { controller: 'raftcluster.dev/operator', instance: 'operator-0', priorityAction: 'Remove' };
  recorder = new EventRecorder({ client, clock, random: createRandom(), log, isBusy: () => false, ...identity });
});

const stored: KubeObject = { metadata: { name: 'e', uid: 'u', resourceVersion: '1' } };

async function reach(options: CallOptions = {}): Promise<void> {
  if (hang) await clock.sleep(60_000, options.signal).catch(() => Promise.reject(new KubeError('aborted', 'aborted')));
  const failure = isUnreachable() ? 'network' : failures.shift();
  if (failure !== undefined) throw new KubeError(failure, `it was ${failure}`);
}

function event(given: Partial<EventNote> = {}): EventNote {
  const regarding = {
    apiVersion: 'raftcluster.dev/v1alpha1',
    kind: 'RaftCluster',
    namespace: 'arc',
    name: 'arc',
    uid: 'u1',
  };
  return { regarding, type: 'Normal', reason: 'VoterRemoved', action: 'Remove', note: 'arc-4 was removed', ...given };
}

test('writes an event with all required fields', async () => {
  recorder.record(event());
  await clock.advance(0);
  expect(created).toEqual([
    {
      apiVersion: 'events.k8s.io/v1',
      kind: 'Event',
      metadata: { namespace: 'arc', name: expect.stringMatching(/^arc\.[0-9a-f]{16}$/) },
      eventTime: expect.stringMatching(/^2027-01-01T\d\d:\d\d:\d\d\.\d{6}Z$/),
      reportingController: 'raftcluster.dev/operator',
      reportingInstance: 'operator-0',
      type: 'Normal',
      reason: 'VoterRemoved',
      action: 'Remove',
      note: 'arc-4 was removed',
      regarding: event().regarding,
    },
  ]);
});

test('orders two events of the same millisecond by their eventTime', async () => {
  recorder.record(event());
  recorder.record(event({ note: 'the removal of arc-3 begins' }));
  await clock.advance(1);
  recorder.record(event({ note: 'arc-3 was removed' }));
  await clock.advance(0);
  const micros = created.map((object) => (object as unknown as { eventTime: string }).eventTime.slice(-7, -1));
  expect(micros).toEqual(['000000', '000001', '001000']);
});

test('orders many events of the same millisecond by their eventTime', async () => {
  for (let each = 0; each < 100; each += 1) recorder.record(event({ note: `the removal of arc-${each} begins` }));
  await clock.advance(1000);
  const times = created.map((object) => (object as unknown as { eventTime: string }).eventTime);
  expect(new Set(times).size).toBe(100);
  expect(times).toEqual(times.toSorted());
});

test('counts repeats in one series, written at most every thirty seconds', async () => {
  for (let repeat = 0; repeat < 5; repeat += 1) {
    recorder.record(event());
    await clock.advance(1_000);
  }
  expect({ created: created.length, patched: patched.length }).toEqual({ created: 1, patched: 0 });
  expect(clock.timers).toBe(1);
  await clock.advance(30_000);
  const lastObservedTime: unknown = expect.stringMatching(/\.\d{6}Z$/);
  expect(patched).toEqual([{ name: created[0]?.metadata.name, patch: { series: { count: 5, lastObservedTime } } }]);
  await clock.advance(60_000);
  expect(patched).toHaveLength(1);
});

test('writes a repeat once if it arrives while the event is being written', async () => {
  recorder.record(event());
  recorder.record(event());
  await clock.advance(120_000);
  expect({ created: created.length, patched: patched.length }).toEqual({ created: 1, patched: 1 });
});

test('starts a new series if any visible field differs, or after six minutes', async () => {
  recorder.record(event());
  recorder.record(event({ note: 'arc-3 was removed' }));
  recorder.record(event({ reason: 'Other' }));
  recorder.record(event({ type: 'Warning' }));
  recorder.record(event({ regarding: { ...event().regarding, uid: 'u2' } }));
  await clock.advance(6 * 60_000);
  expect(created).toHaveLength(5);
  recorder.record(event());
  await clock.advance(0);
  expect(created).toHaveLength(6);
  expect(patched).toEqual([]);
});

test('truncates a long note to the API’s limit, at a character boundary', async () => {
  recorder.record(event({ note: 'ä'.repeat(1000) }));
  recorder.record(event({ note: 'a'.repeat(1024) }));
  await clock.advance(0);
  const [long, fitting] = created.map((object) => String(object['note']));
  expect(Buffer.byteLength(long ?? '')).toBeLessThanOrEqual(1024);
  expect(long).toBe(`${'ä'.repeat(510)}…`);
  expect(fitting).toBe('a'.repeat(1024));
});

test('retries transient errors, and counts the events that it drops', async () => {
  failures = ['unavailable', 'network'];
  recorder.record(event());
  await clock.advance(10_000);
  expect({ created: created.length, lost: recorder.lost }).toEqual({ created: 1, lost: 0 });
  failures = ['timeout', 'timeout', 'timeout'];
  recorder.record(event({ action: 'Observe' }));
  await clock.advance(60_000);
  failures = ['internal', 'internal', 'internal'];
  recorder.record(event({ note: 'another' }));
  await clock.advance(60_000);
  expect({ created: created.length, lost: recorder.lost }).toEqual({ created: 1, lost: 2 });
  const lost = { level: 'warn', message: 'Failed to record an event' };
  expect(log.lines).toEqual([
    { ...lost, fields: expect.objectContaining({ reason: 'VoterRemoved' }) },
    { ...lost, fields: expect.objectContaining({ reason: 'VoterRemoved' }) },
  ]);
});

test.each([
  [30 * 60_000, { created: 1, lost: 0 }],
  [90 * 60_000, { created: 0, lost: 1 }],
])(
  'retries a removal event for up to an hour when the API server is unreachable for %i ms',
  async (duration, expected) => {
    const end = clock.now().monotonic + duration;
    isUnreachable = () => clock.now().monotonic < end;
    recorder.record(event());
    await clock.advance(duration + 20_000);
    expect({ created: created.length, lost: recorder.lost }).toEqual(expected);
  },
);

test('does not retry a forbidden write', async () => {
  failures = ['forbidden'];
  recorder.record(event());
  await clock.advance(60_000);
  expect({ created: created.length, lost: recorder.lost }).toEqual({ created: 0, lost: 1 });
});

test('treats AlreadyExists as an earlier write whose response was lost', async () => {
  failures = ['timeout', 'alreadyExists'];
  recorder.record(event());
  await clock.advance(10_000);
  expect(recorder.lost).toBe(0);
  recorder.record(event());
  await clock.advance(60_000);
  expect(patched).toHaveLength(1);
});

test('starts a new series if its event was deleted', async () => {
  recorder.record(event());
  await clock.advance(0);
  failures = ['notFound'];
  recorder.record(event());
  await clock.advance(60_000);
  recorder.record(event());
  await clock.advance(0);
  expect(created).toHaveLength(2);
});

test('loses no event of a mass scale-down, however many others there are', async () => {
  hang = true;
  for (let number = 0; number < 4_000; number += 1) {
    recorder.record(event({ action: 'Observe', note: `${number} settles` }));
    recorder.record(event({ note: `${number} was removed` }));
  }
  const others = recorder.lost;
  expect(others).toBeGreaterThan(0);
  hang = false;
  await clock.advance(60_000);
  expect(created.filter(({ action }) => action === 'Remove')).toHaveLength(4_000);
  expect({ created: created.length, lost: recorder.lost }).toEqual({ created: 8_000 - others, lost: others });
});

test('writes events of removals first, then warnings', async () => {
  hang = true;
  for (let number = 0; number < 4; number += 1) recorder.record(event({ note: `under way ${number}` }));
  hang = false;
  recorder.record(event({ action: 'Observe', note: 'settles' }));
  recorder.record(event({ action: 'Observe', type: 'Warning', note: 'blocked' }));
  recorder.record(event());
  await clock.advance(60_000);
  const waited = created.map(({ note }) => String(note)).filter((note) => !note.startsWith('under way'));
  expect(waited).toEqual(['arc-4 was removed', 'blocked', 'settles']);
});

test('bounds its queue, and counts the events that overflow', async () => {
  hang = true;
  for (let number = 0; number < 11_000; number += 1) recorder.record(event({ note: `number ${number}` }));
  const underWay = 4;
  expect(recorder.lost).toBe(1_000 - underWay);
  const flushed = recorder.flush(1_000);
  await clock.advance(1_000);
  await flushed;
  expect({ lost: recorder.lost, lines: log.lines.length }).toEqual({ lost: 11_000, lines: underWay });
});

test('flush delivers queued events and repeats, and nothing afterwards', async () => {
  recorder.record(event());
  await clock.advance(0);
  recorder.record(event());
  recorder.record(event({ note: 'another' }));
  await recorder.flush(1_000);
  expect({ created: created.length, patched: patched.length }).toEqual({ created: 2, patched: 1 });
  recorder.record(event({ note: 'too late' }));
  await clock.advance(60_000);
  expect({ created: created.length, lost: recorder.lost }).toEqual({ created: 2, lost: 1 });
});

test('flush stops at its timeout', async () => {
  hang = true;
  recorder.record(event());
  const flushed = recorder.flush(1_000);
  await clock.advance(999);
  expect(recorder.lost).toBe(0);
  await clock.advance(1);
  await flushed;
  expect({ created: created.length, lost: recorder.lost }).toEqual({ created: 0, lost: 1 });
});
