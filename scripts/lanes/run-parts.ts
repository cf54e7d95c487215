import { requestedVersion } from '../../test/testbed/control-plane/select.ts';
import { runSteps } from '../steps/run-steps.ts';
import type { Step } from '../steps/step.ts';
import { selectSteps } from './select-steps.ts';
import { binaries, bundle, shareCompileCache } from './setup.ts';

export interface Part {
  readonly name: string;
  readonly description: string;
  /** How many of its steps run at once. Default: 1, for steps that use every CPU. */
  readonly atOnce?: number;
  readonly steps: readonly Step[];
}

/** Runs parts of the long lane, or those of their steps that match `pattern`. Returns the exit code. */
export function runParts(parts: readonly Part[], pattern = ''): Promise<number> {
  for (const { name, description } of parts) console.log(`${name.padEnd(12)}${description}`);
  console.log('');

  shareCompileCache();
  const steps = selectSteps(
    parts.flatMap((part) => part.steps),
    pattern,
  );
  // A first build must not count against the deadline of a test.
  const setup = steps.some(({ real }) => real) ? [binaries(requestedVersion), bundle] : [];
  const limit = Math.min(...parts.map(({ atOnce = 1 }) => atOnce));
  return runSteps([...setup, ...steps], {
    concurrency: { cpuBound: limit, real: limit },
    timesFile: 'dist/test-long-times.txt',
  });
}
