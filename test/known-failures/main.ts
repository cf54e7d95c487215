/** Runs the known failing seeds of the simulation. A seed fails here if it passes, or fails in another way. */
import { replayCommand } from '../simulation/search/replay-command.ts';
import { runSeed } from '../simulation/search/run-seed.ts';
import { compareWith } from './compare.ts';
import { simulatedSeeds } from './seeds.ts';

const verdicts = {
  known: 'fails as expected',
  passes:
    'passes now. Delete it from test/known-failures/seeds.ts, and make it a regression test if a fix explains that',
  differs: 'fails in another way',
};

let failed = 0;
for (const entry of simulatedSeeds) {
  const { violations } = await runSeed(entry.seed);
  const failures = violations.map(({ rule, message }) => `${rule}: ${message}`);
  const verdict = compareWith(entry, failures);
  console.log(`seed ${entry.seed} ${verdicts[verdict]}`);
  if (verdict === 'known') continue;
  failed++;
  for (const line of [...failures, `${replayCommand(entry.seed)} --whole`]) console.log(`  ${line}`);
}
console.log(`\n${simulatedSeeds.length - failed} passed, ${failed} failed`);
process.exitCode = failed === 0 ? 0 : 1;
