import type { Seeded } from '../engine/seeded.ts';
import type { SetOptions, WorldOptions } from '../world/world.ts';
import type { Fault } from './fault.ts';
import { drawAbsence, drawHazard } from './faults.ts';

/** The initial state of a run, and how many faults it gets. */
export interface Shape {
  readonly world: WorldOptions;
  readonly operators: number;
  /** Whether the operators use leader election. Otherwise all of them are active. */
  readonly elects: boolean;
  /** The length of the fault phase in milliseconds. */
  readonly faultDuration: number;
  /** The number of general faults and user actions. */
  readonly events: number;
  /** The number of changes to `spec.replicas`. */
  readonly sizes: number;
  /** The number of real or apparent disk losses. */
  readonly disks: number;
  /** The number of scale-downs that are reverted or meet a pod without a member. */
  readonly scalings: number;
  /** The number of drains, rollouts and faults of the disruption guard. */
  readonly disruptions: number;
  /** The number of stream faults. */
  readonly streams: number;
  /** A situation in which stopping a pod, or removing a member, does harm. */
  readonly hazard?: Fault;
}

/** Seeds from this one on use NATS, so that the others keep their history. */
export const firstNatsSeed = 1_000_000_000;

/** Negative seeds enable the disruption guard, so that the others keep their history. */
export function shapeOf(seed: number, random: Seeded): Shape {
  const usual = unguardedShapeOf(seed, random);
  const shape = Math.abs(seed) < firstNatsSeed ? usual : withNats(usual, random.fork('nats'));
  if (seed >= 0) return shape;
  const forked = random.fork('guard');
  const { world } = shape;
  const disruptionGuard = { evictions: true, rollouts: forked.chance(0.8), spareVoters: forked.pick([0, 0, 0, 0, 1]) };
  return {
    ...shape,
    world: { ...world, spec: { ...world.spec, disruptionGuard } },
    // Fewer faults over a longer time: the guard promises nothing about a fault that the operator has yet to notice.
    faultDuration: forked.between(60_000, 150_000),
    events: forked.integer(0, 5),
    sizes: Math.max(shape.sizes, forked.integer(0, 1)),
    disruptions: forked.integer(4, 8),
  };
}

/** Half of the guarded seeds get a hazard, and fewer other faults, which would keep it from arising. */
export function withHazard(shape: Shape, random: Seeded): Shape {
  if (shape.disruptions === 0 || random.chance(0.5)) return shape;
  const hazard = drawHazard(shape.world, random);
  const disruptionGuard = { evictions: true, rollouts: true, spareVoters: 0 };
  const world = { ...shape.world, spec: { ...shape.world.spec, disruptionGuard } };
  const some = (count: number): number => (random.chance(0.3) ? Math.min(count, 2) : 0);
  return {
    ...shape,
    world: hazard.prepare?.(world, random) ?? world,
    hazard,
    faultDuration: random.between(100_000, 200_000),
    events: some(shape.events),
    sizes: some(shape.sizes),
    disks: some(shape.disks),
    scalings: some(shape.scalings),
    disruptions: some(shape.disruptions),
  };
}

/**
 * A quarter of the seeds without the guard get a member that is absent but not dead. They last several delays, and have
 * fewer other faults. The store's pods do not leave it when they stop.
 */
export function withAbsence(shape: Shape, random: Seeded): Shape {
  if (shape.disruptions > 0 || random.chance(0.75)) return shape;
  const { world } = shape;
  const absence = drawAbsence(world, random);
  const delay = random.pick([10, 20, 20, 30, 45]);
  const operators = random.pick([1, 2, 2]);
  const removal = { ...world.spec?.removal, delay: `${delay}s`, maxPerHour: random.chance(0.1) ? 2 : 16 };
  const usual = { ...world, spec: { ...world.spec, removal }, settings: { ...world.settings, leaves: false } };
  const some = (count: number): number => (random.chance(0.4) ? Math.min(count, 3) : 0);
  return {
    ...shape,
    world: absence.prepare?.(usual) ?? usual,
    hazard: absence,
    operators,
    elects: operators > 1,
    faultDuration: 50_000 + random.between(3, 5) * delay * 1000,
    events: some(shape.events),
    sizes: some(shape.sizes),
    disks: some(shape.disks),
    scalings: some(shape.scalings),
  };
}

/** One StatefulSet that keeps its data, and time enough for an evacuation. */
function withNats(shape: Shape, random: Seeded): Shape {
  const { seed, spec: { admin = {} } = {}, lag = {}, release = '1.37' } = shape.world;
  return {
    ...shape,
    world: {
      seed,
      lag,
      release,
      store: 'Nats',
      sets: [{ name: 'arc', replicas: random.pick([3, 4, 5, 5, 5, 6]), parallel: random.chance(0.8) }],
      spec: { admin, removal: { delay: random.pick(['10s', '20s']), maxPerHour: 16 } },
      settings: { leaves: random.chance(0.7) },
      nats: {
        version: random.chance(0.1) ? '2.14.10' : '2.15.3',
        copyTime: random.pick([1_000, 8_000, 30_000]),
        listTime: random.pick([20, 20, 500, 1_500]),
      },
    },
    faultDuration: random.between(30_000, 120_000),
    sizes: random.pick([0, 1, 1, 2]),
    disks: 0,
    streams: random.integer(1, 4),
  };
}

/** Small clusters of one or two StatefulSets, in which faults are likely to interact. */
function unguardedShapeOf(seed: number, random: Seeded): Shape {
  // Every third seed uses etcd, and one in twelve Vault.
  const isEtcd = seed % 3 === 0;
  const generation = random.chance(0.3) ? 'B' : 'A';
  const lag = random.chance(0.4) ? random.between(5, 3_000) : 5;
  const forked = random.fork('lag');
  const drawn = () => (forked.chance(0.7) ? forked.between(0, 5) : forked.between(0, lag));
  const operators = random.pick([1, 1, 1, 1, 2, 2, 3]);
  const sets = setsOf(random, generation);
  // If the start scripts add no members, one StatefulSet bootstraps the cluster and only the operator adds pods.
  const isAnnounced = isEtcd && random.fork('announced').chance(0.3);
  const sizes = random.fork('sizes').pick([0, 0, 0, 1, 2]);
  const ofDisks = random.fork('disks');
  const disks = isEtcd && !isAnnounced ? ofDisks.pick([0, 0, 1, 1, 2, 3]) : 0;
  return {
    world: {
      seed,
      sets: isAnnounced
        ? sets.slice(0, 1).map((set) => ({ ...set, replicas: random.fork('founders').integer(1, 3) }))
        : sets,
      spec: {
        ...(disks > 0 &&
          ofDisks.chance(0.5) && {
            members: sets.map(({ name }) => ({ statefulSet: name, protectedOrdinals: [] })),
          }),
        admin: { pollInterval: random.pick(['10s', '30s', '60s', '60s']), removeTimeout: random.pick(['15s', '20s']) },
        removal: {
          delay: random.pick(['10s', '10s', '20s']),
          maxPerHour: 16,
          minVoters: random.pick([1, 1, 1, 2, 3]),
          ...(disks > 0 && ofDisks.chance(0.8) && { lostDisks: 'Remove' }),
        },
      },
      // Pods that leave the cluster and also lose their disks could destroy the store.
      settings: { leaves: random.chance(0.3) && disks === 0, leaveDelay: random.pick([500, 2_000]) },
      ...(isEtcd
        ? {
            store: 'Etcd',
            etcd: {
              ...etcdOf(random.fork('etcd')),
              startsAsExisting: disks > 0 && ofDisks.chance(0.3),
              ...(isAnnounced && { joins: 'announced', addsRemoved: false }),
            },
          }
        : Math.abs(seed) % 12 === 11
          ? { store: 'Vault', vault: { multiplier: random.fork('vault').pick([1, 5]) } }
          : { arc: { generation } }),
      lag: { watch: drawn, cache: drawn, controller: drawn },
      release: random.fork('release').pick(['1.36', '1.37']),
    },
    operators,
    elects: operators > 1 && random.chance(0.7),
    faultDuration: random.chance(0.7) ? random.between(10_000, 30_000) : random.between(30_000, 60_000),
    events: random.integer(3, 10),
    sizes: isAnnounced ? sizes + 1 : sizes,
    disks,
    scalings: random.fork('scalings').chance(isAnnounced ? 0.5 : 0.15) ? 1 : 0,
    disruptions: 0,
    streams: 0,
  };
}

/** Varies the password, whether new pods join as learners, and whether a removed member is added again. */
function etcdOf(random: Seeded): NonNullable<WorldOptions['etcd']> {
  return {
    joins: random.pick(['voting', 'voting', 'learning first', 'learning']),
    ...(random.chance(0.3) && { password: undefined }),
    addsRemoved: random.chance(0.3),
    overcounts: random.fork('overcounts').chance(0.3),
  };
}

function setsOf(random: Seeded, generation: 'A' | 'B'): readonly SetOptions[] {
  const parallel = random.chance(0.5);
  const grace = random.pick([5, 30]);
  // Covers ordinals of one and two digits, and a second StatefulSet whose name is a prefix of the first one's IDs.
  const range = random.chance(0.3) ? { start: random.integer(7, 10) } : {};
  const first: SetOptions = { name: 'arc', replicas: random.pick([3, 3, 3, 4, 4, 5]), parallel, grace, ...range };
  if (generation === 'A' && random.chance(0.6)) return [first];
  return [
    first,
    {
      name: random.pick(['arc-reader', 'arc-1']),
      ...range,
      role: 'reader',
      replicas: random.pick([1, 1, 2, 3]),
      parallel,
      grace,
      keepsData: random.chance(0.6),
    },
  ];
}
