/** Slow and failing API servers on which client-go keeps leading: it gives a request 5 s, and a renewal 10 s. */
import { afterEach, beforeEach, expect, test } from '@jest/globals';

import { Candidate, LeaseServer } from './lease-candidate.ts';
import { ManualClock } from './manual-clock.ts';

let clock: ManualClock;
let a: Candidate;

beforeEach(() => {
  clock = new ManualClock();
  a = new Candidate(new LeaseServer(), clock, 'a');
});

afterEach(async () => {
  a.stop.abort();
  await clock.advance(30_000);
  await a.running;
});

test.each([1_000, 3_100, 4_900])('keeps leading if every request takes %i ms', async (delay) => {
  await clock.advance(0);
  a.delay = delay;
  await clock.advance(120_000);
  expect(a.transitions).toEqual(['started']);
});

test.each([0, 700, 1_999])(
  'keeps leading through an outage of 9.4 s that starts %i ms after a renewal',
  async (start) => {
    await clock.advance(start);
    a.fail = 'before';
    await clock.advance(9_400);
    a.fail = undefined;
    await clock.advance(30_000);
    expect(a.transitions).toEqual(['started']);
  },
);

test.each([0, 3_100, 4_400])('keeps leading if one request hangs while the others take %i ms', async (delay) => {
  await clock.advance(0);
  a.delay = delay;
  await clock.advance(20_000);
  a.hangsOnce = true;
  await clock.advance(60_000);
  expect([a.hangsOnce, a.transitions]).toEqual([false, ['started']]);
});

test('acquires the Lease if every request takes 4.9 s', async () => {
  a.delay = 4_900;
  await clock.advance(60_000);
  expect(a.transitions).toEqual(['started']);
});
