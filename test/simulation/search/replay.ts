/**
 * `node test/simulation/search/replay.ts SEED [--whole] [--guard] [--no-hazards]` replays a seed and prints its trace.
 * A failing seed is first shrunk to the faults that matter, unless `--whole` is given. `--no-hazards` runs a seed
 * without its hazard or absence.
 */
import { parseArgs } from 'node:util';

import { renderTrace } from './render-trace.ts';
import { runSeed } from './run-seed.ts';
import { shrink } from './shrink.ts';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  allowNegative: true,
  options: {
    whole: { type: 'boolean', default: false },
    guard: { type: 'boolean', default: false },
    hazards: { type: 'boolean', default: true },
  },
});
const seed = Number(positionals[0]) * (values.guard ? -1 : 1);
if (!Number.isInteger(seed)) throw new RangeError('the first argument must be a seed');

const options = { hazards: values.hazards };
const outcome = await runSeed(seed, options);
const isFailing = outcome.violations.length > 0;
const {
  outcome: shown,
  kept,
  runs,
} = isFailing && !values.whole ? await shrink(outcome, options) : { outcome, kept: outcome.happened, runs: 0 };
console.log(renderTrace(shown.world.trace.lines));
console.log(
  `\nseed ${seed}, trace ${outcome.hash}, ${outcome.end}; ${kept.size} of ${outcome.happened.size} faults shown after ${runs} attempts`,
);
for (const { rule, at, message } of shown.violations) console.log(`${rule} at ${(at / 1000).toFixed(3)} s: ${message}`);
process.exitCode = isFailing ? 1 : 0;
