import { expect, test } from '@jest/globals';

import { limits } from '../../../src/api/limits.ts';
import { remembered } from '../../../src/membership/state/remembered.ts';
import type { Finished } from '../../../src/membership/model/records.ts';

const wall = Date.parse('2027-01-31T12:00:00Z');

function finished(member: string, given: Partial<Finished> = {}): Finished {
  const startedAt = '2027-01-31T11:30:00Z';
  return { member, startedAt, finishedAt: startedAt, result: 'Removed', answer: '', evidence: '', ...given };
}

const voters = Array.from({ length: limits.removals - 1 }, (_, index) => finished(`voter-${index}`));
const nonvoter = finished('reader', { suffrage: 'Nonvoter' });
const old = finished('old', { startedAt: '2027-01-31T10:00:00Z' });

test('all are kept that there is room for', () => {
  expect(remembered([...voters, old], wall)).toEqual([...voters, old]);
});

test.each([
  ['one of long ago', [nonvoter, ...voters.slice(1), old], old],
  ['one without a vote', [...voters, nonvoter], nonvoter],
  ['the oldest where all count', [finished('first'), ...voters], finished('first')],
])('%s makes room for the newest', (_, known, gone) => {
  const newest = finished('newest', { suffrage: 'Nonvoter' });
  const rest = known.filter((removal) => JSON.stringify(removal) !== JSON.stringify(gone));
  expect(remembered([...known, newest], wall)).toEqual([...rest, newest]);
});
