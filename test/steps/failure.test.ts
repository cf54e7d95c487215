import { expect, test } from '@jest/globals';

import { reasonIn } from '../../scripts/steps/failure.ts';

test('the excerpt starts at the failure and omits empty lines', () => {
  const output = ['PASS a', '', '  ● 1: 5→3', '', '  waited 500 ms for a leader', '  at x', '  at y'].join('\n');
  expect(reasonIn(output)).toBe(['  ● 1: 5→3', '  waited 500 ms for a leader', '  at x', '  at y'].join('\n'));
});

test('without a failure marker, the excerpt is the end of the output', () => {
  expect(reasonIn(['1', '2', '3', '4', '5', '6', '7'].join('\n'))).toBe(['3', '4', '5', '6', '7'].join('\n'));
});

test("Jest's console output is not a failure", () => {
  const output = ['  ● Console', '1', '2', '3', '4', '5', '  ● a test', '  its error'].join('\n');
  expect(reasonIn(output)).toBe('  ● a test\n  its error');
});
