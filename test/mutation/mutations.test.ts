import { expect, test } from '@jest/globals';

import { instrumented } from './instrumented.ts';
import { describeMutation, mutationsIn } from './mutations.ts';

test.each([
  [
    'if (a && b && c) f();',
    ['a && b && c is always false', 'a is always true', 'b is always true', 'c is always true'],
  ],
  ['if (a || b) f();', ['a is always false', 'b is always false']],
  ['/* … */ x = a ? b : c ?? d;', ['a is always false', 'a is always true']],
  ["x = 'b' in a && a.b; list.filter((c): c is C => d);", ['a.b is always true']],
  ['list.map(f).filter(isGood);', ['isGood is always true']],
  ['f<T>(a < b, c <= d, e === g);', ['a < b uses <=', 'c <= d uses <']],
  ['f(a > b, c >= d, e >> g);', ['a > b uses >=', 'c >= d uses >']],
  ['f(a + 1, b - 1, c + 2, d * 1);', ['1 is always 0', '1 is always 0']],
  ['Math.max(a, b); Math.min(c, ...d);', ['a is always -Infinity', 'b is always -Infinity', 'c is always Infinity']],
])('%s has its mutations', (source, expected) => {
  const found = mutationsIn('a.ts', source).map((mutation) => describeMutation(mutation, source).replaceAll('`', ''));
  expect(found.toSorted()).toEqual(expected);
});

test.each([
  ['if (a && b) f();', 'if (value(5, value(6, a) && value(7, b))) f();'],
  ['if (a >= b + 1) f();', "if (value(6, boundary(5, a , '>=', b + value(7, 1)))) f();"],
  ['x = (a > b) > c;', "x = boundary(5, (boundary(6, a , '>', b)) , '>', c);"],
])('%s is wrapped from the inside out', (source, expected) => {
  expect(instrumented(source, mutationsIn('a.ts', source), 5).replaceAll('globalThis.mutate.', '')).toBe(expected);
});
