/**
 * Runs the scenarios on a real cluster: `make e2e-cluster`. The last line of output is `N passed, N failed`. Jest hides
 * signals from its tests, so this wrapper cleans up after an interrupted cluster.
 */
import { spawn } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { jestTests, printFailedCase } from '../../scripts/steps/count.ts';
import { abandonedRuns } from '../testbed/run-folder.ts';
import { removeLeftovers } from './machine/leftovers.ts';
import { requireRoot } from './machine/require-root.ts';
import { operatorImage } from './operator/image.ts';
import { CLUSTER_RUNS } from './start.ts';

const folder = mkdtempSync(join(tmpdir(), 'e2e-cluster-'));
const results = join(folder, 'results.json');

try {
  requireRoot();
  operatorImage();
  const code = await runScenarios(process.argv[2] ?? '');
  cleanUpAbandonedRuns();
  if (!existsSync(results)) throw new Error('the scenarios did not finish');
  const { passed, failed, cases = [] } = jestTests(results)();
  for (const name of cases) printFailedCase(name);
  console.log(`${passed} passed, ${failed} failed`);
  process.exitCode = code;
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  process.exitCode = 1;
} finally {
  rmSync(folder, { recursive: true });
}

/** Runs the scenarios whose title matches, or all for an empty pattern. Returns the exit code. */
async function runScenarios(titles: string): Promise<number> {
  const config = join(import.meta.dirname, 'jest.config.json');
  // A scenario that timed out keeps running, and would keep Jest from exiting.
  const options = ['--config', config, '--runInBand', '--forceExit', '--json', `--outputFile=${results}`];
  const jest = spawn('jest', [...options, '-t', titles], {
    stdio: ['ignore', 'inherit', 'inherit'],
    env: { ...process.env, NODE_OPTIONS: '--experimental-vm-modules --disable-warning=ExperimentalWarning' },
  });
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, () => jest.kill('SIGKILL'));
  return new Promise((resolve, reject) => {
    jest.once('error', reject);
    jest.once('close', (status) => resolve(status ?? 1));
  });
}

function cleanUpAbandonedRuns(): void {
  for (const run of abandonedRuns(CLUSTER_RUNS)) {
    removeLeftovers(run);
    rmSync(run, { recursive: true, force: true });
  }
}
