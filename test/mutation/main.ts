/** Deletes each condition of the disruption guard in turn, and fails if its unit tests still pass. */
import { globSync, readFileSync } from 'node:fs';
import { registerHooks } from 'node:module';
import { pathToFileURL } from 'node:url';

import { conditionsIn, instrumented } from './conditions.ts';
import * as jest from './collected-tests.ts';
import type { Test } from './collected-tests.ts';

const sources = ['src/membership/plan/disruption/**/*.ts', 'src/membership/assess/seeds.ts'];
const tests = 'test/membership/plan/disruption/**/*.test.ts';

interface Mutant {
  readonly description: string;
  readonly deletedAs: boolean;
  /** The tests in which the condition has another value than `deletedAs`. No other test can notice its deletion. */
  readonly affected: Set<Test>;
}

const mutants: Mutant[] = [];
let running: { readonly test: Test; readonly mutant: Mutant | undefined } | undefined;

function condition(id: number, value: unknown): unknown {
  const mutant = mutants[id];
  if (!running || !mutant || value === mutant.deletedAs) return value;
  if (!running.mutant) mutant.affected.add(running.test);
  return running.mutant === mutant ? mutant.deletedAs : value;
}

function predicate(id: number, original: (...values: readonly unknown[]) => unknown) {
  return (...values: readonly unknown[]) => condition(id, original(...values));
}

function instrument(path: string): string {
  const source = readFileSync(path, 'utf8');
  const conditions = conditionsIn(path, source);
  const result = instrumented(source, conditions, mutants.length);
  for (const { start, end, deletedAs } of conditions) {
    const text = source.slice(start, end).replaceAll(/\s+/g, ' ');
    const line = source.slice(0, start).split('\n').length;
    mutants.push({
      description: `${path}:${line}: \`${text}\` is always ${deletedAs}`,
      deletedAs,
      affected: new Set(),
    });
  }
  return result;
}

function passes(test: Test, mutant?: Mutant): boolean {
  running = { test, mutant };
  try {
    test.run();
    return true;
  } catch {
    return false;
  }
}

/** A test that fails only because it has run before shows nothing. */
function isNoticed(mutant: Mutant): boolean {
  return mutant.affected.values().some((test) => !passes(test, mutant) && passes(test));
}

const modules = new Map(globSync(sources).map((path) => [pathToFileURL(path).href, instrument(path)]));
Object.assign(globalThis, { condition, predicate });
registerHooks({
  resolve: (specifier, context, next) =>
    next(specifier === '@jest/globals' ? new URL('collected-tests.ts', import.meta.url).href : specifier, context),
  load(url, context, next) {
    const source = modules.get(url);
    return source === undefined ? next(url, context) : { format: 'module-typescript', source, shortCircuit: true };
  },
});
for (const path of globSync(tests)) await import(pathToFileURL(path).href);

const failing = jest.collected.filter((test) => !passes(test));
for (const { title } of failing) console.log(`Fails without a mutation: ${title}`);
const survivors = mutants.filter((mutant) => !isNoticed(mutant));
for (const { description } of survivors) console.log(`No test fails if ${description}`);
const failed = failing.length + survivors.length;
console.log(`${mutants.length - survivors.length} passed, ${failed} failed`);
process.exitCode = failed === 0 && mutants.length > 0 ? 0 : 1;
