import { expect, test } from '@jest/globals';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

const root = join(import.meta.dirname, '..', '..');

test('the architecture page describes every folder of src', () => {
  const page = readFileSync(join(root, 'docs', 'development', 'architecture.md'), 'utf8');
  const described = [...page.matchAll(/^\| `src\/(\w+)` +\|/gm)].map(([, folder = '']) => folder);
  const folders = readdirSync(join(root, 'src'), { withFileTypes: true }).filter((entry) => entry.isDirectory());
  expect(described.toSorted()).toEqual(folders.map(({ name }) => name).toSorted());
});

test('every function that the architecture page names is in the file that it links to', () => {
  const page = readFileSync(join(root, 'docs', 'development', 'architecture.md'), 'utf8');
  const links = [...page.matchAll(/`(\w+)` in \[`[^`]+`\]\(\.\.\/\.\.\/([^)]+)\)/g)];
  expect(links.length).toBeGreaterThan(10);
  const missing = links.filter(
    ([, name = '', path = '']) => !new RegExp(`\\b${name}\\b`).test(readFileSync(join(root, path), 'utf8')),
  );
  expect(missing.map(([link]) => link)).toEqual([]);
});
