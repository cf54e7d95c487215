import { runSteps } from '../steps/run-steps.ts';
import type { Part } from './long.ts';
import { allBinaries, bundle } from './setup.ts';

/** Runs parts of the long lane. Returns the exit code. */
export function runParts(parts: readonly Part[]): Promise<number> {
  for (const { name, description } of parts) console.log(`${name.padEnd(12)}${description}`);
  console.log('');

  const steps = parts.flatMap((part) => part.steps);
  // A first build must not count against the deadline of a test.
  const setup = steps.some(({ real }) => real) ? [allBinaries, bundle] : [];
  // Each of these steps uses every CPU.
  return runSteps([...setup, ...steps], {
    concurrency: { cpuBound: 1, real: 1 },
    timesFile: 'dist/test-long-times.txt',
  });
}
