import type { Clock, Timer } from '../../ports/clock.ts';
import type { WorkQueue } from './work-queue.ts';

/** Milliseconds from the first event to the reconcile: normally, and at most during an event storm. */
const [usualDelay, maxDelay] = [150, 3000];
/** A storm is events for more than `stormKeys` RaftClusters within `stormWindow` milliseconds. It ends after `stormQuiet`. */
const [stormKeys, stormWindow, stormQuiet] = [30, 1000, 2000];

/**
 * Events of StatefulSets and pods come in bursts, so one reconcile runs shortly after the first. During a storm it waits
 * longer: the watches lag then, and events that are still on their way would outdate its status.
 */
export class Debouncer {
  readonly #clock: Clock;
  readonly #queue: Pick<WorkQueue, 'add' | 'postpone'>;
  readonly #waiting = new Map<string, Timer>();
  readonly #counted = new Set<string>();
  #countedUntil = -Infinity;
  #stormUntil = -Infinity;

  constructor(clock: Clock, queue: Pick<WorkQueue, 'add' | 'postpone'>) {
    this.#clock = clock;
    this.#queue = queue;
  }

  add(key: string): void {
    const now = this.#clock.now().monotonic;
    this.#count(key, now);
    if (now < this.#stormUntil) this.#queue.postpone(key);
    if (!this.#waiting.has(key)) this.#wait(key, usualDelay, now + maxDelay);
  }

  /** A reconcile begins and sees every event so far. */
  forget(key: string): void {
    this.#waiting.get(key)?.cancel();
    this.#waiting.delete(key);
  }

  #count(key: string, now: number): void {
    if (now >= this.#countedUntil) {
      this.#counted.clear();
      this.#countedUntil = now + stormWindow;
    }
    if (this.#counted.add(key).size > stormKeys) this.#stormUntil = now + stormQuiet;
  }

  #wait(key: string, delay: number, latest: number): void {
    const fire = (): void => {
      const left = Math.min(this.#stormUntil, latest) - this.#clock.now().monotonic;
      if (left >= 1) return this.#wait(key, left, latest);
      this.#waiting.delete(key);
      this.#queue.add(key);
    };
    this.#waiting.set(key, this.#clock.after(delay, fire));
  }
}
