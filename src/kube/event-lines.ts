/** What waits in one of several lines, each with room of its own: one that is full pushes nothing out of another. */
export class PriorityQueue<T> {
  readonly #levels: readonly { readonly capacity: number; readonly waiting: Set<T> }[];

  /** `capacities`: how many may wait in each line; the first is served before the second. */
  constructor(capacities: readonly number[]) {
    this.#levels = capacities.map((capacity) => ({ capacity, waiting: new Set() }));
  }

  /** Puts `item` into a line, once; answers whether it waits there: not if the line is full. */
  add(item: T, priority: number): boolean {
    const found = this.#levels[priority];
    if (!found || (found.waiting.size >= found.capacity && !found.waiting.has(item))) return false;
    found.waiting.add(item);
    return true;
  }

  take(): T | undefined {
    for (const { waiting } of this.#levels)
      for (const item of waiting) {
        waiting.delete(item);
        return item;
      }
    return undefined;
  }

  /** How many wait. */
  get size(): number {
    return this.#levels.reduce((sum, { waiting }) => sum + waiting.size, 0);
  }

  /** Answers how many waited. */
  clear(): number {
    const count = this.size;
    for (const { waiting } of this.#levels) waiting.clear();
    return count;
  }
}
