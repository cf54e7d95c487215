import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { describe, expect, test } from '@jest/globals';

import { catalog } from '../scenarios/catalog.ts';
import { root } from './damaged-copy.ts';
import { damage } from './defect.ts';
import { defects } from './defects/all.ts';

describe('a planted defect', () => {
  test.each(defects)('can still be planted: $name', ({ edits }) => {
    for (const edit of edits) {
      const text = readFileSync(join(root, edit.file), 'utf8');
      expect(damage(text, edit)).not.toBe(text);
    }
  });

  test('has a unique name', () => {
    expect(new Set(defects.map(({ name }) => name)).size).toBe(defects.length);
  });

  test('names a scenario that exists', () => {
    const numbers = new Set(catalog.map(({ number }) => number));
    expect(defects.flatMap(({ likely }) => likely ?? []).filter((likely) => !numbers.has(likely))).toEqual([]);
  });

  test('is stale if its text is missing or occurs twice', () => {
    const edit = { file: 'a.ts', find: 'one', replace: 'two' };
    expect(() => damage('none', { ...edit, find: 'nowhere' })).toThrow('stale: a.ts has 0 occurrences of: nowhere');
    expect(() => damage('one one', edit)).toThrow('stale: a.ts has 2 occurrences of: one');
    expect(damage('one', edit)).toBe('two');
  });
});
