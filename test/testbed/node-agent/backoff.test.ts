import { expect, test } from '@jest/globals';

import { Backoff, BACKOFFS } from './backoff.ts';

const { kubelet, fast } = BACKOFFS;

test("a kubelet's backoff doubles from 10 s to five minutes, and resets only after ten minutes", () => {
  const backoff = new Backoff();
  const runs = [0, 0, 0, 0, 0, 0, 0, 599_000, 601_000];
  expect(runs.map((ranFor) => backoff.next(kubelet, ranFor) / 1_000)).toEqual([1, 10, 20, 40, 80, 160, 300, 300, 1]);
});

test('exits under an earlier schedule do not count', () => {
  const backoff = new Backoff();
  expect([fast, fast, kubelet].map((schedule) => backoff.next(schedule, 0))).toEqual([200, 400, 1_000]);
});
