import { describe, expect, test } from '@jest/globals';
import { globSync } from 'node:fs';
import { join } from 'node:path';

interface Definition {
  readonly id: string;
  /** The name under which it is exported. */
  readonly name: string;
}

const shared = await definitionsIn('scenarios/*.ts');
const simulation = [...shared, ...(await definitionsIn('simulation/scenarios/*/*.ts'))];
const testBed = await definitionsIn('e2e/{scenarios,errors,disruption}/*.ts');
const realNodes = await definitionsIn('cluster/scenarios/*.ts');

describe.each([
  ['the simulation', simulation, ['1', '19b', '50a', 'e1', 'v1']],
  ['the test bed and real nodes', [...testBed, ...realNodes], ['1', '19e', '19n']],
])('the scenarios of %s', (_, definitions, samples) => {
  const ids = definitions.map(({ id }) => id);

  test('are found', () => {
    expect(ids).toEqual(expect.arrayContaining(samples));
  });

  test('have no duplicate ID', () => {
    expect(ids.filter((id, index) => ids.indexOf(id) !== index)).toEqual([]);
  });
});

test('a scenario that shares its ID with a simulated one also shares its name', () => {
  const conflicts = [...testBed, ...realNodes].flatMap(({ id, name }) =>
    simulation
      .filter((other) => other.id === id && other.name !== name)
      .map((other) => `${id} is ${other.name} in the simulation, but ${name} elsewhere`),
  );
  expect(conflicts).toEqual([]);
});

/** Every scenario with an ID that these files export, directly or inside an array or object. */
async function definitionsIn(pattern: string): Promise<readonly Definition[]> {
  const files = globSync(join(import.meta.dirname, '..', pattern)).filter((file) => !file.endsWith('.test.ts'));
  const found = new Map<object, Definition>();
  const visit = (name: string, value: unknown): void => {
    if (typeof value !== 'object' || value === null) return;
    if (!('title' in value)) {
      for (const [key, inner] of Object.entries(value)) visit(Array.isArray(value) ? `${name}[${key}]` : key, inner);
      return;
    }
    const id = idOf(value);
    // A list may repeat a scenario that also has its own name.
    if (id !== undefined && !(found.has(value) && name.endsWith(']'))) found.set(value, { id, name });
  };
  for (const file of files) visit(file, await import(file));
  return [...found.values()];
}

function idOf(scenario: { readonly title: unknown; readonly id?: string; readonly number?: string }) {
  return scenario.id ?? scenario.number ?? /^[ev]?\d+[a-z]*(?=:)/.exec(String(scenario.title))?.[0];
}
