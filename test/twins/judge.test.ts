import { expect, test } from '@jest/globals';

import { judge, type Outcome } from './judge.ts';

const healthy: Outcome = { kept: ['1', '2'], lost: [], isServing: true, isUpdated: true, isReady: true, outage: 0 };
const erased = { kept: [], lost: ['1', '2'] };

type Row = [title: string, one: Partial<Outcome>, other: Partial<Outcome>];

function verdicts(one: Partial<Outcome>, other: Partial<Outcome>): readonly string[] {
  const [first, second] = [Object.assign({}, healthy, one), Object.assign({}, healthy, other)];
  return [judge(first, second, 60).verdict, judge(second, first, 60).verdict];
}

test.each<Row>([
  ['loses one write', { kept: ['1'], lost: ['2'] }, {}],
  ['loses more writes', erased, { kept: ['1'], lost: ['2'] }],
  ['is not serving', { isServing: false }, {}],
  ['is not updated', { isUpdated: false }, {}],
  ['lacks a pod', { isReady: false }, {}],
  ['exceeds the allowance', { outage: 71 }, { outage: 10 }],
  ['is updated but down', { isServing: false }, { isUpdated: false, isReady: false }],
  ['is updated and available but erased', erased, { isUpdated: false, isServing: false, outage: 100 }],
])('a twin that %s is worse, and the other better', (_, one, other) => {
  expect(verdicts(one, other)).toEqual(['worse', 'better']);
});

test.each<Row>([
  ['both are healthy', {}, {}],
  ['both lose the same writes', erased, erased],
  ['neither is updated or Ready', { isUpdated: false, isReady: false }, { isUpdated: false, isReady: false }],
  ['neither is serving', { isServing: false }, { isServing: false, isUpdated: false }],
  ['the outages differ by the allowance', { outage: 70 }, { outage: 10 }],
])('twins are equal if %s', (_, one, other) => {
  expect(verdicts(one, other)).toEqual(['equal', 'equal']);
});

test('a shorter outage does not make up for an incomplete update', () => {
  expect(judge({ ...healthy, isUpdated: false }, { ...healthy, outage: 100 }, 60)).toEqual({
    verdict: 'worse',
    reasons: ['guarded is not updated'],
  });
});
