import { readFileSync } from 'node:fs';
import type { Count } from './step.ts';

/** Tests selected by title. */
export interface Selection {
  /** Regular expressions. Each must match a test. */
  readonly titles: readonly string[];
  /** The minimum number of tests that they match together. */
  readonly atLeast?: number;
}

/** Counts the tests in the output file of `jest --json`. A test file that could not run counts as one failure. */
export function jestTests(file: string): () => Count {
  return () => {
    const result = read(file);
    return {
      passed: result.numPassedTests,
      failed: result.numFailedTests + result.numRuntimeErrorTestSuites,
      skipped: result.numPendingTests + result.numTodoTests,
      cases: titlesIn(result, 'failed'),
    };
  };
}

/** Like `jestTests`, but unselected tests do not count as skipped, and a title that no longer matches is a failure. */
export function selectedJestTests(file: string, { titles, atLeast = titles.length }: Selection): () => Count {
  return () => {
    const { passed, failed, cases = [] } = jestTests(file)();
    const ran = [...titlesIn(read(file), 'passed'), ...cases];
    const refused = (error: string): Count => ({ passed, failed: Math.max(failed, 1), error });
    const unmatched = titles.filter((title) => !ran.some((name) => new RegExp(title, 'i').test(name)));
    if (unmatched.length > 0) return refused(`No test matches ${unmatched.join(' or ')}`);
    if (ran.length < atLeast) return refused(`Expected at least ${atLeast} tests, but ${ran.length} ran`);
    return { passed, failed, cases };
  };
}

/** Reads a program's last `N passed, N failed` line. The contract suite also reports rows that were `not run`. */
export function summaryLine(output: string): Count {
  const lines = [...output.matchAll(/^(\d+)(?: rows)? passed, (\d+) failed(?:, (\d+) not run)?$/gm)];
  const [, passed = 0, failed = 1, skipped = 0] = lines.at(-1) ?? [];
  const cases = output.match(/(?<=^Failed case: ).*/gm) ?? [];
  return { passed: Number(passed), failed: Number(failed), skipped: Number(skipped), cases };
}

/** Names a case for `summaryLine`, so that a lane can run it again alone. */
export function printFailedCase(name: string): void {
  console.log(`Failed case: ${name}`);
}

function titlesIn({ testResults }: JestResult, status: 'passed' | 'failed'): readonly string[] {
  const tests = testResults.flatMap(({ assertionResults }) => assertionResults);
  return tests.filter((test) => test.status === status).map(({ fullName }) => fullName);
}

function read(file: string): JestResult {
  return JSON.parse(readFileSync(file, 'utf8')) as JestResult;
}

interface JestResult {
  readonly numPassedTests: number;
  readonly numFailedTests: number;
  readonly numPendingTests: number;
  readonly numTodoTests: number;
  readonly numRuntimeErrorTestSuites: number;
  readonly testResults: readonly {
    readonly assertionResults: readonly { readonly fullName: string; readonly status: string }[];
  }[];
}
