/** Runs the long lane (`make test-long`), or one part of it (`PART=search`). The last line is `N passed, N failed`. */
import { selectParts } from './lanes/long.ts';
import { allBinaries, bundle } from './lanes/setup.ts';
import { runSteps } from './steps/run-steps.ts';

const parts = selectParts(process.argv[2] ?? '');
for (const { name, description } of parts) console.log(`${name.padEnd(12)}${description}`);
console.log('');

const steps = parts.flatMap((part) => part.steps);
// A first build must not count against the deadline of a test.
const setup = steps.some(({ real }) => real) ? [allBinaries, bundle] : [];
// Each of these steps uses every CPU.
process.exitCode = await runSteps([...setup, ...steps], {
  concurrency: { cpuBound: 1, real: 1 },
  timesFile: 'dist/test-long-times.txt',
});
