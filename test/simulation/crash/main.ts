/**
 * `node test/simulation/crash/main.ts [--every] [--brief] [--most=400] [--only=5] [--store=Etcd] [--seed=1]`
 *
 * Runs the first scenario of each row as a baseline, and then once for each crash point of each effect. Equivalent
 * points run once. The rows are divided among the stores, unless `--store` names one.
 *
 * - `--every` runs every scenario.
 * - `--brief` also merges points between the same two effects, which differ only in when the next operator starts.
 * - `--most` limits the number of crashes, spread evenly.
 * - `--only=5 --crash=7.sending` draws one run, and `--crash=none` the baseline.
 */
import { parseArgs } from 'node:util';

import { Pool } from '../variations/pool.ts';
import { show } from '../variations/show.ts';
import { Tally } from '../variations/tally.ts';
import type { StoreType } from '../world/world.ts';
import {
  type CrashReport,
  crashScenarios,
  type CrashTask,
  firstScenarios,
  isComparable,
  runCrash,
  printTask,
  rowOf,
  storeOf,
} from './run-crash.ts';
import { parsePlan, printPlan } from './plan.ts';

const { values } = parseArgs({
  options: {
    every: { type: 'boolean', default: false },
    brief: { type: 'boolean', default: false },
    most: { type: 'string', default: 'Infinity' },
    only: { type: 'string' },
    store: { type: 'string' },
    seed: { type: 'string', default: '1' },
    crash: { type: 'string' },
  },
});
const seed = Number(values.seed);
const most = Number(values.most);
if (!(most > 0)) throw new RangeError('--most must be a positive number of crashes');
const rows = (values.only ?? '').split(',');
const named = crashScenarios.filter(({ number }) => rows.includes(number) || rows.includes(rowOf(number)));
const unnamed = values.every ? crashScenarios : firstScenarios;
const stores: readonly StoreType[] = ['Arc', 'Etcd'];
const store = stores.find((each) => each === values.store);
if (store === undefined && values.store !== undefined)
  throw new RangeError(`--store must be one of ${stores.join(', ')}`);
const chosen = (values.only === undefined ? unnamed : named).flatMap((scenario): CrashTask | readonly [] =>
  store === undefined || isComparable(scenario, store)
    ? { number: scenario.number, store: store ?? storeOf(scenario), seed, plan: [] }
    : [],
);
if (values.crash === undefined) await search();
else await replay(values.crash);

async function search(): Promise<void> {
  const pool = new Pool<CrashTask, CrashReport>(new URL('worker.ts', import.meta.url));
  const tally = new Tally();
  const crashes = await runAll(pool, tally, chosen);
  console.log(`${chosen.length} scenarios, ${crashes.length} distinct crash points (${tally.seconds} s)`);
  await runAll(pool, tally, spread(crashes, most));
  await pool.end();
  tally.end();
}

/** Returns the runs with one more crash, one for each group of equivalent points. */
async function runAll(
  pool: Pool<CrashTask, CrashReport>,
  tally: Tally,
  tasks: readonly CrashTask[],
): Promise<readonly CrashTask[]> {
  const distinct: CrashTask[] = [];
  await pool.run(tasks, (task, result) => {
    const failures = 'error' in result ? [result.error] : result.report.failures;
    tally.count(`scenario ${printTask(task)}`, failures, commandOf(task));
    if ('error' in result || failures.length > 0) return;
    const { ending, ...report } = result.report;
    const expected = task.expected ?? ending;
    const points = report.points.map((point) => (values.brief ? { ...point, moment: point.effects } : point));
    // Among equivalent points, keep the last, at which the operator has the most state to lose.
    for (const { effect, point } of new Map(points.map((each) => [each.moment, each])).values())
      distinct.push({ ...task, expected, plan: [...task.plan, { effect, point }] });
  });
  return distinct;
}

/** At most `limit` items, spread evenly. */
function spread<T>(all: readonly T[], limit: number): readonly T[] {
  const share = Math.min(limit / all.length, 1);
  return all.filter((_, index) => Math.floor((index + 1) * share) > Math.floor(index * share));
}

async function replay(crash: string): Promise<void> {
  for (const task of chosen) {
    const baseline = await runCrash(task);
    if (crash === 'none') show(baseline);
    else show(await runCrash({ ...task, plan: parsePlan(crash), expected: baseline.ending }));
  }
}

function commandOf({ number, store: type, plan }: CrashTask): string {
  const crash = plan.length === 0 ? 'none' : printPlan(plan);
  return `node test/simulation/crash/main.ts --only=${number} --store=${type} --seed=${seed} --crash=${crash}`;
}
