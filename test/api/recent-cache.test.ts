import { expect, test } from '@jest/globals';

import { RecentCache } from '../../src/api/recent-cache.ts';

function counting(most: number) {
  const recent = new RecentCache<number, string>(most);
  const worked: number[] = [];
  const get = (key: number): string =>
    recent.get(key, () => {
      worked.push(key);
      return `of ${key}`;
    });
  return { get, worked };
}

test('computes a frequently used key once, whatever other keys are used in between', () => {
  const { get, worked } = counting(3);
  for (let other = 1; other <= 20; other++) expect([get(0), get(other)]).toEqual(['of 0', `of ${other}`]);
  expect(worked.filter((key) => key === 0)).toEqual([0]);
});

test('evicts a key that is unused while twice the capacity of other keys are added', () => {
  const { get, worked } = counting(3);
  for (const key of [0, 1, 2, 3, 4, 5, 6, 0]) get(key);
  expect(worked.filter((key) => key === 0)).toEqual([0, 0]);
});
