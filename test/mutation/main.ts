/** Applies each mutation to the disruption guard in turn, and fails if its unit tests still pass. */
import { globSync, readFileSync } from 'node:fs';
import { registerHooks } from 'node:module';
import { pathToFileURL } from 'node:url';

import * as jest from './collected-tests.ts';
import type { Test } from './collected-tests.ts';
import { instrumented } from './instrumented.ts';
import { describeMutation, mutationsIn } from './mutations.ts';
import type { Comparison, Mutation } from './mutations.ts';

const sources = [
  'src/membership/plan/disruption/**/*.ts',
  'src/membership/diagnose/{guard/*,advice/guard,advice/seeds,pods/stop-verdict}.ts',
  'src/membership/assess/seeds.ts',
  'src/membership/views/presumed-storage.ts',
];
const tests = ['test/membership/plan/disruption/**/*.test.ts', 'test/membership/diagnose/*-verdict.test.ts'];

interface Mutant {
  readonly description: string;
  readonly mutation: Mutation;
  /** The tests in which the mutation changes the value of its expression. No other test can notice it. */
  readonly affected: Set<Test>;
}

const mutants: Mutant[] = [];
let running: { readonly test: Test; readonly mutant: Mutant | undefined } | undefined;

/** What the instrumented source calls. */
const mutate = {
  value(id: number, original: unknown): unknown {
    const mutation = mutants[id]?.mutation;
    return mutation && mutation.kind !== 'boundary' ? choose(id, original, mutation.deletedAs) : original;
  },
  predicate(id: number, original: (...values: readonly unknown[]) => unknown) {
    return (...values: readonly unknown[]) => mutate.value(id, original(...values));
  },
  boundary(id: number, left: number, operator: Comparison, right: number): unknown {
    if (left !== right) return operator.startsWith('<') ? left < right : left > right;
    const includesEqual = operator.endsWith('=');
    return choose(id, includesEqual, !includesEqual);
  },
};

function choose(id: number, original: unknown, mutated: unknown): unknown {
  const mutant = mutants[id];
  if (!running || !mutant || original === mutated) return original;
  if (!running.mutant) mutant.affected.add(running.test);
  return running.mutant === mutant ? mutated : original;
}

function instrument(path: string): string {
  const source = readFileSync(path, 'utf8');
  const mutations = mutationsIn(path, source);
  const result = instrumented(source, mutations, mutants.length);
  for (const mutation of mutations) {
    const line = source.slice(0, mutation.start).split('\n').length;
    mutants.push({
      description: `${path}:${line}: ${describeMutation(mutation, source)}`,
      mutation,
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

/** The tests that have noticed a mutant, latest first. They are tried first, because they often notice its neighbours too. */
const noticing: Test[] = [];

function isNoticed(mutant: Mutant): boolean {
  const candidates = new Set([...noticing.filter((test) => mutant.affected.has(test)), ...mutant.affected]);
  // A test that fails only because it has run before shows nothing.
  const found = candidates.values().find((test) => !passes(test, mutant) && passes(test));
  if (found) noticing.unshift(found);
  return found !== undefined;
}

const modules = new Map(globSync(sources).map((path) => [pathToFileURL(path).href, instrument(path)]));
Object.assign(globalThis, { mutate });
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
