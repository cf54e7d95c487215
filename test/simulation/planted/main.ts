/**
 * `node test/simulation/planted/main.ts [--only=NAME] [--by=seed] [--limit=240]`
 *
 * Plants each defect in its own copy of the operator, and prints which search found it, where, and how quickly. A
 * defect fails if it is stale, or if `make test` would not find it. Those of the scale-down guard send no removal, and are
 * left to the extended lane.
 *
 * - `--only` selects the defects whose name contains the text.
 * - `--by` selects one search: scenario, seed, exhaustive, crash or guarded. Then any finding passes.
 * - `--limit` is the time limit per defect, in seconds.
 */
import { availableParallelism } from 'node:os';
import { parseArgs } from 'node:util';

import { DamagedCopy } from './damaged-copy.ts';
import { defects } from './defects/all.ts';
import { type Catch, hunt } from './hunt.ts';
import type { Search } from './searches.ts';

const { values } = parseArgs({
  options: {
    only: { type: 'string', default: '' },
    by: { type: 'string' },
    limit: { type: 'string', default: '240' },
  },
});
const limit = Number(values.limit) * 1000;
if (!(limit > 0)) throw new RangeError('--limit must be a positive number of seconds');
const chosen = defects.filter(({ name }) => name.includes(values.only));
if (chosen.length === 0) throw new RangeError(`no defect matches ${values.only}`);

process.on('exit', () => DamagedCopy.removeAll());
for (const [signal, number] of [
  ['SIGINT', 2],
  ['SIGTERM', 15],
  ['SIGHUP', 1],
] as const)
  process.on(signal, () => process.exit(128 + number));

const catches: Catch[] = [];
const waiting = [...chosen];
const work = async (): Promise<void> => {
  for (let defect = waiting.shift(); defect; defect = waiting.shift()) {
    const caught = await hunt(defect, { limit, by: values.by });
    catches.push(caught);
    print(caught);
  }
};
await Promise.all(Array.from({ length: Math.min(availableParallelism(), chosen.length) }, work));

const missed = catches.filter(({ found }) => found === undefined || isLate(found.search));
for (const lane of ['core', 'extended'])
  console.log(`found by the ${lane} lane: ${catches.filter(({ found }) => found?.search.lane === lane).length}`);
const slowest = catches.toSorted((a, b) => b.seconds - a.seconds)[0];
if (slowest) console.log(`\nslowest: ${slowest.defect.name}, ${slowest.seconds.toFixed(1)} s`);
console.log(`\n${catches.length - missed.length} passed, ${missed.length} failed`);
process.exitCode = missed.length === 0 ? 0 : 1;

/** Name a scenario that finds such a defect in its `likely`, and the store in `scenarios/core-runs.ts`. */
function isLate({ lane }: Search): boolean {
  return lane === undefined && values.by === undefined;
}

function print({ defect: { name, why }, found, broken, seconds }: Catch): void {
  const took = `${seconds.toFixed(1).padStart(6)} s`;
  if (found) {
    console.log(
      `${isLate(found.search) ? 'LATE ' : 'found'}   ${took}  ${name.padEnd(44)} ${`${found.search.name} ${found.place}`.trim().padEnd(26)} ${found.what}`,
    );
    return;
  }
  console.log(broken === undefined ? `MISSED  ${took}  ${name}: ${why}` : `BROKEN  ${took}  ${name}: ${broken}`);
}
