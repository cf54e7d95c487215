import { expect, test } from '@jest/globals';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

const tests = join(import.meta.dirname, '..');

test('test/README.md has one row for each folder', () => {
  const rows = [...readFileSync(join(tests, 'README.md'), 'utf8').matchAll(/^\| \[?`([\w-]+)`/gm)];
  const folders = readdirSync(tests, { withFileTypes: true }).filter((entry) => entry.isDirectory());
  expect(rows.map(([, name = '']) => name).toSorted()).toEqual(folders.map(({ name }) => name).toSorted());
});
