import { expect, test } from '@jest/globals';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

const root = join(import.meta.dirname, '..', '..');

test('docs/development/architecture.md says of every folder of src what it is, and what it may import', () => {
  const page = readFileSync(join(root, 'docs', 'development', 'architecture.md'), 'utf8');
  const told = [...page.matchAll(/^\| `src\/(\w+)` +\|/gm)].map(([, folder = '']) => folder);
  const folders = readdirSync(join(root, 'src'), { withFileTypes: true }).filter((entry) => entry.isDirectory());
  expect(told.toSorted()).toEqual(folders.map(({ name }) => name).toSorted());
});
