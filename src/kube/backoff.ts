import type { Random } from '../ports/random.ts';

/** Exponential backoff, with jitter so that clients do not retry together. */
export class Backoff {
  readonly #random: Random;
  #failures = 0;

  constructor(random: Random) {
    this.#random = random;
  }

  /**
   * Milliseconds until the next attempt: 1 s to 1.5 s, doubling up to `maxDelay`. A longer `retryAfter` takes
   * precedence.
   */
  next(maxDelay: number, retryAfter = 0): number {
    const delay = 1000 * 2 ** this.#failures * (1 + this.#random.fraction() / 2);
    if (delay < maxDelay) this.#failures += 1;
    return Math.max(Math.min(delay, maxDelay), Math.min(retryAfter, maxRetryAfter));
  }

  /** Call after a sustained success. */
  reset(): void {
    this.#failures = 0;
  }
}

/** Caps Retry-After, so that the server's recovery is noticed. */
const maxRetryAfter = 60_000;
