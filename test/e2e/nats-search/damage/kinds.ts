/** The streams in which the search plants damage, and whether the servers' reports can show it. */
import { Seeded } from '../../../simulation/engine/seeded.ts';
import { SMALL_BLOCKS } from '../../../testbed/nats-blocks.ts';
import { hour } from '../stream-options.ts';

interface Kind {
  readonly name: string;
  readonly config: object;
  /** The first minor version that has its settings. */
  readonly since?: number;
  /** `hidden`: a documented limit. `none`: nothing is damaged, although the copies may differ. */
  readonly damage: 'visible' | 'hidden' | 'none';
  /** How many messages are published after the damage, which fills the stream. */
  readonly refill?: number;
  readonly hasVariedSizes?: true;
  /** How many messages each of its consumers has acknowledged. */
  readonly consumed?: readonly number[];
  /** The messages per second that clients then publish, all to one subject. */
  readonly rate: number;
}

const bucket = { max_msgs_per_subject: 1, discard: 'new', allow_rollup_hdrs: true };

const kinds: readonly Kind[] = [
  { name: 'stream', config: {}, damage: 'visible', rate: 4 },
  { name: 'stream at max_bytes', config: {}, damage: 'visible', refill: 55, rate: 0 },
  { name: 'stream at max_msgs', config: { max_msgs: SMALL_BLOCKS.messages }, damage: 'visible', refill: 35, rate: 0 },
  {
    name: 'stream of varied sizes at max_bytes',
    config: {},
    damage: 'visible',
    refill: 55,
    hasVariedSizes: true,
    rate: 0,
  },
  { name: 'bucket', config: bucket, damage: 'visible', rate: 40 },
  { name: 'bucket with a TTL', config: { ...bucket, max_age: hour }, damage: 'visible', rate: 40 },
  {
    name: 'bucket with a TTL for each key',
    config: { ...bucket, allow_msg_ttl: true },
    since: 11,
    damage: 'visible',
    rate: 40,
  },
  { name: 'work queue', config: { retention: 'workqueue' }, damage: 'visible', consumed: [10], rate: 4 },
  { name: 'interest stream', config: { retention: 'interest' }, damage: 'visible', consumed: [10, 80], rate: 4 },
  { name: 'work queue without a consumer', config: { retention: 'workqueue' }, damage: 'hidden', rate: 0 },
  { name: 'sourced work queue', config: { retention: 'workqueue' }, damage: 'none', rate: 0 },
];

/** Higher seeds plant damage. */
export const lastSeedWithoutDamage = 200_000;

export interface DamagePlan {
  readonly kind: Kind;
  /** The minor version of NATS. */
  readonly minor: number;
  readonly victim: string;
  /** The number of the block file that it loses. */
  readonly block: number;
  /** Of each message, in bytes. */
  readonly sizes: readonly number[];
}

/** Consecutive seeds take the kinds in turn. */
export function drawDamage(seed: number, version: string): DamagePlan {
  const random = new Seeded(seed).fork('damage');
  const minor = Number(version.split('.')[1]);
  const available = kinds.filter(({ since = 0 }) => since <= minor);
  const kind = available[(seed - lastSeedWithoutDamage - 1) % available.length] as Kind;
  const { messages, size } = SMALL_BLOCKS;
  const drawSize = () => (kind.hasVariedSizes ? random.integer(size / 2, (3 * size) / 2) : size);
  return {
    kind,
    minor,
    victim: `arc-${random.integer(0, 2)}`,
    // A full stream soon drops its first block anyway.
    block: kind.refill === undefined ? random.integer(1, 3) : 3,
    sizes: Array.from({ length: messages + (kind.refill ?? 0) }, drawSize),
  };
}

export function describeDamage({ kind, victim, block }: DamagePlan): string {
  return kind.damage === 'none' ? `${kind.name}, undamaged` : `${kind.name}: ${victim} loses block ${block}`;
}
