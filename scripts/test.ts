/**
 * Runs the core lane (`make test`), or with `--extended` the extended lane. An argument selects steps by name: from these
 * lanes, or else from the long lane. The last line is `N passed, N failed`.
 */
import { spawnSync } from 'node:child_process';
import { availableParallelism } from 'node:os';
import { parseArgs } from 'node:util';

import { core } from './lanes/core.ts';
import { extended } from './lanes/extended.ts';
import { parts } from './lanes/long.ts';
import { runParts } from './lanes/run-parts.ts';
import { selectSteps } from './lanes/select-steps.ts';
import { shareCompileCache } from './lanes/setup.ts';
import { runSteps } from './steps/run-steps.ts';
import type { Step } from './steps/step.ts';

const { values, positionals } = parseArgs({ options: { extended: { type: 'boolean' } }, allowPositionals: true });
const [pattern = ''] = positionals;
const timesFile = values.extended ? 'dist/test-extended-times.txt' : 'dist/test-times.txt';
// One more than the CPUs, because some steps wait for a download or for the removal delay.
const concurrency = { cpuBound: availableParallelism() + 1, real: 3 };

shareCompileCache();
const steps = candidates();
if (hasMatch(steps)) process.exitCode = await runSteps(selectSteps(steps, pattern), { concurrency, timesFile });
else
  process.exitCode = await runParts(
    parts.filter((part) => hasMatch(part.steps)),
    pattern,
  );

function candidates(): readonly Step[] {
  if (values.extended) return extended(hasContainerEngine());
  return pattern === '' ? core : [...core, ...extended(hasContainerEngine())];
}

function hasMatch(lane: readonly Step[]): boolean {
  return lane.some(({ name }) => new RegExp(pattern).test(name));
}

function hasContainerEngine(): boolean {
  if (process.env['CONTAINER_ENGINE'] === 'required') return true;
  return spawnSync('docker', ['version'], { stdio: 'ignore' }).status === 0;
}
