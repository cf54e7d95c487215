import { afterEach, beforeEach, expect, jest, test } from '@jest/globals';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { selectedJestTests, summaryLine } from '../../scripts/steps/count.ts';
import { type RunOptions, runSteps } from '../../scripts/steps/run-steps.ts';
import type { Step } from '../../scripts/steps/step.ts';

let folder: string;
let printed: string[];

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'run-steps-'));
  printed = [];
  jest.spyOn(console, 'log').mockImplementation((text: string) => void printed.push(text));
});

afterEach(() => {
  jest.restoreAllMocks();
  rmSync(folder, { recursive: true });
});

function shell(line: string, rest: Partial<Step> = {}): Step {
  return { name: line, command: 'sh', args: ['-c', line], folder, ...rest };
}

async function outcome(steps: readonly Step[], options?: RunOptions): Promise<string> {
  const code = await runSteps(steps, options);
  return `${printed.at(-1)?.trim()}, exit ${code}`;
}

test('the last line sums all steps, also after a failure, and the durations are saved', async () => {
  const timesFile = join(folder, 'dist/times.txt');
  const steps = [shell('exit 3'), shell('echo 5 passed, 0 failed', { count: summaryLine, real: true })];
  expect(await outcome(steps, { timesFile })).toBe('5 passed, 1 failed, exit 1');
  expect(readFileSync(timesFile, 'utf8')).toContain(' s  exit 3');
});

test('a step that cannot run here fails with the reason, without starting', async () => {
  expect(await outcome([shell('touch ran', { unavailable: 'needs root' })])).toBe('0 passed, 1 failed, exit 1');
  expect(printed.join('\n')).toContain('cannot run here: needs root');
  expect(existsSync(join(folder, 'ran'))).toBe(false);
});

test.each([
  [{ titles: ['^1: '] }, '1 passed, 0 failed, exit 0', '1 passed'],
  [{ titles: ['^1: ', '^2: '], atLeast: 1 }, '1 passed, 1 failed, exit 1', 'No test matches ^2: '],
  [{ titles: ['^1: '], atLeast: 2 }, '1 passed, 1 failed, exit 1', 'Expected at least 2 tests, but 1 ran'],
])('the selection %j gives %s', async (selection, expected, message) => {
  const file = join(folder, 'results.json');
  const assertionResults = [
    { fullName: '1: ran', status: 'passed' },
    { fullName: '2: skipped', status: 'pending' },
  ];
  const counts = { numPassedTests: 1, numFailedTests: 0, numRuntimeErrorTestSuites: 0 };
  writeFileSync(file, JSON.stringify({ ...counts, testResults: [{ assertionResults }] }));
  expect(await outcome([shell('true', { count: selectedJestTests(file, selection) })])).toBe(expected);
  expect(printed.join('\n')).toContain(message);
});
