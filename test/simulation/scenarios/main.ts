/**
 * `node test/simulation/scenarios/main.ts` runs every scenario with three seeds on Arc, and with one of them on the
 * other stores. `ONLY=20` selects a row and `SEED=2,3` the seeds. `STORE=Etcd` runs one store with all seeds.
 * `--core` runs each scenario only on the stores that `make test` uses.
 */
import { isDeepStrictEqual, parseArgs } from 'node:util';

import type { StoreType } from '../world/world.ts';
import { catalog } from './catalog.ts';
import { coreStores } from './core-runs.ts';
import { runScenario, type Outcome } from './run-scenario.ts';
import { isSelected, runsOn, type Scenario } from './scenario.ts';

const { values } = parseArgs({ options: { core: { type: 'boolean' } } });
const seeds = (process.env['SEED'] ?? '1,2,3').split(',').map(Number);
const onlyStore = process.env['STORE'];
const stores = (['Arc', 'Etcd', 'Vault', 'Nats'] as const).filter((store) => (onlyStore ?? store) === store);
/** The number of trace lines to print before a failure. */
const contextLines = Number(process.env['LINES'] ?? 60);

const chosen = catalog.filter(isSelected);
let passed = 0;
let failed = 0;
for (const [index, scenario] of chosen.entries()) {
  for (const store of stores) {
    if (!runsOn(scenario, store)) continue;
    if (values.core && !coreStores(scenario).includes(store)) continue;
    const isBrief = store !== 'Arc' && onlyStore === undefined;
    // Rotate through the seeds.
    await runWith(scenario, store, isBrief ? seeds.slice(index % seeds.length).slice(0, 1) : seeds);
  }
}
console.log(`\n${passed} passed, ${failed} failed`);
process.exitCode = failed === 0 ? 0 : 1;

async function runWith(scenario: Scenario, store: StoreType, selectedSeeds: readonly number[]): Promise<void> {
  const startedAt = performance.now();
  const outcomes: Outcome[] = [];
  for (const seed of selectedSeeds) outcomes.push(await runScenario(scenario, { seed, store }));
  const failures = [...outcomes.filter((outcome) => outcome.failures.length > 0), ...differing(outcomes)];
  passed += outcomes.length - failures.length;
  failed += failures.length;
  const took = `${((performance.now() - startedAt) / 1000).toFixed(1)} s`;
  const deletes = outcomes.map(({ stage }) => stage.world.store.removals.length).join('/');
  const mark = failures.length === 0 ? 'ok    ' : 'FAILED';
  console.log(
    `${mark} ${store.padEnd(4)} ${scenario.number.padEnd(3)} ${scenario.title} (${deletes} DELETEs, ${took})`,
  );
  for (const outcome of failures) explain(scenario.number, store, outcome);
}

/** The runs whose final state differs from that of the first seed. */
function differing([first, ...others]: readonly Outcome[]): readonly Outcome[] {
  return others.flatMap((outcome) => {
    if (first?.end === undefined || outcome.end === undefined || isDeepStrictEqual(first.end, outcome.end)) return [];
    const ends = `${JSON.stringify(outcome.end)}, but the first seed gave ${JSON.stringify(first.end)}`;
    return { ...outcome, failures: [`the final state is ${ends}`] };
  });
}

function explain(number: string, store: StoreType, { stage: { world }, failures }: Outcome): void {
  const { lines } = world.trace;
  const at = lines.findIndex(({ who }) => who === 'scenario' || who === 'oracle');
  const end = at < 0 ? lines.length : at + 5;
  console.log(`\n  ONLY=${number} STORE=${store} SEED=${world.seed} node test/simulation/scenarios/main.ts`);
  for (const line of lines.slice(Math.max(end - contextLines, 0), end))
    console.log(`  ${(line.at / 1000).toFixed(3).padStart(9)}  ${line.who.padEnd(22)} ${line.what.slice(0, 220)}`);
  for (const failure of failures) console.log(`  FAILED: ${failure}`);
  console.log(`  final status: ${JSON.stringify(world.status, null, 1).replaceAll(/\n\s*/g, ' ').slice(0, 4_000)}\n`);
}
