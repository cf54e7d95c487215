import { globSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

import { expect, test } from '@jest/globals';

const root = join(import.meta.dirname, '../..');

/** For each folder, the other folders that its files import. */
type Imports = ReadonlyMap<string, ReadonlySet<string>>;

function importsOfSource(): Imports {
  const imports = new Map<string, Set<string>>();
  for (const file of globSync('src/**/*.ts', { cwd: root })) {
    const folder = dirname(file);
    const paths = readFileSync(join(root, file), 'utf8').matchAll(/(?:from |import\()'(\.[^']+)'/g);
    const others = [...paths].map(([, path = '']) => dirname(join(folder, path))).filter((other) => other !== folder);
    imports.set(folder, new Set([...(imports.get(folder) ?? []), ...others]));
  }
  return imports;
}

function foldersInCycles(imports: Imports): readonly string[] {
  return [...imports.keys()].filter((folder) => {
    const reached = new Set(imports.get(folder));
    for (const each of reached) for (const next of imports.get(each) ?? []) reached.add(next);
    return reached.has(folder);
  });
}

test('no folders of src import each other in a cycle, types included', () => {
  const imports = importsOfSource();
  expect(imports.get('src/controller')).toContain('src/membership');
  expect(foldersInCycles(imports)).toEqual([]);
});

test('a cycle through three folders is found', () => {
  const edges = { a: 'b', b: 'c', c: 'a', d: 'a' };
  const imports = new Map(Object.entries(edges).map(([from, to]) => [from, new Set([to])]));
  expect(foldersInCycles(imports)).toEqual(['a', 'b', 'c']);
});
