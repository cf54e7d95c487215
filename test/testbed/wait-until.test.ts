import { expect, test } from '@jest/globals';

import { Deadline, waitUntil, within } from './wait-until.ts';

test.each([
  ['an idle machine', 100, 0.2, 1_000],
  ['four tasks per CPU', 100, 4, 4_000],
  ['slow polls', 600, 1, 3_000],
  ['any load', 100, 500, 10_000],
])('with %s, polling every %d ms at a load of %d, a 1 s deadline expires at %d ms', (_, step, load, expected) => {
  const deadline = new Deadline(1_000, 0);
  let now = 0;
  while (!deadline.hasExpired) deadline.advance((now += step), 100, load);
  expect(now).toBe(expected);
});

test('a wait that times out names the condition and the last error', async () => {
  const cause = new Error('connection refused');
  await expect(waitUntil('a leader', { timeout: 5, interval: 1 }, () => Promise.reject(cause))).rejects.toMatchObject({
    message: 'waited 5 ms for a leader',
    cause,
  });
  await expect(within(5, 'stopping', new Promise(() => undefined))).rejects.toThrow('stopping took longer than 5 ms');
});
