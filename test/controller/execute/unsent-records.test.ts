import { expect, test } from '@jest/globals';

import { UnsentRecords } from '../../../src/controller/execute/remover.ts';

const record = (startedAt: string, holder = 'me') => ({ holder, startedAt });

test('tracks the records of a RaftCluster until it is recreated', () => {
  const records = new UnsentRecords();
  records.add('store/arc', 'first', record('then'));
  expect(records.has('store/arc', 'first', record('then'))).toBe(true);
  expect(records.has('store/arc', 'first', record('later'))).toBe(false);
  expect(records.has('store/other', 'first', record('then'))).toBe(false);
  expect(records.has('store/arc', 'second', record('then'))).toBe(false);
  records.delete('store/arc', 'second', record('then'));
  expect(records.has('store/arc', 'first', record('then'))).toBe(true);
  records.delete('store/arc', 'first', record('then'));
  expect(records.has('store/arc', 'first', record('then'))).toBe(false);
});

test('keeps the newest sixteen', () => {
  const records = new UnsentRecords();
  for (let second = 0; second <= 16; second++) records.add('store/arc', 'uid', record(String(second)));
  expect(records.has('store/arc', 'uid', record('0'))).toBe(false);
  for (let second = 1; second <= 16; second++)
    expect(records.has('store/arc', 'uid', record(String(second)))).toBe(true);
});

test('does not mistake another replica’s record for its own, even if both began in the same millisecond', () => {
  const records = new UnsentRecords();
  records.add('store/arc', 'uid', record('then'));
  expect(records.has('store/arc', 'uid', record('then', 'another'))).toBe(false);
});
