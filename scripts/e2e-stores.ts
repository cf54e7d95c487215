/**
 * All end-to-end scenarios of a store in `test/e2e/stores.ts`: `node scripts/e2e-stores.ts STORE [VERSION]`.
 * `ONLY=regex` selects scenarios by title.
 */
import { labelOf, versionVariable } from '../test/e2e/harness/run/store-versions.ts';
import { storeNames, stores } from '../test/e2e/stores.ts';
import { endToEnd } from './steps/commands.ts';
import { runSteps } from './steps/run-steps.ts';
import type { Step } from './steps/step.ts';
import { type StoreRun, storeRuns, titlePattern } from './store-runs.ts';

const only = process.env['ONLY'] || undefined;

const steps = await prepare().catch((error: unknown) => {
  console.error(error instanceof Error ? error.message : error);
  process.exit(2);
});
// One at a time: on two cores, the servers of two runs respond too slowly for the operator to act.
process.exitCode = await runSteps(
  steps.map((step, index) => ({ ...step, after: steps.slice(0, index).map(({ name }) => name) })),
);

/** Also builds or downloads the servers, which would exceed the deadlines of the tests. */
async function prepare(): Promise<readonly Step[]> {
  const runs = storeRuns(process.argv.slice(2), process.env);
  const prepared = runs.map(stepOf);
  for (const { store, version } of runs) {
    const { server } = stores[store];
    if (server !== 'emulated' && version !== undefined) await server.executable(version, console.log);
  }
  return prepared;
}

function stepOf(run: StoreRun): Step {
  const { store, version = '' } = run;
  const versions = Object.fromEntries(storeNames.map((name) => [versionVariable(name), name === store ? version : '']));
  const step = endToEnd(`${labelOf(store, version)}: end-to-end scenarios`, '(e2e|plugin|restart|charts)', {
    // Every store has at least seven scenarios.
    select: { titles: [titlePattern(run, only)], atLeast: only === undefined ? 7 : 1 },
    env: { SCENARIOS: 'every store', ...versions },
  });
  return { ...step, shown: /is skipped|^read back / };
}
