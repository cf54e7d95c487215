import { expect, test } from '@jest/globals';
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

import { customResourceDefinition } from '../../src/api/crd.ts';
import type { StructuralSchema } from '../../src/api/crd.ts';
import { accepted } from '../e2e/manifests/accepted.ts';
import { manifest } from '../e2e/manifests/manifest.ts';
import { fullStatus } from '../e2e/manifests/status.ts';

const [schema] = customResourceDefinition().spec.versions.map((version) => version.schema.openAPIV3Schema.properties);

/** Field paths, such as `members.memberId`. */
function fieldsOf({ properties = {}, items }: StructuralSchema): readonly string[] {
  if (items) return fieldsOf(items);
  return Object.entries(properties).flatMap(([name, child]) => [
    name,
    ...fieldsOf(child).map((deeper) => `${name}.${deeper}`),
  ]);
}

function pathsIn(value: unknown): readonly string[] {
  if (Array.isArray(value)) return value.flatMap(pathsIn);
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([name, child]) => [
    name,
    ...pathsIn(child).map((deeper) => `${name}.${deeper}`),
  ]);
}

// The tests send both to a real API server and to the operator's decoder.
test.each([
  ['spec', schema?.spec, accepted.map(({ change }) => manifest('arc', change).spec)],
  ['status', schema?.status, fullStatus],
])('every field of the %s is set in a tested manifest', (_, part, tried) => {
  const paths = new Set(pathsIn(tried));
  expect(part && fieldsOf(part).filter((field) => !paths.has(field))).toEqual([]);
});

test('every field of the spec is read outside src/api', () => {
  const root = join(import.meta.dirname, '..', '..');
  const readers = globSync('src/**/*.ts', { cwd: root }).filter((file) => !file.startsWith('src/api/'));
  const words = new Set(readers.flatMap((file) => readFileSync(join(root, file), 'utf8').match(/\w+/g) ?? []));
  expect(schema && fieldsOf(schema.spec).filter((field) => !words.has(field.split('.').at(-1) ?? ''))).toEqual([]);
});
