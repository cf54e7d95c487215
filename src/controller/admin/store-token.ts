/** A token that a store issued at a login, and its lease. Times are monotonic milliseconds. */
export class StoreToken {
  readonly value: string;
  readonly #ttl: number;
  #expiresAt: number;

  constructor(value: string, ttl: number, requestedAt: number) {
    this.value = value;
    this.#ttl = ttl;
    this.#expiresAt = requestedAt + ttl;
  }

  /** Renewals shorten as the token nears its maximum TTL. The last third is the time to retry a login that fails. */
  isExpiring(now: number): boolean {
    return this.#expiresAt - now <= this.#ttl / 3;
  }

  renewed(ttl: number, now: number): void {
    this.#expiresAt = now + ttl;
  }
}
