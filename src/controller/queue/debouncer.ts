import type { Clock, Timer } from '../../ports/clock.ts';
import type { WorkQueue } from './work-queue.ts';

/** Milliseconds from the first event of a flock to the look at it: as a rule, and in a storm at most. */
const [usual, longest] = [150, 3000];
/** In a storm events concern more RaftClusters than `many` within `span` milliseconds. It is over after a `lull`. */
const [many, span, lull] = [30, 1000, 2000];

/**
 * Events of StatefulSets and pods come in flocks: a pass looks a moment after the first, and thus once for most of them. In a storm
 * it waits longer: the watches are behind then, and it would write a status that events which are on their way have outdated.
 */
export class Debouncer {
  readonly #clock: Clock;
  readonly #queue: Pick<WorkQueue, 'add' | 'putOff'>;
  readonly #waiting = new Map<string, Timer>();
  readonly #counted = new Set<string>();
  #countedUntil = -Infinity;
  #stormUntil = -Infinity;

  constructor(clock: Clock, queue: Pick<WorkQueue, 'add' | 'putOff'>) {
    this.#clock = clock;
    this.#queue = queue;
  }

  /** An event concerns this RaftCluster. */
  add(key: string): void {
    const now = this.#clock.now().monotonic;
    this.#count(key, now);
    if (now < this.#stormUntil) this.#queue.putOff(key);
    if (!this.#waiting.has(key)) this.#wait(key, usual, now + longest);
  }

  /** A pass begins, and sees all that has happened. */
  forget(key: string): void {
    this.#waiting.get(key)?.cancel();
    this.#waiting.delete(key);
  }

  #count(key: string, now: number): void {
    if (now >= this.#countedUntil) {
      this.#counted.clear();
      this.#countedUntil = now + span;
    }
    if (this.#counted.add(key).size > many) this.#stormUntil = now + lull;
  }

  #wait(key: string, delay: number, latest: number): void {
    const look = (): void => {
      const left = Math.min(this.#stormUntil, latest) - this.#clock.now().monotonic;
      if (left >= 1) return this.#wait(key, left, latest);
      this.#waiting.delete(key);
      this.#queue.add(key);
    };
    this.#waiting.set(key, this.#clock.after(delay, look));
  }
}
