/** Runs seeded histories with and without the operator, and fails if a guarded twin ends worse. See README.md. */
import { setMaxListeners } from 'node:events';
import { availableParallelism } from 'node:os';
import { resolve } from 'node:path';
import { inspect, parseArgs } from 'node:util';

import { seedsIn } from '../e2e/nats-search/tally.ts';
import { compareWith } from '../known-failures/compare.ts';
import { twinSeeds } from '../known-failures/seeds.ts';
import { type Cluster, startCluster } from './cluster.ts';
import { drawHistory } from './draw/history.ts';
import { describeHistory } from './history.ts';
import type { Judgement, Outcome } from './judge/judge.ts';
import { runSeed } from './run-seed.ts';
import { StartGate } from './start-gate.ts';
import { Timeline } from './timeline.ts';

const { values: options } = parseArgs({
  options: {
    seeds: { type: 'string', default: '1-14' },
    product: { type: 'string', default: resolve(import.meta.dirname, '../..') },
    jobs: { type: 'string', default: String(Math.min(7 * availableParallelism(), 20)) },
    list: { type: 'boolean', default: false },
    show: { type: 'boolean', default: false },
  },
});
if (!/^[1-9]\d*$/.test(options.jobs)) throw new RangeError(`JOBS must be a positive integer, not ${options.jobs}`);
const seeds = [...new Set(seedsIn(options.seeds))];

if (options.list) for (const seed of seeds) console.log(`seed ${seed}: ${describeHistory(drawHistory(seed))}`);
else await runAll();

async function runAll(): Promise<void> {
  const cluster = await startCluster(resolve(options.product));
  setMaxListeners(0, cluster.signal);
  const counts = { better: 0, equal: 0, worse: 0, known: 0, unjudged: 0 };
  const gate = new StartGate(cluster.bed.kube);
  const queue = seeds.values();
  const workers = seeds.slice(0, Number(options.jobs)).map(async () => {
    for (const seed of queue) {
      await gate.pass();
      if (cluster.signal.aborted) return;
      counts[await runAndPrint(cluster, seed)]++;
    }
  });
  await Promise.all(workers);
  if (cluster.signal.aborted) return;
  await cluster.bed.stop();
  const { better, equal, worse, known, unjudged } = counts;
  console.log(
    `Twins: ${better} better, ${equal} equal, ${worse} worse, ${known} known to be worse, ${unjudged} not judged`,
  );
  console.log(`${better + equal + known} passed, ${worse + unjudged} failed`);
  process.exitCode = worse + unjudged === 0 ? 0 : 1;
}

async function runAndPrint(cluster: Cluster, seed: number): Promise<Judgement['verdict'] | 'known' | 'unjudged'> {
  const history = drawHistory(seed);
  const timeline = new Timeline();
  try {
    const { verdict, reasons, guarded, plain, commands, restarts } = await runSeed(cluster, seed, history, timeline);
    console.log(`seed ${seed}: ${[`${verdict} after ${timeline.now}s`, ...reasons].join(', ')}`);
    console.log(`  ${describeHistory(history)}`);
    console.log(`  guarded: ${describeOutcome(guarded)}\n  plain:   ${describeOutcome(plain)}`);
    for (const command of commands) console.log(`  ran: ${command}`);
    if (guarded.acceptedRisk !== undefined) console.log(`  accepted: ${guarded.acceptedRisk}`);
    if (restarts.length > 0) console.log(`  the operator restarted at ${restarts.join('s, ')}s`);
    if (verdict === 'worse' || options.show) console.log(`${timeline.toString()}\n`);
    return isKnown(seed, verdict === 'worse' ? reasons : []) ? 'known' : verdict;
  } catch (error) {
    if (!cluster.signal.aborted)
      console.log(
        `seed ${seed}: not judged\n  ${describeHistory(history)}\n${inspect(error)}\n${timeline.toString()}\n`,
      );
    return 'unjudged';
  }
}

/** Whether the seed fell short only in the way that is listed for it. Prints the result of a listed seed. */
function isKnown(seed: number, shortfalls: readonly string[]): boolean {
  const entry = twinSeeds.find((each) => each.seed === seed);
  if (!entry) return false;
  const comparison = compareWith(entry, shortfalls);
  const results = {
    known: `is worse, as expected. ${entry.reason}`,
    passes: 'is not worse. If that repeats, delete it from test/known-failures/seeds.ts.',
    differs: 'is worse in another way.',
  };
  console.log(`Known seed ${seed} ${results[comparison]}`);
  return comparison === 'known';
}

function describeOutcome({ isServing, isUpdated, isReady, kept, lost, outage, excused, idle }: Outcome): string {
  const states = Object.entries({ serving: isServing, updated: isUpdated, Ready: isReady });
  const words = states.map(([state, holds]) => (holds ? state : `not ${state}`));
  const down = `down for ${outage}s${excused > 0 ? ` (${excused}s excused)` : ''}`;
  const stillness = idle > 0 ? [`stood still for ${idle}s`] : [];
  return [...words, `${kept.length} writes kept`, `${lost.length} lost`, down, ...stillness].join(', ');
}
