import { expect, test } from '@jest/globals';

import { excusedOutage, type Waits } from './excuses.ts';

const seconds = (from: number, to: number) => Array.from({ length: to - from }, (_, index) => from + index);

test.each<[title: string, waits: Waits, excused: number]>([
  ['nothing if the user never acted', {}, 0],
  ['nothing after the last command', { steppedInAt: 5 }, 0],
  ['the time until a command', { steppedInAt: 30 }, 20],
  ["at most the user's patience", { steppedInAt: 100 }, 45],
  ['the time until the annotation, but none after it', { annotatedAt: 80 }, 70],
  ['the rest of a backoff', { inBackoff: new Set(seconds(100, 150)) }, 10],
  ['no second twice', { annotatedAt: 80, steppedInAt: 90, inBackoff: new Set(seconds(70, 85)) }, 80],
])('of an outage from 10 s to 110 s, the judge excuses %s', (_, waits, excused) => {
  expect(excusedOutage(seconds(10, 110), waits)).toBe(excused);
});
