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
    };
  };
}

/** Like `jestTests`, but unselected tests do not count as skipped, and a title that no longer matches is a failure. */
export function selectedJestTests(file: string, { titles, atLeast = titles.length }: Selection): () => Count {
  return () => {
    const { passed, failed } = jestTests(file)();
    if (failed > 0) return { passed, failed };
    const ran = read(file).testResults.flatMap(({ assertionResults }) =>
      assertionResults.filter(({ status }) => status === 'passed'),
    );
    const unmatched = titles.filter((title) => !ran.some(({ fullName }) => new RegExp(title, 'i').test(fullName)));
    if (unmatched.length > 0) return { passed, failed: 1, error: `No test matches ${unmatched.join(' or ')}` };
    if (passed < atLeast) return { passed, failed: 1, error: `Expected at least ${atLeast} tests, but ${passed} ran` };
    return { passed, failed };
  };
}

/** Reads a program's last `N passed, N failed` line. The contract suite also reports rows that were `not run`. */
export function summaryLine(output: string): Count {
  const lines = [...output.matchAll(/^(\d+)(?: rows)? passed, (\d+) failed(?:, (\d+) not run)?$/gm)];
  const [, passed = 0, failed = 1, skipped = 0] = lines.at(-1) ?? [];
  return { passed: Number(passed), failed: Number(failed), skipped: Number(skipped) };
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
