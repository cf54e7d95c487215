import { expect, test } from '@jest/globals';

import { clipped, limits } from '../../src/api/limits.ts';
import { raftClusterSpec } from '../../src/api/raftcluster.ts';

test('a status holds as many removals as the hourly limit can count, and no more than released operators accept', () => {
  expect(raftClusterSpec.shape.removal.safeParse({ maxPerHour: limits.removals }).success).toBe(true);
  expect(raftClusterSpec.shape.removal.safeParse({ maxPerHour: limits.removals + 1 }).success).toBe(false);
  expect(limits.removals).toBe(16);
});

test('a string within the limit is unchanged', () => {
  expect(clipped('')).toBe('');
  expect(clipped('é'.repeat(limits.text))).toBe('é'.repeat(limits.text));
});

test('a longer string ends with an ellipsis, and its length is counted as the API server counts it', () => {
  const text = clipped('😀'.repeat(limits.text + 1));
  expect(Array.from(text)).toHaveLength(limits.text);
  expect(text).toBe(`${'😀'.repeat(limits.text - 1)}…`);
});
