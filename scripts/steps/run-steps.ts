import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';

import { mayBeTheMachine, reasonIn } from './failure.ts';
import { duration } from './processor-time.ts';
import { type Result, runStep, type Step } from './step.ts';
import { timesFile, timesOf } from './times.ts';

/** How many steps of a kind run side by side: of those that compute a second one fills the gaps when none waits any more. */
const places = { waiting: 3, computing: 1, atTheEnd: 2 } as const;

/**
 * Runs the steps, those that wait beside those that compute, each kind in its order; then says where the time went, and in
 * the last line what it found. Answers the exit code.
 */
export async function runSteps(steps: readonly Step[]): Promise<number> {
  const began = performance.now();
  const first = await runAll(steps);
  const { results, unsteady } = await tryAlone(steps, first);
  const times = timesOf(results, performance.now() - began);
  mkdirSync(dirname(timesFile), { recursive: true });
  writeFileSync(timesFile, `${times}\n`);
  const failures = results.filter(({ failed }) => failed > 0);
  console.log(`\n${times}`);
  for (const { name, elapsed, output = '' } of unsteady) {
    console.log(
      `\nUNSTEADY (flaky): failed after ${duration(elapsed)}, passed when run alone: ${name}\n${reasonIn(output)}`,
    );
  }
  for (const { name, elapsed, output = '' } of failures) {
    console.log(`\nFAILED after ${duration(elapsed)}: ${name}\n${reasonIn(output)}`);
  }
  const [passed, failed] = [sum(results, 'passed'), sum(results, 'failed')];
  console.log(`\n${passed} passed, ${failed} failed`);
  return failed === 0 ? 0 : 1;
}

/**
 * Steps that wait for real processes run once more when they fail, each with the machine to itself: what fails then too is no
 * fault of the steps beside it. A step that only computes, and one that saw a removal that may not be, has failed.
 */
async function tryAlone(
  steps: readonly Step[],
  first: readonly Result[],
): Promise<{ readonly results: readonly Result[]; readonly unsteady: readonly Result[] }> {
  const results = [...first];
  const unsteady: Result[] = [];
  for (const [index, result] of first.entries()) {
    const step = steps.find(({ name }) => name === result.name);
    const isReal = step?.waits === true || step?.real === true;
    if (result.output === undefined || !isReal || !mayBeTheMachine(result.output)) continue;
    console.log(`retrying alone: ${step.name}`);
    const alone = await runStep(step);
    if (alone.failed === 0) unsteady.push(result);
    results[index] = {
      ...alone,
      elapsed: result.elapsed + alone.elapsed,
      processor: result.processor + alone.processor,
    };
  }
  return { results, unsteady };
}

async function runAll(steps: readonly Step[]): Promise<readonly Result[]> {
  const known = new Set(steps.map(({ name }) => name));
  const waiting = [...steps];
  const running = new Map<Step, Promise<void>>();
  const results: Result[] = [];
  const ended = new Set<string>();
  const hasPlace = ({ waits = false }: Step): boolean => {
    const beside = [...running.keys()].filter((other) => (other.waits ?? false) === waits).length;
    if (waits) return beside < places.waiting;
    const othersWait = [...running.keys(), ...waiting].some((other) => other.waits === true);
    return beside < (othersWait ? places.computing : places.atTheEnd);
  };
  // A step that was not asked for holds nobody up.
  const mayBegin = (step: Step): boolean =>
    hasPlace(step) && (step.after ?? []).every((name) => ended.has(name) || !known.has(name));
  const begin = async (step: Step): Promise<void> => {
    results.push(await runStep(step));
    ended.add(step.name);
    running.delete(step);
  };
  while (waiting.length > 0 || running.size > 0) {
    for (let next = waiting.findIndex(mayBegin); next >= 0; next = waiting.findIndex(mayBegin)) {
      const [step] = waiting.splice(next, 1);
      if (step) running.set(step, begin(step));
    }
    if (running.size === 0)
      throw new Error(`these steps depend on each other: ${waiting.map(({ name }) => name).join(', ')}`);
    await Promise.race(running.values());
  }
  return results;
}

function sum(results: readonly Result[], which: 'passed' | 'failed'): number {
  return results.reduce((total, result) => total + result[which], 0);
}
