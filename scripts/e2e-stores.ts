/**
 * All end-to-end scenarios of a store in `test/e2e/stores.ts`: `node scripts/e2e-stores.ts STORE [VERSION]`.
 * `ONLY=regex` selects scenarios by title.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { labelOf, versionVariable } from '../test/e2e/harness/store-versions.ts';
import { storeNames, stores } from '../test/e2e/stores.ts';
import { jestTests } from './steps/count.ts';
import { runSteps } from './steps/run-steps.ts';
import type { Step } from './steps/step.ts';
import { type StoreRun, storeRuns, titlePattern } from './store-runs.ts';

const only = process.env['ONLY'] || undefined;

/** A pattern that selects fewer tests is a failure. Every store runs at least seven scenarios. */
const minTests = only === undefined ? 7 : 1;

const selected = parseArguments();

// Tests have deadlines, so servers are built or downloaded first.
for (const { store, version } of selected) {
  const { server } = stores[store];
  if (server !== 'emulated' && version !== undefined) await server.executable(version, console.log).catch(refuse);
}

const folder = mkdtempSync(join(tmpdir(), 'raftcluster-operator-stores-'));
process.on('exit', () => rmSync(folder, { recursive: true, force: true }));
const steps = selected.map(stepOf);
// One at a time: on two cores, the servers of two runs respond too slowly for the operator to act.
process.exitCode = await runSteps(
  steps.map((step, index) => ({ ...step, after: steps.slice(0, index).map(({ name }) => name) })),
);

function parseArguments(): readonly (StoreRun & { readonly pattern: string })[] {
  try {
    return storeRuns(process.argv.slice(2), process.env).map((run) => ({ ...run, pattern: titlePattern(run, only) }));
  } catch (error) {
    return refuse(error);
  }
}

function refuse(error: unknown): never {
  console.error(error instanceof Error ? error.message : error);
  process.exit(2);
}

function stepOf({ store, version, pattern }: (typeof selected)[number]): Step {
  const label = labelOf(store, version);
  const results = join(folder, `${label}.json`);
  const tests = ['--testPathPatterns', 'test/e2e/(e2e|plugin)\\.test', '--testNamePattern', pattern];
  return {
    name: `${label}: end-to-end scenarios`,
    command: 'jest',
    args: ['--ci', '--selectProjects', 'e2e', '--runInBand', '--json', `--outputFile=${results}`, ...tests],
    env: {
      NODE_OPTIONS: '--experimental-vm-modules --disable-warning=ExperimentalWarning',
      STORIES: 'every store',
      ...Object.fromEntries(storeNames.map((name) => [versionVariable(name), name === store ? (version ?? '') : ''])),
    },
    count: () => {
      const { passed, failed } = jestTests(results)();
      if (passed + failed >= minTests) return { passed, failed };
      console.log(`${label}: ${passed + failed} tests match ${only ?? pattern}. Expected at least ${minTests}.`);
      return { passed, failed: Math.max(failed, 1) };
    },
  };
}
