/**
 * Runs the core lane (`make test`), or with `--extended` the extended lane. An argument selects steps of both lanes by
 * name. The last line is `N passed, N failed`.
 */
import { spawnSync } from 'node:child_process';
import { parseArgs } from 'node:util';

import { core } from './lanes/core.ts';
import { extended } from './lanes/extended.ts';
import { selectSteps } from './lanes/select-steps.ts';
import { shareCompileCache } from './lanes/setup.ts';
import { runSteps } from './steps/run-steps.ts';

const { values, positionals } = parseArgs({ options: { extended: { type: 'boolean' } }, allowPositionals: true });
const [pattern = ''] = positionals;

shareCompileCache();
if (values.extended) {
  const steps = selectSteps(extended(hasContainerEngine()), pattern);
  process.exitCode = await runSteps(steps, { retry: true, timesFile: 'dist/test-extended-times.txt' });
} else {
  const steps = pattern === '' ? core : selectSteps([...core, ...extended(hasContainerEngine())], pattern);
  process.exitCode = await runSteps(steps, { timesFile: 'dist/test-times.txt' });
}

function hasContainerEngine(): boolean {
  if (process.env['CONTAINER_ENGINE'] === 'required') return true;
  return spawnSync('docker', ['version'], { stdio: 'ignore' }).status === 0;
}
