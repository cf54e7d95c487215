import { streamSettingsOf, verifiedSettings } from '../../../src/stores/nats/movable.ts';
import { Seeded } from '../../simulation/engine/seeded.ts';
import { drawStreams } from './draw-streams.ts';
import type { StreamPlan } from './draw-streams.ts';

/** `crash`: a pod is killed and returns. `loss`: the last pod is killed, and the StatefulSet is scaled down past it. */
export type Operation = 'crash' | 'loss' | 'scale' | 'rollout' | 'restart';

/** The cluster of a seed, and what happens to it. */
export interface Setting {
  /** The minor version of NATS, such as 15. */
  readonly minor: number;
  readonly servers: number;
  /** The size after `scale`. */
  readonly target: number;
  readonly operations: readonly Operation[];
  /** The ordinal of the pod that `crash` or `loss` kills. */
  readonly victim: number | undefined;
  /** The share of each server's storage that is taken before the clients start. */
  readonly fill: { readonly share: number; readonly by: 'bytes' | 'reservations' };
  readonly hasUniqueTag: boolean;
  /** A client creates a stream every second during `scale`. */
  readonly createsStreams: boolean;
}

export interface Plan extends Setting {
  readonly streams: readonly StreamPlan[];
  /** Every pod returns empty from a restart. */
  readonly usesEmptyDir?: boolean;
}

/** Higher seeds run without PVCs. */
const lastSeedWithPvcs = 100_000;

/** Everything that a seed decides. The timing of the servers, and where they move a stream, differ between runs. */
export function drawPlan(seed: number, version: string): Plan {
  const seeded = new Seeded(seed);
  const random = seeded.fork('setting');
  const failure = random.pick(['none', 'none', 'crash', 'loss'] as const);
  const servers = failure === 'loss' ? 5 : random.pick([4, 4, 5]);
  const later = (['scale', 'rollout', 'restart'] as const)
    .map((operation) => ({ operation, order: random.fraction() }))
    .filter(({ operation }) => operation === 'scale' || random.chance(0.5))
    .toSorted((a, b) => a.order - b.order)
    .map(({ operation }) => operation);
  const setting: Setting = {
    minor: Number(version.split('.')[1]),
    servers,
    target: 3,
    // The failure comes first, while the plan still knows which pod holds what.
    operations: failure === 'none' ? later : [failure, ...later],
    victim: { none: undefined, crash: random.integer(0, servers - 1), loss: servers - 1 }[failure],
    fill: { share: random.pick([0, 0.2, 0.2, 0.7]), by: random.pick(['bytes', 'reservations']) },
    hasUniqueTag: random.chance(0.1),
    createsStreams: random.chance(0.15),
  };
  if (seed > lastSeedWithPvcs) return withoutPvcs(setting, seeded.fork('streams'));
  return { ...setting, streams: drawStreams(seeded.fork('streams'), setting) };
}

/** Three servers, and only the streams for which the guard lets a pod return empty. */
function withoutPvcs(drawn: Setting, random: Seeded): Plan {
  const operations = ['rollout', 'restart'] as const;
  const setting = { ...drawn, servers: 3, operations, victim: undefined, hasUniqueTag: false };
  const streams = drawStreams(random, setting)
    .filter(({ config }) => config.retention !== 'interest')
    .filter(({ config }) => streamSettingsOf(config).every(([name]) => verifiedSettings.has(name)))
    .map((stream) => ({
      ...stream,
      on: [0, 1, 2],
      config: { ...stream.config, num_replicas: 3, placement: undefined },
      consumers: stream.consumers.map((each) =>
        each.pace === 'watcher' ? each : { ...each, config: { ...each.config, num_replicas: 3 } },
      ),
    }));
  return { ...setting, streams, usesEmptyDir: true };
}

export function describeSetting(plan: Plan): string {
  const { servers, target, operations, victim, fill, hasUniqueTag, createsStreams, streams } = plan;
  const steps = operations.map((step) => {
    if (step === 'scale') return `scale to ${target}${createsStreams ? ' while streams are created' : ''}`;
    return step === 'crash' || step === 'loss' ? `${step} of arc-${victim}` : step;
  });
  const cluster = [
    `${servers} servers${hasUniqueTag ? ' with unique_tag' : ''}${plan.usesEmptyDir ? ' on emptyDir' : ''}`,
    `${fill.share * 100}% full of ${fill.by}`,
    `${streams.length} streams`,
    `${streams.flatMap(({ consumers }) => consumers).length} consumers`,
  ];
  return `${cluster.join(', ')}: ${steps.join(', ')}`;
}

export function describeStream({ config: { name, ...config }, on, consumers }: StreamPlan): string {
  const readers = consumers.map(({ pace, config: own }) => `${pace} ${JSON.stringify(own)}`);
  return [name, `on ${on?.join(',') ?? 'any'}`, JSON.stringify(config), ...readers].join(' ');
}
