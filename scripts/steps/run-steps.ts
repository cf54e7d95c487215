import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';

import { duration } from './cpu-time.ts';
import { isUnsafe, reasonIn } from './failure.ts';
import { type Concurrency, schedule } from './schedule.ts';
import { type Result, runStep, type Step } from './step.ts';
import { timesTable } from './times.ts';

export interface RunOptions {
  readonly concurrency?: Concurrency;
  /** Reruns each failed step with real servers once, alone. A pass is then reported as flaky. */
  readonly retry?: boolean;
  /** Where to save the table of durations. */
  readonly timesFile?: string;
}

/** Runs the steps, then prints their durations, the failures and a last line `N passed, N failed`. Returns the exit code. */
export async function runSteps(steps: readonly Step[], options: RunOptions = {}): Promise<number> {
  const { concurrency = { cpuBound: 2, real: 3 }, retry = false, timesFile } = options;
  const start = performance.now();
  const first = await schedule(steps, concurrency, runStep);
  const { results, flaky } = retry ? await retryAlone(steps, first) : { results: first, flaky: [] };
  const times = timesTable(results, performance.now() - start);
  if (timesFile !== undefined) {
    mkdirSync(dirname(timesFile), { recursive: true });
    writeFileSync(timesFile, `${times}\n`);
  }
  console.log(`\n${times}`);
  for (const { name, elapsed, output = '' } of flaky)
    console.log(`\nFLAKY: failed after ${duration(elapsed)}, passed when run alone: ${name}\n${reasonIn(output)}`);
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
    if (result.output === undefined || step?.real !== true || isUnsafe(result.output)) continue;
    console.log(`retrying alone: ${step.name}`);
    const alone = await runStep(step);
    if (alone.failed === 0) flaky.push(result);
    results[index] = { ...alone, elapsed: result.elapsed + alone.elapsed, cpu: result.cpu + alone.cpu };
  }
  return { results, flaky };
}

function sum(results: readonly Result[], which: 'passed' | 'failed'): number {
  return results.reduce((total, result) => total + result[which], 0);
}
