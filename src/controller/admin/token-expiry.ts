import type { Clock } from '../../ports/clock.ts';

/** Milliseconds by which two renewals may disagree on the same expiry: leases are whole seconds, and responses take time. */
const tolerance = 5000;

/** Notices that a static token has reached its maximum TTL: renewals no longer move its expiry. */
export class TokenExpiry {
  readonly token: string;
  readonly #clock: Clock;
  /** The first renewal that gave the current expiry. `at` and `expiry` are monotonic. */
  #first: { readonly at: number; readonly expiry: number; readonly wallExpiry: number } | undefined;
  #isFinal = false;

  constructor(token: string, clock: Clock) {
    this.token = token;
    this.#clock = clock;
  }

  /** Wall time in milliseconds. Undefined while renewals extend the token. */
  get expiresAt(): number | undefined {
    return this.#isFinal ? this.#first?.wallExpiry : undefined;
  }

  readonly renewed = (ttl: number): void => {
    const { monotonic, wall } = this.#clock.now();
    if (!this.#first || Math.abs(monotonic + ttl - this.#first.expiry) > tolerance)
      this.#first = { at: monotonic, expiry: monotonic + ttl, wallExpiry: wall + ttl };
    this.#isFinal = monotonic - this.#first.at > 2 * tolerance;
  };
}
