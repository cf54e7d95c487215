import { expect, test } from '@jest/globals';

import { conditionsIn, instrumented } from './conditions.ts';

test.each([
  ['if (a && b && c) f();', ['a && b && c: false', 'a: true', 'b: true', 'c: true']],
  ['if (a || b) f();', ['a: false', 'b: false']],
  ['/* … */ x = a ? b : c ?? d;', ['a: false', 'a: true']],
  ["x = 'b' in a && a.b; list.filter((c): c is C => d);", ['a.b: true']],
  ['list.map(f).filter(isGood);', ['isGood: true']],
])('%s has its conditions', (source, expected) => {
  const found = conditionsIn('a.ts', source).map(
    ({ start, end, deletedAs }) => `${source.slice(start, end)}: ${deletedAs}`,
  );
  expect(found.toSorted()).toEqual(expected);
});

test('nested conditions are wrapped from the inside out', () => {
  const source = 'if (a && b) f();';
  const result = instrumented(source, conditionsIn('a.ts', source), 5).replaceAll('globalThis.', '');
  expect(result).toBe('if (condition(5, condition(6, a) && condition(7, b))) f();');
});
