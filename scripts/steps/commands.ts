/** Constructors for the usual kinds of step. */
import { randomUUID } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { jestTests, selectedJestTests, type Selection, summaryLine } from './count.ts';
import type { Step } from './step.ts';

const NODE_OPTIONS = '--experimental-vm-modules --disable-warning=ExperimentalWarning';

/** A program that counts as one test. */
export function script(name: string, ...args: readonly string[]): Step {
  return { name, command: 'node', args };
}

/** A program that prints `N passed, N failed`. */
export function suite(name: string, ...args: readonly string[]): Step {
  return { ...script(name, ...args), count: summaryLine };
}

/** Marks a step as one that starts real servers. */
export function real(step: Step): Step {
  return { ...step, real: true };
}

/** A suite with real servers whose last argument is `flag` and a regular expression for the names of its cases. */
export function realCases(name: string, program: readonly string[], flag: string): Step {
  return {
    ...real(suite(name, ...program, `${flag}.`)),
    only: (cases, step) => ({ ...step, args: [...program, `${flag}${cases.join('|')}`] }),
  };
}

export interface JestOptions {
  /** A regular expression for the paths of the test files. */
  readonly files?: string;
  readonly select?: Selection;
  readonly args?: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
}

export function jest(name: string, project: string, options: JestOptions = {}): Step {
  const { files, select, args = [], env } = options;
  const results = join(resultsFolder(), `${randomUUID()}.json`);
  const filters = [
    ...(files === undefined ? [] : ['--testPathPatterns', files]),
    ...(select === undefined ? [] : ['--testNamePattern', select.titles.join('|')]),
  ];
  return {
    name,
    command: 'jest',
    args: ['--ci', '--selectProjects', project, '--json', `--outputFile=${results}`, ...filters, ...args],
    env: { NODE_OPTIONS, ...env },
    count: select === undefined ? jestTests(results) : selectedJestTests(results, select),
    only: (titles, step) => ({
      ...step,
      ...jest(name, project, { ...options, select: { titles }, env: step.env ?? {} }),
    }),
  };
}

/** Runs `test/e2e/<files>.test.ts`, where `files` is a regular expression. */
export function endToEnd(name: string, files: string, options: Pick<JestOptions, 'select' | 'env'> = {}): Step {
  const step = jest(name, 'e2e', { ...options, files: `test/e2e/${files}\\.test`, args: ['--runInBand'] });
  return real({ ...step, shown: /is skipped/ });
}

let folder: string | undefined;

function resultsFolder(): string {
  if (folder !== undefined) return folder;
  const created = mkdtempSync(join(tmpdir(), 'raftcluster-operator-results-'));
  process.on('exit', () => rmSync(created, { recursive: true, force: true }));
  return (folder = created);
}
