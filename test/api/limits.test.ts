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

test('a URL of the manual becomes its path before anything is cut', () => {
  const path = 'docs/runbooks/quorum-lost.md';
  const url = `https://git.example/team/operator/blob/v1.2.3-rc.1/${path}`;
  const message = (link: string, filler: number) => `${'a'.repeat(filler)} (${link}).`;
  const room = limits.text - message(url, 0).length;
  expect(clipped(message(url, room))).toBe(message(url, room));
  for (let filler = room + 1; filler <= limits.text; filler++)
    expect(clipped(message(url, filler))).toBe(clipped(message(path, filler)));
});
