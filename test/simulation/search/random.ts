/**
 * `node test/simulation/search/random.ts [--seeds=5000] [--from=1] [--first] [--guard] [--nats] [--lasting]` runs seeds
 * on all cores. It prints how often each fault occurred, and a replay command for every violation. `--first` stops at the
 * first violation. `--from=today` uses up to 1,000 seeds derived from the date. `--guard` runs the negated seeds, which
 * enable the disruption guard. `--nats` uses the range of NATS seeds, and `--lasting` that of faults which never stop.
 * The last line is `N passed, N failed`.
 */
import { parseArgs } from 'node:util';

import { compareWith } from '../../known-failures/compare.ts';
import { simulatedSeeds } from '../../known-failures/seeds.ts';
import { Counts } from '../world/counts.ts';
import { absences } from './classes/absences.ts';
import { disruptions } from './classes/disruptions.ts';
import { hazards } from './classes/hazards.ts';
import { overlaps } from './classes/overlaps.ts';
import { bypassFault } from './classes/rollouts.ts';
import { streamFaults } from './classes/streams.ts';
import { jobs } from './lasting/jobs.ts';
import { recurring } from './lasting/recurring.ts';
import { firstLastingSeed } from './lasting/run-lasting.ts';
import { runSeeds, type Report } from './pool.ts';
import { replayCommand } from './replay-command.ts';
import { firstNatsSeed } from './shape.ts';
import { faults } from './faults.ts';

const { values } = parseArgs({
  options: {
    seeds: { type: 'string', default: '5000' },
    from: { type: 'string', default: '1' },
    first: { type: 'boolean', default: false },
    guard: { type: 'boolean', default: false },
    nats: { type: 'boolean', default: false },
    lasting: { type: 'boolean', default: false },
  },
});
if (values.lasting && (values.guard || values.nats)) throw new RangeError('--lasting draws its own stores and guards');
const range = values.lasting ? firstLastingSeed : values.nats ? firstNatsSeed : 0;
const day = 86_400_000;
const today = Math.floor(Date.now() / day) * 1_000;
const count = Number(values.seeds);
const from = (values.from === 'today' ? today : Number(values.from)) + range;
if (!Number.isInteger(count) || count < 1 || !Number.isInteger(from))
  throw new RangeError('--seeds and --from must be integers');

/** Milliseconds between progress lines. */
const interval = 20_000;
const startedAt = performance.now();
const counts = new Counts();
const ends = new Counts();
let [finished, failed, steps, lasted, reportedAt] = [0, 0, 0, 0, startedAt];

await runSeeds({ from, count, sign: values.guard ? -1 : 1 }, (report) => {
  finished++;
  steps += report.steps;
  lasted += report.lasted;
  counts.merge(report.counts);
  ends.add(report.end);
  if (isKnown(report)) console.log(`seed ${report.seed} fails as listed in test/known-failures/seeds.ts`);
  else if (report.violations.length > 0) {
    failed++;
    describe(report);
  }
  if (performance.now() - reportedAt > interval) {
    reportedAt = performance.now();
    console.log(`${finished} of ${count} seeds, ${failed} failed, ${rate()} seeds a second`);
  }
  return values.first && failed > 0 ? 'enough' : 'go on';
});

console.log('\nwhat happened:');
for (const [what, times] of counts.all) console.log(`  ${String(times).padStart(8)}  ${what}`);
console.log('how the seeds ended:');
for (const [end, times] of ends.all) console.log(`  ${String(times).padStart(8)}  ${end}`);
const never = expectedFaults()
  .filter(({ name }) => counts.of(name) === 0)
  .map(({ name }) => name);
if (never.length > 0) console.log(`never happened: ${never.join(', ')}`);
console.log(
  `${finished} seeds from ${from}, ${rate()} a second; ${steps} events in ${(lasted / 3_600_000).toFixed(1)} hours of virtual time`,
);
// A search of this length must have injected every fault, or it covers less than it claims.
if (finished >= 500) failed += never.length;
console.log(`\n${finished - failed} passed, ${failed} failed`);
process.exitCode = failed === 0 ? 0 : 1;

function expectedFaults(): readonly { readonly name: string }[] {
  if (values.lasting) return [...jobs, ...recurring];
  if (values.nats) return streamFaults;
  return values.guard ? [...disruptions, ...hazards, bypassFault] : [...faults, ...absences, ...overlaps];
}

function rate(): string {
  return (finished / ((performance.now() - startedAt) / 1000)).toFixed(1);
}

function describe({ seed, violations }: Report): void {
  for (const { rule, at, message } of violations.slice(0, 3))
    console.log(`seed ${seed}: ${rule} at ${(at / 1000).toFixed(3)} s: ${message}`);
  console.log(`  ${replayCommand(seed)}`);
}

/** `test/known-failures/main.ts` fails once such a seed passes. */
function isKnown({ seed, violations }: Report): boolean {
  const entry = simulatedSeeds.find((each) => each.seed === seed);
  const failures = violations.map(({ rule, message }) => `${rule}: ${message}`);
  return entry !== undefined && compareWith(entry, failures) === 'known';
}
