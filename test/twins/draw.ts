import { Seeded } from '../simulation/engine/seeded.ts';
import type { Action, Failure, History, Setup, Step } from './history.ts';

/** Seconds in which the client writes before the first step. */
const LEAD = 5;

/** Everything that a seed decides. The timing of the servers differs between runs. */
export function drawHistory(seed: number): History {
  const seeded = new Seeded(seed);
  const setup = drawSetup(seeded.fork('setup'));
  const failure = drawFailure(seeded.fork('failure'), setup);
  const change = drawChange(seeded.fork('change'), setup);
  const repair = drawRepair(seeded.fork('repair'), change, setup);

  const timing = seeded.fork('timing');
  const duration = () => timing.pick([10, 20, 40, 40, 70, 120]) + timing.integer(0, 4);
  const first = weighted(timing, { failure: 4, change: 3, both: 2 });
  const gap = timing.pick([2, 5, 8, 15, 35]);
  const failsAt = LEAD + (first === 'change' ? gap : 0);
  const changesAt = LEAD + (first === 'failure' && failure ? gap : 0);
  const passes = timing.chance(failure?.kind === 'credentials' ? 0.2 : 0.85);

  const steps: Step[] = [{ at: changesAt, ...change }];
  if (failure) steps.push({ at: failsAt, do: 'fail', failure });
  if (failure && passes) steps.push({ at: failsAt + duration(), do: 'recover', failure });
  if (repair) steps.push({ at: changesAt + timing.pick([5, 10, 20, 40, 70]), ...repair });
  return { setup, steps: steps.toSorted((a, b) => a.at - b.at) };
}

function drawSetup(random: Seeded): Setup {
  const store = drawStore(random);
  return {
    store,
    replicas: store.name === 'arc' ? 2 : random.pick([3, 3, 3, 3, 3, 3, 3, 5]),
    policy: weighted(random, { Parallel: 1, OrderedReady: 1 }),
    probe: weighted(random, { none: 1, process: 2, cluster: store.name === 'arc' ? 0 : 2 }),
    strategy: weighted(random, { RollingUpdate: 7, unpartitioned: 2, OnDelete: 1 }),
    minReadySeconds: random.pick([0, 0, 0, 10]),
    storage: weighted(random, { pvc: 8, emptyDir: 1, emptyDirBesidePvc: 1 }),
    secretDelay: random.pick([0, 20, 40]),
  };
}

function drawStore(random: Seeded): Setup['store'] {
  const name = weighted(random, { etcd: 5, nats: 3, arc: 2 });
  switch (name) {
    case 'etcd':
      return {
        name,
        tls: random.chance(0.5),
        clientKeepsOldCa: random.chance(0.5),
        operatorKeepsOldCa: random.fork('operator').chance(0.3),
        startup: weighted(random, { fixedList: 3, sample: 1 }),
        leader: random.integer(0, 2),
      };
    case 'nats':
      return { name, memoryStream: random.chance(0.5) };
    case 'arc':
      return {
        name,
        writers: random.pick([1, 3] as const),
        generation: weighted(random, { A: 2, B: 1 }),
        compactor: random.chance(0.6),
      };
  }
}

function drawFailure(random: Seeded, setup: Setup): Failure | undefined {
  const { store } = setup;
  const ofStore = store.name === 'etcd' ? { quota: 1, credentials: store.tls ? 8 : 0 } : { quota: 0, credentials: 2 };
  const kind = weighted(random, { none: 2, crash: 4, hang: 2, badConfig: 4, fullDisk: 2, lostNode: 1, ...ofStore });
  if (kind === 'none') return undefined;
  if (kind === 'quota') return { kind };
  if (kind === 'credentials') return { kind, secret: weighted(random, { same: 1, new: 1 }) };
  // A ConfigMap is shared, so it tends to reach more pods.
  const count = random.pick(kind === 'badConfig' ? [1, 2, 2, Infinity, Infinity] : [1, 1, 1, 1, 2, Infinity]);
  return { kind, pods: somePods(random, setup, count) };
}

function drawChange(random: Seeded, setup: Setup): Action {
  const { store, replicas } = setup;
  const kind = weighted(random, {
    good: 6,
    crashing: 3,
    hanging: 2,
    neverReady: 1,
    renaming: 1,
    starved: { etcd: 1, nats: 3, arc: 0 }[store.name],
    otherDirectory: 2,
    newClaim: 1,
    drain: 4,
    scale: 1,
  });
  if (kind === 'drain') return { do: kind, pods: somePods(random, setup, random.pick([1, 2, Infinity])) };
  if (kind === 'scale') return { do: kind, replicas: replicas + (replicas > 3 ? -1 : 1) * random.integer(1, 2) };
  return { do: 'release', release: 1, template: kind };
}

function drawRepair(random: Seeded, change: Action, { replicas }: Setup): Action | undefined {
  const kind = weighted(random, { none: 4, revert: 3, fix: 3 });
  if (change.do === 'scale' && kind === 'revert') return { do: 'scale', replicas };
  if (change.do !== 'release' || kind === 'none') return undefined;
  return { do: 'release', release: kind === 'revert' ? 0 : 2, template: 'good' };
}

/** In random order. */
function somePods(random: Seeded, { store, replicas }: Setup, count: number): readonly string[] {
  const sets =
    store.name === 'arc'
      ? { 'arc-writer': store.writers, 'arc-reader': replicas, 'arc-compactor': Number(store.compactor) }
      : { [store.name]: replicas };
  return Object.entries(sets)
    .flatMap(([set, length]) => Array.from({ length }, (_, ordinal) => `${set}-${ordinal}`))
    .map((pod) => ({ pod, order: random.fraction() }))
    .toSorted((a, b) => a.order - b.order)
    .slice(0, count)
    .map(({ pod }) => pod);
}

function weighted<T extends string>(random: Seeded, weights: Readonly<Record<T, number>>): T {
  const choices = Object.keys(weights) as T[];
  return random.pick(choices.flatMap((choice) => Array.from({ length: weights[choice] }, () => choice)));
}
