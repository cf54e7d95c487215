/** Pod addresses of one cluster, 10.244.0.1 and up. */
export class Addresses {
  /** Whether freed addresses are reused first, so that a client with a stale address reaches a different pod. */
  reuses = false;
  /** The first two bytes of later addresses. */
  prefix = '10.244';
  readonly #free: string[] = [];
  #count = 0;

  take(): string {
    const free = this.reuses ? this.#free.shift() : undefined;
    if (free !== undefined) return free;
    this.#count += 1;
    return `${this.prefix}.${this.#count >> 8}.${this.#count & 255}`;
  }

  give(address: string): void {
    this.#free.push(address);
  }
}
