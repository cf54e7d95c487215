/**
 * A seeded search on real NATS servers, for anything that the operator or the plugin could lose. `SEEDS=5` replays one seed
 * and `SEEDS=1-8,12` runs several. `NATS=2.12` selects a version, and `SHOW=1` prints every stream that was drawn.
 * Seeds above 100000 restart servers that have no PVC, and those above 200000 plant damage.
 */
import { afterAll, beforeAll, test } from '@jest/globals';

import { buildNats } from '../testbed/build/nats.ts';
import { installPlugin } from '../testbed/build/plugin-bundle.ts';
import { NATS_IMAGE } from '../testbed/nats-cluster.ts';
import { ConcurrencyLimiter } from './harness/run/concurrency-limiter.ts';
import { Scene } from './harness/scene.ts';
import { selectedVersion } from './harness/run/store-versions.ts';
import { Suite } from './harness/suite.ts';
import { describeDamage, drawDamage, lastSeedWithoutDamage } from './nats-search/damage/kinds.ts';
import { runDamage } from './nats-search/damage/run-damage.ts';
import { describeSetting, describeStream, drawPlan } from './nats-search/plan.ts';
import { runSeed } from './nats-search/run-seed.ts';
import { seedsIn, Tally } from './nats-search/tally.ts';

/** Milliseconds. It includes the wait for earlier seeds, and every step has its own deadline. */
const timeout = 6_000_000;
const version = selectedVersion('nats') ?? '2.15';
const limiter = new ConcurrencyLimiter();
const tally = new Tally();

let suite: Suite;
let plugin: string;

beforeAll(async () => {
  suite = await Suite.start({ [NATS_IMAGE]: await buildNats(version, console.error) });
  plugin = await installPlugin(suite.bed.run.folder('plugin'));
}, timeout);

afterAll(async () => {
  process.stderr.write(`NATS search: ${tally.summary}\n`);
  await suite.stop();
});

for (const seed of seedsIn(process.env['SEEDS'] || '20')) {
  const title = `NATS ${version}, seed ${seed}`;
  const run = async (scene: Scene) => {
    const startedAt = performance.now();
    const log = (line: string) =>
      void process.stderr.write(`${title}, ${Math.round((performance.now() - startedAt) / 1000)}s: ${line}\n`);
    if (seed > lastSeedWithoutDamage) {
      const damage = drawDamage(seed, version);
      log(describeDamage(damage));
      return runDamage(scene, damage, log);
    }
    const plan = drawPlan(seed, version);
    log(describeSetting(plan));
    if (process.env['SHOW']) plan.streams.map(describeStream).forEach(log);
    return runSeed(scene, plan, plugin, tally.observer(log));
  };
  const scenario = { title, store: 'nats', version, run, skipsSnapshots: true } as const;
  test.concurrent(title, async () => limiter.take(() => Scene.run(suite, `seed-${seed}`, scenario)), timeout);
}
