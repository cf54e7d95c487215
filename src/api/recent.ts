/** What was worked out for the last few keys. Of thousands of RaftClusters only some are looked at at a time. */
export class Recent<K, V> {
  readonly #most: number;
  #new = new Map<K, V>();
  #old = new Map<K, V>();

  /** At least `most` keys are remembered, and at most twice as many. */
  constructor(most: number) {
    this.#most = most;
  }

  get(key: K, workOut: (key: K) => V): V {
    const known = this.#new.get(key);
    if (known !== undefined) return known;
    const value = this.#old.get(key) ?? workOut(key);
    if (this.#new.size === this.#most) {
      this.#old = this.#new;
      this.#new = new Map();
    }
    this.#new.set(key, value);
    return value;
  }
}
