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

test('hands out each key once, in the order in which they were added', async () => {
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

test('works on a key once at a time; what is added meanwhile gets its turn afterwards, once', async () => {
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

test('hands a key out again at the moment that its last pass asked for', async () => {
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

test('an event before that moment comes first, and the moment is forgotten', async () => {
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

test('an event while the key is worked on comes before the moment that the pass asks for', async () => {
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

test('a moment that has passed is now', async () => {
  const { clock, queue, taken, take, now } = setUp();
  queue.add('a');
  take();
  await clock.advance(0);
  queue.done('a', now() - 1);
  take();
  await clock.advance(0);
  expect(taken).toEqual(['a', 'a']);
});

test('waits longer after every failure in a row, up to half a minute to a minute, and forgets them after a success', async () => {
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

test('an event ends the wait after a failure', async () => {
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

test('closed, it hands out nothing more, and lets those go who wait', async () => {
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

test('closed, it forgets who was in line', async () => {
  const { clock, queue, taken, take } = setUp();
  queue.add('a');
  queue.close();
  take();
  await clock.advance(0);
  expect(taken).toEqual([undefined]);
});

test('the moment that was agreed on can be put off, but not that of a key that is urgent', async () => {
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

test('a key that is urgent does not wait behind those that are not, and not for ever do they', async () => {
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

describe('beside a urgent key that is being worked on', () => {
  test('no other begins until it is done', async () => {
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

  test('or until the other has waited for a quarter of a second', async () => {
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

test('hands out sixteen side by side, and another one for each that takes long or is done', async () => {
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

test('a turn is near for five seconds in line, and a quarter of a second from its beginning on', async () => {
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
