/** Caches values for recently used keys. Even with thousands of RaftClusters, only a few are reconciled at a time. */
export class RecentCache<K, V> {
  readonly #capacity: number;
  #new = new Map<K, V>();
  #old = new Map<K, V>();

  /** Keeps at least `capacity` keys, and at most twice as many. */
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

/** Deduplicates recent strings. Each object from the API server has its own copies, and most of them are equal. */
export function intern(text: string): string {
  return texts.get(text, () => text);
}
