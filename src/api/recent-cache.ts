/** What was worked out for the last few keys. Of thousands of RaftClusters only some are looked at at a time. */
export class RecentCache<K, V> {
  readonly #capacity: number;
  #new = new Map<K, V>();
  #old = new Map<K, V>();

  /** At least `capacity` keys are remembered, and at most twice as many. */
  constructor(capacity: number) {
    this.#capacity = capacity;
  }

  get(key: K, compute: (key: K) => V): V {
    const cached = this.#new.get(key);
    if (cached !== undefined) return cached;
    const value = this.#old.get(key) ?? compute(key);
    if (this.#new.size === this.#capacity) {
      this.#old = this.#new;
      this.#new = new Map();
    }
    this.#new.set(key, value);
    return value;
  }
}

const texts = new RecentCache<string, string>(1000);

/** The same text as one that came lately: each object of the API server brings texts of its own, and most say the same. */
export function intern(text: string): string {
  return texts.get(text, () => text);
}
