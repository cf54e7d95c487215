import type { Clock } from '../../ports/clock.ts';

/** Limits how many tasks run at once, first come, first served. */
export class Semaphore {
  readonly #clock: Pick<Clock, 'after'>;
  readonly #maxHold: number;
  readonly #waiting: (() => void)[] = [];
  #free: number;

  /** A task that runs longer than `maxHold` milliseconds loses its permit and continues without it. */
  constructor(clock: Pick<Clock, 'after'>, permits: number, maxHold: number) {
    this.#clock = clock;
    this.#free = permits;
    this.#maxHold = maxHold;
  }

  async run<T>(task: () => Promise<T>): Promise<T> {
    if (this.#free > 0) this.#free--;
    else await new Promise<void>((resolve) => this.#waiting.push(resolve));
    let isHeld = true;
    const release = (): void => {
      if (isHeld) this.#release();
      isHeld = false;
    };
    const timer = this.#clock.after(this.#maxHold, release);
    try {
      return await task();
    } finally {
      timer.cancel();
      release();
    }
  }

  #release(): void {
    const next = this.#waiting.shift();
    if (next) next();
    else this.#free++;
  }
}
