import type { Random } from '../ports/random.ts';

/** Delays that double from one failure to the next, with jitter so that many clients do not come back together. */
export class Backoff {
  readonly #random: Random;
  #failures = 0;

  constructor(random: Random) {
    this.#random = random;
  }

  /** Milliseconds until the next try: 1 s to 1.5 s, then twice that, up to `maxDelay`; more when the server asks for more. */
  next(maxDelay: number, retryAfter = 0): number {
    const delay = 1000 * 2 ** this.#failures * (1 + this.#random.fraction() / 2);
    if (delay < maxDelay) this.#failures += 1;
    return Math.max(Math.min(delay, maxDelay), Math.min(retryAfter, maxRetryAfter));
  }

  /** After a success that lasted. */
  reset(): void {
    this.#failures = 0;
  }
}

/** A server that asks for more is asked sooner: nobody would notice that it recovered. */
const maxRetryAfter = 60_000;
