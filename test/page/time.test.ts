import { expect, test } from '@jest/globals';

import { formatDuration } from '../../src/page/time.ts';

test.each([
  [-5000, '0s'],
  [999, '0s'],
  [12_900, '12s'],
  [60_000, '1m'],
  [245_000, '4m 5s'],
  [3_605_000, '1h'],
  [12_000_000, '3h 20m'],
  [187_200_000, '2d 4h'],
])('%d ms are %s', (milliseconds, words) => {
  expect(formatDuration(milliseconds)).toBe(words);
});
