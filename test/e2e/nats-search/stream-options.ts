import type { Seeded } from '../../simulation/engine/seeded.ts';

/** In nanoseconds, as JetStream takes durations. */
export const hour = 3.6e12;

interface Stream {
  readonly name: string;
  readonly retention: string;
  /** The minor version of NATS. */
  readonly minor: number;
}

/** The optional settings of a plain stream. Each row applies to a stream with some chance, if its condition holds. */
function optionsOf({ name, retention, minor }: Stream): readonly (readonly [object, boolean?])[] {
  const isLimited = retention === 'limits';
  return [
    [{ description: 'drawn by the search', metadata: { owner: 'search' } }],
    [{ max_consumers: 10, consumer_limits: { max_ack_pending: 100 } }],
    [{ max_msgs: 40 }, isLimited],
    [{ max_msgs_per_subject: 5 }, isLimited],
    [{ discard: 'new', discard_new_per_subject: true, max_msgs_per_subject: 10_000, max_msgs: 100_000 }],
    [{ max_bytes: 2 ** 18, max_msg_size: 4096 }],
    [{ max_age: hour, duplicate_window: hour / 120 }],
    [{ compression: 's2' }],
    // A 2.10 server purges such a stream when it starts, which no operator can prevent.
    [{ first_seq: 1000 }, minor >= 11],
    [{ subject_transform: { src: `${name}.>`, dest: `${name}.stored.>` } }],
    [{ republish: { src: '>', dest: `republished.>` } }],
    [{ allow_direct: true }],
    [{ deny_delete: true, deny_purge: true }],
    [{ allow_msg_ttl: true }, minor >= 11],
    [{ allow_atomic: true }, minor >= 12],
  ];
}

/** Settings that the operator does not evacuate, because the clients of the search do not use what they enable. */
function unverifiedOf({ minor }: Stream): readonly object[] {
  if (minor < 12) return [{}];
  return [{ persist_mode: 'async' }, { allow_msg_schedules: true }, ...(minor >= 14 ? [{ allow_batched: true }] : [])];
}

export function drawOptions(random: Seeded, stream: Stream): object {
  if (stream.retention === 'limits' && random.chance(0.08)) return random.pick(unverifiedOf(stream));
  const drawn = optionsOf(stream).filter(([, applies = true]) => random.chance(0.2) && applies);
  return Object.fromEntries(drawn.flatMap(([option]) => Object.entries(option)));
}
