import { expect, test } from '@jest/globals';

import { judge, type Outcome } from './judge.ts';

const healthy: Outcome = {
  kept: ['1', '2'],
  lost: [],
  isServing: true,
  isUpdated: true,
  isReady: true,
  outage: 0,
  excused: 0,
  idle: 0,
};
const erased = { kept: [], lost: ['1', '2'] };

type Row = [title: string, one: Partial<Outcome>, other: Partial<Outcome>];

function verdicts(one: Partial<Outcome>, other: Partial<Outcome>): readonly string[] {
  const [first, second] = [Object.assign({}, healthy, one), Object.assign({}, healthy, other)];
  return [judge(first, second, 20).verdict, judge(second, first, 20).verdict];
}

test.each<Row>([
  ['loses one write', { kept: ['1'], lost: ['2'] }, {}],
  ['loses more writes', erased, { kept: ['1'], lost: ['2'] }],
  ['is not serving', { isServing: false }, {}],
  ['is not updated', { isUpdated: false }, {}],
  ['lacks a pod', { isReady: false }, {}],
  ['exceeds the allowance', { outage: 31 }, { outage: 10 }],
  ['pauses for 41 s while its user does nothing', { outage: 41 }, { outage: 3 }],
  ['stays down after its user has acted', { outage: 76, excused: 45 }, { outage: 10 }],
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
  ['the outages differ by the allowance', { outage: 30 }, { outage: 10 }],
  ['one waited for its user', { outage: 75, excused: 45 }, { outage: 10 }],
  ['only one of two equal outages is excused', { outage: 60, excused: 45 }, { outage: 60 }],
])('twins are equal if %s', (_, one, other) => {
  expect(verdicts(one, other)).toEqual(['equal', 'equal']);
});

test('a shorter outage does not make up for an incomplete update', () => {
  expect(judge({ ...healthy, isUpdated: false }, { ...healthy, outage: 100 }, 20)).toEqual({
    verdict: 'worse',
    reasons: ['guarded is not updated'],
  });
});

const warned = { acceptedRisk: 'Pod nats-1 has the current template and is failing.' };

test.each<[...Row, verdict: string]>([
  ['stands still for 32 s', { idle: 32 }, {}, 'worse'],
  ['waits for minReadySeconds', { idle: 12 }, {}, 'equal'],
  ['stands still as long as the plain one', { idle: 50 }, { idle: 50 }, 'equal'],
  ['goes down without a warning', { isServing: false }, { isUpdated: false }, 'worse'],
  ['goes down as its user was warned', { isServing: false, ...warned }, { isUpdated: false }, 'equal'],
  ['stands still after a warning', { idle: 32, ...warned }, {}, 'worse'],
])('after a bypass, the verdict on a guarded twin that %s', (_, guarded, plain, verdict) => {
  expect(verdicts(guarded, plain)[0]).toBe(verdict);
});
