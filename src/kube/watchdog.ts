import type { Clock, Timer } from '../ports/clock.ts';

/**
 * Ends a stream that has been silent for too long: a peer that vanished without a word is otherwise seen never.
 * One timer, set again only when it fires: feeding costs nothing.
 */
export class Watchdog {
  readonly #clock: Clock;
  #limit: number;
  readonly #controller = new AbortController();
  #fedAt: number;
  #timer: Timer;

  /** `limit` in milliseconds. */
  constructor(clock: Clock, limit: number) {
    this.#clock = clock;
    this.#limit = limit;
    this.#fedAt = clock.now().monotonic;
    this.#timer = clock.after(limit, this.#check);
  }

  /** Aborts when the limit has passed since the last feeding. A longer one holds at once, a shorter one from the next look on. */
  get signal(): AbortSignal {
    return this.#controller.signal;
  }

  /** A sign of life; from now on `limit` milliseconds may be silent. */
  feed(limit: number): void {
    this.#limit = limit;
    this.#fedAt = this.#clock.now().monotonic;
  }

  stop(): void {
    this.#timer.cancel();
  }

  readonly #check = (): void => {
    const left = this.#fedAt + this.#limit - this.#clock.now().monotonic;
    if (left > 0) this.#timer = this.#clock.after(left, this.#check);
    else this.#controller.abort();
  };
}
