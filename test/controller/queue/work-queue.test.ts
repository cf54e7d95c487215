import { describe, expect, test } from '@jest/globals';

import { WorkQueue } from '../../../src/controller/queue/work-queue.ts';
import { noMetrics } from '../../../src/ports/metrics.ts';
import { ManualClock } from '../../kube/manual-clock.ts';

function setUp(isPressing?: (key: string) => boolean) {
  const clock = new ManualClock();
  const queue = new WorkQueue(clock, { fraction: () => 0, uuid: () => '' }, noMetrics, isPressing);
  const taken: (string | undefined)[] = [];
  const take = (): void => void queue.take().then((key) => taken.push(key));
  const now = (): number => clock.now().monotonic;
  return { clock, queue, taken, take, now };
}

test('dispatches each key once, in the order in which they were added', async () => {
  const { clock, queue, taken, take } = setUp();
  for (const key of ['a', 'b', 'a', 'a']) queue.add(key);
  take();
  take();
  take();
  await clock.advance(0);
  expect(taken).toEqual(['a', 'b']);
  queue.add('c');
  await clock.advance(0);
  expect(taken).toEqual(['a', 'b', 'c']);
});

test('processes a key in one worker at a time, and requeues it once if it was added meanwhile', async () => {
  const { clock, queue, taken, take } = setUp();
  queue.add('a');
  take();
  await clock.advance(0);
  queue.add('a');
  queue.add('a');
  take();
  take();
  await clock.advance(100_000);
  expect(taken).toEqual(['a']);
  queue.done('a', Infinity);
  await clock.advance(0);
  expect(taken).toEqual(['a', 'a']);
  queue.done('a', Infinity);
  await clock.advance(100_000);
  expect(taken).toEqual(['a', 'a']);
});

test('dispatches a key again at the time that its last reconcile requested', async () => {
  const { clock, queue, taken, take, now } = setUp();
  queue.add('a');
  take();
  await clock.advance(0);
  queue.done('a', now() + 1000);
  take();
  await clock.advance(999);
  expect(taken).toEqual(['a']);
  await clock.advance(1);
  expect(taken).toEqual(['a', 'a']);
});

test('an earlier event dispatches the key and cancels its scheduled time', async () => {
  const { clock, queue, taken, take, now } = setUp();
  queue.add('a');
  take();
  await clock.advance(0);
  queue.done('a', now() + 1000);
  queue.add('a');
  take();
  await clock.advance(0);
  queue.done('a', now() + 5000);
  take();
  await clock.advance(4999);
  expect(taken).toEqual(['a', 'a']);
  await clock.advance(1);
  expect(taken).toEqual(['a', 'a', 'a']);
});

test('an event during processing overrides the time that the reconcile requests', async () => {
  const { clock, queue, taken, take, now } = setUp();
  queue.add('a');
  take();
  await clock.advance(0);
  queue.add('a');
  queue.done('a', now() + 1000);
  take();
  await clock.advance(0);
  expect(taken).toEqual(['a', 'a']);
  queue.done('a', Infinity);
  take();
  await clock.advance(10_000);
  expect(taken).toEqual(['a', 'a']);
});

test('a time in the past dispatches the key immediately', async () => {
  const { clock, queue, taken, take, now } = setUp();
  queue.add('a');
  take();
  await clock.advance(0);
  queue.done('a', now() - 1);
  take();
  await clock.advance(0);
  expect(taken).toEqual(['a', 'a']);
});

test('backs off after consecutive failures, up to 30 to 60 seconds, and resets after a success', async () => {
  const { clock, queue, now } = setUp();
  const waits: number[] = [];
  const fail = async (): Promise<void> => {
    const at = now();
    queue.failed('a');
    const taken = queue.take();
    for (let step = 0; step < 1000 && (await Promise.race([taken, Promise.resolve('not yet')])) === 'not yet'; step++)
      await clock.advance(125);
    waits.push(now() - at);
  };
  queue.add('a');
  await queue.take();
  for (let times = 0; times < 10; times++) await fail();
  expect(waits).toEqual([125, 250, 500, 1000, 2000, 4000, 8000, 16_000, 30_000, 30_000]);
  queue.done('a', now());
  await clock.advance(0);
  await queue.take();
  await fail();
  expect(waits.at(-1)).toBe(125);
});

test('an event ends the backoff', async () => {
  const { clock, queue, taken, take } = setUp();
  queue.add('a');
  take();
  await clock.advance(0);
  queue.failed('a');
  queue.add('a');
  take();
  await clock.advance(0);
  expect(taken).toEqual(['a', 'a']);
});

test('once closed, dispatches nothing and releases waiting workers', async () => {
  const { clock, queue, taken, take, now } = setUp();
  queue.add('a');
  take();
  take();
  await clock.advance(0);
  queue.close();
  queue.add('b');
  queue.done('a', now() + 10);
  take();
  await clock.advance(60_000);
  expect(taken).toEqual(['a', undefined, undefined]);
});

test('once closed, drops the queued keys', async () => {
  const { clock, queue, taken, take } = setUp();
  queue.add('a');
  queue.close();
  take();
  await clock.advance(0);
  expect(taken).toEqual([undefined]);
});

test('a scheduled time can be postponed, unless the key is urgent', async () => {
  const { clock, queue, taken, take, now } = setUp((key) => key === 'urgent');
  for (const key of ['calm', 'urgent']) {
    queue.add(key);
    await queue.take();
    queue.done(key, now() + 100);
    queue.postpone(key);
  }
  take();
  take();
  await clock.advance(100_000);
  expect(taken).toEqual(['urgent']);
});

test('urgent keys go first, but do not starve the others', async () => {
  const urgent = new Set(['x1', 'x2', 'x3', 'x4', 'x5']);
  const { clock, queue, taken, take } = setUp((key) => urgent.has(key));
  for (const key of ['a', 'b', 'late', 'x1', 'x2', 'x3', 'x4', 'x5']) queue.add(key);
  urgent.add('late');
  queue.add('late');
  expect(queue.depth).toBe(8);
  await clock.advance(250);
  for (let key = 0; key < 8; key++) take();
  await clock.advance(0);
  expect(taken).toEqual(['x1', 'x2', 'x3', 'a', 'x4', 'x5', 'late', 'b']);
});

describe('while an urgent key is being processed', () => {
  test('no normal key starts until it is done', async () => {
    const { clock, queue, taken, take } = setUp((key) => key.startsWith('x'));
    for (const key of ['x1', 'a', 'x2']) queue.add(key);
    for (let key = 0; key < 3; key++) take();
    await clock.advance(249);
    expect(taken).toEqual(['x1', 'x2']);
    queue.done('x1', Infinity);
    await clock.advance(0);
    expect(taken).toEqual(['x1', 'x2']);
    queue.done('x2', Infinity);
    await clock.advance(0);
    expect(taken).toEqual(['x1', 'x2', 'a']);
  });

  test('a normal key starts after waiting 250 ms', async () => {
    const { clock, queue, taken, take } = setUp((key) => key.startsWith('x'));
    for (const key of ['x', 'a']) queue.add(key);
    take();
    take();
    await clock.advance(249);
    expect(taken).toEqual(['x']);
    await clock.advance(1);
    expect(taken).toEqual(['x', 'a']);
  });
});

test('dispatches sixteen keys at once, and another for each that is slow or done', async () => {
  const { clock, queue, taken, take, now } = setUp();
  for (let index = 0; index < 40; index++) {
    queue.add(`key-${index}`);
    take();
  }
  await clock.advance(0);
  expect(taken).toHaveLength(16);
  queue.done('key-3', Infinity);
  await clock.advance(0);
  expect(taken).toHaveLength(17);
  await clock.advance(250);
  expect(taken).toHaveLength(33);
  queue.done('key-0', now() + 1000);
  await clock.advance(0);
  expect(taken).toHaveLength(33);
});

describe('while the process is short of CPU', () => {
  async function withFortyKeys() {
    const { clock, queue, taken, take, now } = setUp();
    clock.busyTime = now;
    for (let index = 0; index < 40; index++) {
      queue.add(`key-${index}`);
      take();
    }
    await clock.advance(500);
    return { clock, queue, taken };
  }

  test('only a key that is done admits another', async () => {
    const { clock, queue, taken } = await withFortyKeys();
    expect(taken).toHaveLength(16);
    queue.done('key-3', Infinity);
    await clock.advance(0);
    expect(taken).toHaveLength(17);
  });

  test('slow keys admit others as soon as the shortage ends', async () => {
    const { clock, taken } = await withFortyKeys();
    const busyTime = clock.busyTime();
    clock.busyTime = () => busyTime;
    await clock.advance(250);
    expect(taken).toHaveLength(32);
  });

  test('slow keys delay others for at most two seconds', async () => {
    const { clock, taken } = await withFortyKeys();
    await clock.advance(1499);
    expect(taken).toHaveLength(16);
    await clock.advance(1);
    expect(taken).toHaveLength(32);
  });
});

test('a key is imminent for five seconds after it is queued, and for 250 ms after it starts', async () => {
  const { clock, queue, take } = setUp();
  queue.add('a');
  expect([queue.isImminent('a'), queue.isImminent('b')]).toEqual([true, false]);
  await clock.advance(5_000);
  expect(queue.isImminent('a')).toBe(false);
  take();
  await clock.advance(249);
  expect(queue.isImminent('a')).toBe(true);
  await clock.advance(1);
  expect(queue.isImminent('a')).toBe(false);
});
