/**
 * All end-to-end scenarios of a store in `test/e2e/stores.ts`: `node scripts/e2e-stores.ts STORE [VERSION]`.
 * `ONLY=regex` selects scenarios by title.
 */
import { stores } from '../test/e2e/stores.ts';
import { runSteps } from './steps/run-steps.ts';
import type { Step } from './steps/step.ts';
import { storeRuns, storeStep } from './store-runs.ts';

const only = process.env['ONLY'];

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
  const prepared = runs.map((run) => storeStep(run, only ? [only] : undefined));
  for (const { store, version } of runs) {
    const { server } = stores[store];
    if (server !== 'emulated' && version !== undefined) await server.executable(version, console.log);
  }
  return prepared;
}
