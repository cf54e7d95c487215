/** Runs the known failing seeds of the simulation. A seed fails here if it passes, or fails in another way. */
import { catalog } from '../simulation/scenarios/catalog.ts';
import { runScenario } from '../simulation/scenarios/run-scenario.ts';
import { replayCommand } from '../simulation/search/replay-command.ts';
import { runSeed } from '../simulation/search/run-seed.ts';
import { compareWith } from './compare.ts';
import { type KnownFailure, scenarioSeeds, simulatedSeeds } from './seeds.ts';

const verdicts = {
  known: 'fails as expected',
  passes:
    'passes now. Delete it from test/known-failures/seeds.ts, and make it a regression test if a fix explains that',
  differs: 'fails in another way',
};

let passed = 0;
let failed = 0;
for (const entry of simulatedSeeds) {
  const { violations } = await runSeed(entry.seed);
  report(`seed ${entry.seed}`, entry, violations, [`${replayCommand(entry.seed)} --whole`]);
}
for (const entry of scenarioSeeds) {
  const scenario = catalog.find(({ number }) => number === entry.scenario);
  if (!scenario) throw new Error(`There is no scenario ${entry.scenario}.`);
  const { stage, failures } = await runScenario(scenario, { seed: entry.seed, store: entry.store });
  report(`scenario ${entry.scenario} on ${entry.store}`, entry, stage.oracles.violations, failures);
}
console.log(`\n${passed} passed, ${failed} failed`);
process.exitCode = failed === 0 ? 0 : 1;

/** `details` are printed only if the verdict is not the expected one. */
function report(
  name: string,
  entry: KnownFailure,
  violations: readonly { readonly rule: string; readonly message: string }[],
  details: readonly string[],
): void {
  const failures = violations.map(({ rule, message }) => `${rule}: ${message}`);
  const verdict = compareWith(entry, failures);
  console.log(`${name} ${verdicts[verdict]}`);
  if (verdict === 'known') {
    passed++;
    return;
  }
  failed++;
  for (const line of [...failures, ...details]) console.log(`  ${line}`);
}
