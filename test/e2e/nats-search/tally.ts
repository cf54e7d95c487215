import { streamSettingsOf, verifiedSettings } from '../../../src/stores/nats/movable.ts';
import type { StreamConfig } from './draw-streams.ts';
import type { ReadBack } from './read-back.ts';
import type { Observer } from './run-seed.ts';

/**
 * The seeds of the long lane, which also runs the oldest version. Those for it have no crash, in
 * which a 2.10 server can empty its copy of a sealed stream, as in seed 1.
 */
export const laneSeeds = {
  long: '1-40,100001-100006,200001-200011',
  oldest: '4,6,200001-200010',
} as const;

/** Parses a list such as `1-8,12`. */
export function seedsIn(list: string): readonly number[] {
  return list.split(',').flatMap((range) => {
    const [, first, last = first] = /^(\d+)(?:-(\d+))?$/.exec(range) ?? [];
    if (!(Number(first) <= Number(last))) throw new RangeError(`SEEDS must be like 1-8,12, not ${list}`);
    return Array.from({ length: Number(last) - Number(first) + 1 }, (_, index) => Number(first) + index);
  });
}

/** What all seeds of a run have read back and moved. */
export class Tally {
  readonly #results: ReadBack[] = [];
  readonly #moved: StreamConfig[] = [];

  observer(log: Observer['log']): Observer {
    return {
      log,
      moved: (config) => void this.#moved.push(config),
      readBack: (result) => {
        this.#results.push(result);
        log(describe([result]));
      },
    };
  }

  /** How often a stream with each setting was moved without loss. */
  get #moves(): ReadonlyMap<string, number> {
    const bySetting = Map.groupBy(this.#moved.flatMap(traitsOf).toSorted(), (setting) => setting);
    return new Map([...bySetting].map(([setting, { length }]) => [setting, length]));
  }

  get summary(): string {
    const settings = [...this.#moves].map(([setting, count]) => `${setting} ${count}`).join(', ');
    return `${this.#results.length} seeds ${describe(this.#results)}. Moved ${this.#moved.length} streams: ${settings}`;
  }
}

/** Its replicas, and its settings as the allow-list of the driver names them, such as `max_age` or `retention=limits`. */
export function traitsOf(config: StreamConfig): readonly string[] {
  const names = streamSettingsOf(config).map(([name, value]) =>
    verifiedSettings.get(name) ? `${name}=${String(value)}` : name,
  );
  return [`R${config.num_replicas}`, ...names];
}

function describe(results: readonly ReadBack[]): string {
  const sum = (key: Exclude<keyof ReadBack, 'problems'>) => results.reduce((total, each) => total + each[key], 0);
  const messages = `${sum('messagesRead')} of ${sum('messagesOwed')} messages`;
  return `read back ${messages} and ${sum('positionsRead')} of ${sum('positionsOwed')} positions`;
}
