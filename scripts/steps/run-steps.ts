import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';

import { duration } from './cpu-time.ts';
import { reasonIn } from './failure.ts';
import { failedCases, retried } from './retry.ts';
import { type Concurrency, schedule } from './schedule.ts';
import { type Result, runStep, type Step } from './step.ts';
import { timesTable } from './times.ts';

export interface RunOptions {
  readonly concurrency?: Concurrency;
  /** Where to save the table of durations. */
  readonly timesFile?: string;
}

/** Runs the steps, then prints their durations, the failures and a last line `N passed, N failed`. Returns the exit code. */
export async function runSteps(steps: readonly Step[], options: RunOptions = {}): Promise<number> {
  const { concurrency = { cpuBound: 2, real: 3 }, timesFile } = options;
  const start = performance.now();
  const first = await schedule(steps, concurrency, runStep);
  const { results, flaky } = await retryAlone(steps, first);
  const times = timesTable(results, performance.now() - start);
  if (timesFile !== undefined) {
    mkdirSync(dirname(timesFile), { recursive: true });
    writeFileSync(timesFile, `${times}\n`);
  }
  console.log(`\n${times}`);
  for (const result of flaky) {
    console.log('');
    for (const name of failedCases(result)) console.log(`FLAKY: ${name}`);
    console.log(reasonIn(result.output ?? ''));
  }
  for (const { name, elapsed, output = '' } of results.filter(({ failed }) => failed > 0))
    console.log(`\nFAILED after ${duration(elapsed)}: ${name}\n${reasonIn(output)}`);
  const [passed, failed] = [sum(results, 'passed'), sum(results, 'failed')];
  console.log(`\n${passed} passed, ${failed} failed`);
  return failed === 0 ? 0 : 1;
}

async function retryAlone(
  steps: readonly Step[],
  first: readonly Result[],
): Promise<{ readonly results: readonly Result[]; readonly flaky: readonly Result[] }> {
  const results = [...first];
  const flaky: Result[] = [];
  for (const [index, result] of first.entries()) {
    const step = steps.find(({ name }) => name === result.name);
    const second = step && (await retried(step, result));
    if (second === undefined) continue;
    if (second.failed === 0) flaky.push(result);
    results[index] = second;
  }
  return { results, flaky };
}

function sum(results: readonly Result[], which: 'passed' | 'failed'): number {
  return results.reduce((total, result) => total + result[which], 0);
}
