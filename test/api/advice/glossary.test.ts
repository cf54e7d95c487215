import { expect, test } from '@jest/globals';

import { causesPage } from '../../../scripts/pages/causes.ts';
import { glossary } from '../../../src/api/advice/glossary.ts';

const namesOf = (...kinds: readonly string[]) =>
  glossary.flatMap(({ name, kind }) => (kinds.includes(kind) ? name : []));

test.each(glossary.filter(({ kind }) => kind !== 'reason'))(
  'the $kind $name fits a status, and has a meaning and an optional remedy',
  ({ name, meaning, remedy }) => {
    expect(name).toMatch(/^[A-Z][A-Za-z]{1,63}$/);
    expect(meaning).toMatch(/^[A-Zs].+\.$/);
    expect(remedy).toMatch(/^$|^[A-Z].+\.$/);
  },
);

test('a cause is defined once, and is not also a reason', () => {
  const names = namesOf('reason', 'cause');
  expect(names.filter((name, index) => names.indexOf(name) !== index)).toEqual([]);
});

test('the reference page lists every cause once', () => {
  const listed = [...causesPage().matchAll(/^- `(\w+)`/gm)].map(([, name]) => name);
  expect(listed).toHaveLength(namesOf('cause').length);
  expect(listed).toEqual(expect.arrayContaining(namesOf('cause')));
});
