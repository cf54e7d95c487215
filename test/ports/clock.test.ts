import { expect, test } from '@jest/globals';
import { createClock } from '../../src/ports/clock.ts';

const clock = createClock();

test('never fires early', async () => {
  for (let round = 0; round < 20; round += 1) {
    const start = clock.now().monotonic;
    await clock.sleep(1.7);
    expect(clock.now().monotonic - start).toBeGreaterThanOrEqual(1.7);
  }
});

test('does not fire after it was cancelled', async () => {
  let acted = false;
  clock.after(1, () => (acted = true)).cancel();
  await clock.sleep(5);
  expect(acted).toBe(false);
});

test('an earlier timer does not wait for a later one, and a timer set by an action fires', async () => {
  const order: string[] = [];
  const late = clock.after(3_600_000, () => order.push('late'));
  await new Promise<void>((resolve) => {
    clock.after(2, () => {
      order.push('early');
      clock.after(0, resolve);
    });
  });
  late.cancel();
  expect(order).toEqual(['early']);
});

test('does not fire immediately for a delay beyond the range of setTimeout', async () => {
  let acted = false;
  const timer = clock.after(2 ** 31, () => (acted = true));
  await clock.sleep(5);
  timer.cancel();
  expect(acted).toBe(false);
});

test('rejects sleep with the signal’s reason, before and during the sleep', async () => {
  const controller = new AbortController();
  const sleeping = clock.sleep(60_000, controller.signal);
  controller.abort(new Error('enough'));
  await expect(sleeping).rejects.toThrow('enough');
  await expect(clock.sleep(60_000, controller.signal)).rejects.toThrow('enough');
});

test('aborts a deadline with a TimeoutError, or with the reason of its parent', async () => {
  const late = clock.deadline(1);
  await clock.sleep(5);
  expect(late.signal.reason).toMatchObject({ name: 'TimeoutError' });
  const parent = new AbortController();
  const child = clock.deadline(60_000, parent.signal);
  parent.abort(new Error('enough'));
  expect(child.signal.reason).toMatchObject({ message: 'enough' });
  expect(clock.deadline(60_000, parent.signal).signal.aborted).toBe(true);
  child.done();
});

test('does not abort a deadline after done', async () => {
  const parent = new AbortController();
  const deadline = clock.deadline(1, parent.signal);
  deadline.done();
  await clock.sleep(5);
  parent.abort();
  expect(deadline.signal.aborted).toBe(false);
});

test('counts all the time in which the event loop does not turn as busy', async () => {
  await clock.sleep(1);
  const before = clock.busyTime();
  const start = clock.now().monotonic;
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 5);
  const blocked = clock.now().monotonic - start;
  expect(clock.busyTime() - before).toBeGreaterThanOrEqual(blocked - 0.001);
  expect(clock.busyTime()).toBeLessThan(clock.now().monotonic);
});
