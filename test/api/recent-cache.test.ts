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

test('works out once what is asked for again and again, whatever comes between', () => {
  const { get, worked } = counting(3);
  for (let other = 1; other <= 20; other++) expect([get(0), get(other)]).toEqual(['of 0', `of ${other}`]);
  expect(worked.filter((key) => key === 0)).toEqual([0]);
});

test('forgets what nobody has asked for while twice as many others came', () => {
  const { get, worked } = counting(3);
  for (const key of [0, 1, 2, 3, 4, 5, 6, 0]) get(key);
  expect(worked.filter((key) => key === 0)).toEqual([0, 0]);
});
