import { expect, test } from '@jest/globals';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

const root = join(import.meta.dirname, '..', '..');

test('the architecture page describes every folder of src', () => {
  const page = readFileSync(join(root, 'docs', 'development', 'architecture.md'), 'utf8');
  const told = [...page.matchAll(/^\| `src\/(\w+)` +\|/gm)].map(([, folder = '']) => folder);
  const folders = readdirSync(join(root, 'src'), { withFileTypes: true }).filter((entry) => entry.isDirectory());
  expect(told.toSorted()).toEqual(folders.map(({ name }) => name).toSorted());
});
