import { Seeded } from '../../engine/seeded.ts';
import { Oracles } from '../../oracles/oracles.ts';
import { Progress } from '../../oracles/progress/progress.ts';
import { delayOf } from '../../oracles/progress/work.ts';
import { World, type WorldOptions } from '../../world/world.ts';
import { draw } from '../faults.ts';
import { mostSteps, type Run } from '../run.ts';
import { type Job, jobs } from './jobs.ts';
import { type Recurring, recurring, startOperator } from './recurring.ts';

/** Seeds from this one on have faults that never stop, so that the others keep their history. */
export const firstLastingSeed = 2_000_000_000;

/** Longer than any job with all its deadlines. Milliseconds. */
const patience = 2 * 3_600_000;

/** Runs one job under up to three recurring faults, until it is finished or has called for the user. */
export async function runLasting(seed: number, only: ReadonlySet<number> | undefined): Promise<Run> {
  const random = new Seeded(seed).fork('lasting');
  const job = draw(jobs, random);
  const world = new World(optionsOf(seed, job, random.fork('shape')));
  const oracles = new Oracles(world);
  world.timeline.mostSteps = mostSteps;
  if (job.isGuarded) world.kubernetes.rolloutPolicy.install();
  await world.formed();
  world.apply();
  for (let left = random.integer(1, 2); left > 0; left--) startOperator(world, random);
  await world.pass(random.between(20_000, 40_000));
  const progress = new Progress(world, (rule, message) => void (oracles.isBroken || oracles.fail(rule, message)));
  const faults = Array.from({ length: random.pick([1, 1, 2, 3]) }, () => draw(job.faults ?? recurring, random));
  const happened = new Set([...faults.keys()].filter((number) => only?.has(number) ?? true));
  keepStriking(
    world,
    job,
    faults.filter((_, number) => happened.has(number)),
    random.fork('faults'),
  );
  note(world, job.name);
  await job.begin(world, random.fork('job'));
  await world.timeline.run(world.now + 40_000, () => oracles.isBroken);
  const hasEnded = await world.until(() => oracles.isBroken || progress.end !== undefined, patience);
  if (!hasEnded) oracles.fail('L6', 'the job neither finishes nor reaches a deadline');
  return { world, oracles, happened, end: (oracles.isBroken ? undefined : progress.end) ?? 'violated' };
}

/** Nothing here limits a removal, and no pod leaves the store by itself. */
function optionsOf(seed: number, job: Job, random: Seeded): WorldOptions {
  const store = job.store ?? random.pick(['Arc', 'Arc', 'Etcd', 'Etcd', 'Vault', 'Nats']);
  const delay = random.pick(['10s', '30s', '60s', '60s', '60s', '2m', '5m', '10m']);
  return {
    seed,
    store,
    sets: [{ name: 'arc', replicas: 5, parallel: random.chance(0.7), grace: random.pick([5, 30]) }],
    settings: { leaves: false },
    release: random.pick(['1.36', '1.37']),
    spec: {
      admin: { pollInterval: random.pick(['10s', '30s', '60s']) },
      removal: { delay, maxPerHour: 16, ...(store === 'Etcd' && { lostDisks: 'Remove' }) },
      ...(job.isGuarded && { disruptionGuard: { evictions: true, rollouts: true } }),
    },
  };
}

/** Most pauses are healthy periods of 30 s or more, and shorter than the delay. */
function keepStriking(world: World, job: Job, faults: readonly Recurring[], random: Seeded): void {
  if (faults.length === 0) return;
  const pod = `arc-${random.integer(0, 2)}`;
  const long = Math.max(delayOf(world), 90_000);
  const [least, most] =
    job.pause ??
    random.pick<readonly [number, number]>([
      [32_000, 40_000],
      [35_000, 60_000],
      [5_000, 60_000],
      [long / 2, long],
    ]);
  const strike = (): void => {
    const fault = random.pick(faults);
    note(world, fault.name);
    world.timeline.after(fault.strike(world, random, pod) + random.between(least, most), strike);
  };
  world.timeline.after(random.between(0, least), strike);
}

function note({ counts, trace }: World, name: string): void {
  counts.add(name);
  trace.log('fault', name);
}
