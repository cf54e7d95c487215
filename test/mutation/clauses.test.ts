import { expect, test } from '@jest/globals';

import { clausesIn, instrumented } from './clauses.ts';

test.each([
  ['if (a && b && c) f();', ['a && b && c: false', 'a: true', 'b: true', 'c: true']],
  ['if (a || b) f();', ['a: false', 'b: false']],
  ['/* … */ x = a ? b : c ?? d;', ['a: false', 'a: true']],
  ['list.map(f).filter(isGood);', ['isGood: true']],
])('%s has its clauses', (source, expected) => {
  const found = clausesIn('a.ts', source).map(
    ({ start, end, deletedAs }) => `${source.slice(start, end)}: ${deletedAs}`,
  );
  expect(found.toSorted()).toEqual(expected);
});

test('nested clauses are wrapped from the inside out', () => {
  const source = 'if (a && b) f();';
  const result = instrumented(source, clausesIn('a.ts', source), 5).replaceAll('globalThis.', '');
  expect(result).toBe('if (clause(5, clause(6, a) && clause(7, b))) f();');
});
