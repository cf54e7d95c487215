import type { Clock, Timer } from '../../ports/clock.ts';
import type { Metrics } from '../../ports/metrics.ts';
import type { Random } from '../../ports/random.ts';

/** How long a key that failed waits before it is tried again: doubling, jittered. Milliseconds. */
const shortestBackoff = 250;
const longestBackoff = 60_000;

/** So many urgent keys are handed out in a row before another one has its turn. */
const maxUrgentInRow = 3;

/**
 * So many keys are worked on side by side, not counting those that take longer than `recentFor` milliseconds: where the processor is
 * what everybody waits for, more at once are no quicker, and take more memory for longer.
 */
const maxRecent = 16;
const recentFor = 250;

/** Within how long a turn comes that is near, and is over if nobody hangs. Milliseconds. */
const [soon, brief] = [5000, 250];

/** By which its metrics are known: controller-runtime names a queue after its controller. */
export const queueLabels = { name: 'raftcluster', controller: 'raftcluster' } as const;

/**
 * Keys to be worked on: each at most once at a time and at most once in line. A key that is added while it is being
 * worked on gets its turn afterwards. Of several moments at which a key is wanted the earliest counts. A key that is urgent
 * does not wait behind thousands that are not.
 */
export class WorkQueue {
  readonly #clock: Clock;
  readonly #random: Random;
  readonly #metrics: Metrics;
  readonly #isUrgent: (key: string) => boolean;
  /** Keys in line and keys being worked on, each with the moment since when it is. */
  readonly #urgent = new Map<string, number>();
  readonly #waiting = new Map<string, number>();
  readonly #processing = new Map<string, number>();
  /** Of those being worked on the ones that began a moment ago, each until it no longer is one. */
  readonly #recent = new Map<string, Timer>();
  /** Of these the ones that were urgent. */
  readonly #recentUrgent = new Set<string>();
  /** Wanted once more while being worked on. */
  readonly #dirty = new Set<string>();
  readonly #timers = new Map<string, Timer>();
  readonly #failures = new Map<string, number>();
  readonly #workers: ((key: string | undefined) => void)[] = [];
  #urgentInRow = 0;
  #closed = false;

  constructor(clock: Clock, random: Random, metrics: Metrics, isUrgent: (key: string) => boolean = () => false) {
    this.#isUrgent = isUrgent;
    this.#clock = clock;
    this.#random = random;
    this.#metrics = metrics;
  }

  /** Wanted now. A later moment that was agreed on is forgotten: whoever works on the key says the next. */
  add(key: string): void {
    if (this.#closed || this.#urgent.has(key)) return;
    const since = this.#waiting.get(key);
    if (since !== undefined) return this.#prioritize(key, since);
    if (this.#processing.has(key)) this.#dirty.add(key);
    else this.#enqueue(key);
  }

  /** Forgets the moment that was agreed on, unless the key is urgent. The caller will add it. */
  postpone(key: string): void {
    if (!this.#isUrgent(key)) this.#cancelTimer(key);
  }

  /** The next key; `undefined` when the queue is closed. Whoever takes one says `done` or `failed`. */
  async take(): Promise<string | undefined> {
    if (this.#closed) return undefined;
    const taken = new Promise<string | undefined>((resolve) => this.#workers.push(resolve));
    this.#dispatch();
    return taken;
  }

  /** The key is wanted again at `wakeAt`, monotonic milliseconds, unless it was added meanwhile; Infinity: only then. */
  done(key: string, wakeAt: number): void {
    this.#failures.delete(key);
    this.#release(key, wakeAt);
  }

  /** The key is tried again after its backoff, which grows with every failure in a row, unless it was added meanwhile. */
  failed(key: string, longest = longestBackoff): void {
    const failures = this.#failures.get(key) ?? 0;
    this.#failures.set(key, failures + 1);
    this.#metrics.count('workqueue_retries_total', queueLabels);
    const backoff = Math.min(shortestBackoff * 2 ** failures, longest, longestBackoff);
    this.#release(key, this.#now() + backoff * (0.5 + this.#random.fraction() / 2));
  }

  /** How many wait in line. */
  get depth(): number {
    return this.#urgent.size + this.#waiting.size;
  }

  /** Whether its turn is near, or began a moment ago. */
  isImminent(key: string): boolean {
    const queuedAt = this.#urgent.get(key) ?? this.#waiting.get(key) ?? -Infinity;
    const since = this.#processing.get(key) ?? -Infinity;
    return this.#now() < Math.max(queuedAt + soon, since + brief);
  }

  /** How long each key has been worked on that still is, milliseconds. */
  ages(): readonly number[] {
    const now = this.#now();
    return Array.from(this.#processing.values(), (since) => now - since);
  }

  /** Hands out nothing more. */
  close(): void {
    this.#closed = true;
    for (const timer of this.#timers.values()) timer.cancel();
    this.#timers.clear();
    this.#urgent.clear();
    this.#waiting.clear();
    for (const worker of this.#workers.splice(0)) worker(undefined);
  }

  #release(key: string, wakeAt: number): void {
    const since = this.#processing.get(key);
    this.#processing.delete(key);
    this.#freeSlot(key);
    if (since !== undefined) this.#metrics.time('workqueue_work_duration_seconds', queueLabels, this.#now() - since);
    const isDirty = this.#dirty.delete(key);
    if (this.#closed) return;
    if (isDirty) this.#enqueue(key);
    else this.#wait(key, wakeAt);
  }

  #cancelTimer(key: string): void {
    this.#timers.get(key)?.cancel();
    this.#timers.delete(key);
  }

  #enqueue(key: string): void {
    this.#cancelTimer(key);
    (this.#isUrgent(key) ? this.#urgent : this.#waiting).set(key, this.#now());
    this.#metrics.count('workqueue_adds_total', queueLabels);
    this.#dispatch();
  }

  #wait(key: string, at: number): void {
    if (at === Infinity) return;
    const timer = this.#clock.after(Math.max(at - this.#now(), 0), () => this.#enqueue(key));
    this.#timers.set(key, timer);
  }

  #prioritize(key: string, since: number): void {
    if (!this.#isUrgent(key)) return;
    this.#waiting.delete(key);
    this.#urgent.set(key, since);
  }

  #dispatch(): void {
    while (this.#workers.length > 0 && this.#recent.size < maxRecent) {
      const queue = this.#nextQueue();
      if (!queue) return;
      this.#dispatchFrom(queue);
    }
  }

  #dispatchFrom(queue: Map<string, number>): void {
    const [[key, since] = ['', 0]] = queue;
    queue.delete(key);
    this.#urgentInRow = queue === this.#urgent ? this.#urgentInRow + 1 : 0;
    if (queue === this.#urgent) this.#recentUrgent.add(key);
    this.#processing.set(key, this.#now());
    this.#recent.set(
      key,
      this.#clock.after(recentFor, () => this.#freeSlot(key)),
    );
    this.#metrics.time('workqueue_queue_duration_seconds', queueLabels, this.#now() - since);
    this.#workers.shift()?.(key);
  }

  #freeSlot(key: string): void {
    this.#recent.get(key)?.cancel();
    this.#recentUrgent.delete(key);
    if (this.#recent.delete(key)) this.#dispatch();
  }

  /**
   * Who is not urgent lets those end that are and began a moment ago: it would take the processor from them. It does not wait
   * longer than `brief` for that.
   */
  #nextQueue(): Map<string, number> | undefined {
    const [since = Infinity] = this.#waiting.values();
    const mayDispatchNormal = this.#recentUrgent.size === 0 || this.#now() >= since + brief;
    if (this.#urgent.size > 0 && (this.#urgentInRow < maxUrgentInRow || since === Infinity || !mayDispatchNormal))
      return this.#urgent;
    return since < Infinity && mayDispatchNormal ? this.#waiting : undefined;
  }

  #now(): number {
    return this.#clock.now().monotonic;
  }
}
