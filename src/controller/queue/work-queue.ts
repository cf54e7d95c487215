import type { Clock, Timer } from '../../ports/clock.ts';
import type { Metrics } from '../../ports/metrics.ts';
import type { Random } from '../../ports/random.ts';

/** Milliseconds until a failed key is retried. Doubles, with jitter. */
const shortestBackoff = 250;
const longestBackoff = 60_000;

/** After this many urgent keys in a row, a normal key is dispatched. */
const maxUrgentInRow = 3;
/** After this many normal keys in a row, one of the backlog is dispatched. A first poll costs as much as many rechecks. */
const maxNormalInRow = 16;

/**
 * At most this many keys are processed at once, not counting those running for over `recentFor` milliseconds. When the
 * CPU is the bottleneck, more concurrency is no faster, and holds more memory for longer.
 */
const maxRecent = 16;
const recentFor = 250;
/**
 * While the event loop is busy for over this share of the time, a slow key is waiting for the CPU and not for its store. It
 * then counts for up to `longestRecent` milliseconds. Otherwise each delay would admit more keys and cause more delay, until
 * their reads expire and must be repeated.
 */
const busyShare = 0.75;
const longestRecent = 2000;

/** Milliseconds within which a queued key is expected to start, and a reconcile to end if no pod hangs. */
const [soon, brief] = [5000, 250];

/** The labels of the queue's metrics. controller-runtime names a queue after its controller. */
export const queueLabels = { name: 'raftcluster', controller: 'raftcluster' } as const;

/**
 * A work queue like client-go's: a key is queued at most once, and processed by one worker at a time. A key that is
 * added during processing is requeued afterwards. If a key is due at several times, the earliest applies. Urgent keys
 * do not wait behind thousands of others, and no key waits behind the backlog of a start.
 */
export class WorkQueue {
  readonly #clock: Clock;
  readonly #random: Random;
  readonly #metrics: Metrics;
  readonly #isUrgent: (key: string) => boolean;
  /** Queued keys and keys being processed, each with the time at which it entered that state. */
  readonly #urgent = new Map<string, number>();
  readonly #waiting = new Map<string, number>();
  readonly #backlog = new Map<string, number>();
  readonly #processing = new Map<string, number>();
  /** Keys that count towards `maxRecent`, each with the timer that reviews that. */
  readonly #recent = new Map<string, Timer>();
  /** The keys in `#recent` that were urgent. */
  readonly #recentUrgent = new Set<string>();
  /** Keys that were added while being processed. */
  readonly #dirty = new Set<string>();
  readonly #timers = new Map<string, Timer>();
  readonly #failures = new Map<string, number>();
  readonly #workers: ((key: string | undefined) => void)[] = [];
  #urgentInRow = 0;
  #normalInRow = 0;
  #closed = false;

  constructor(clock: Clock, random: Random, metrics: Metrics, isUrgent: (key: string) => boolean = () => false) {
    this.#isUrgent = isUrgent;
    this.#clock = clock;
    this.#random = random;
    this.#metrics = metrics;
  }

  /** Queues the key now, and cancels its scheduled time. The worker schedules the next one. */
  add(key: string): void {
    if (this.#closed || this.#urgent.has(key)) return;
    const since = this.#waiting.get(key) ?? this.#backlog.get(key);
    if (since !== undefined) return this.#prioritize(key, since);
    if (this.#processing.has(key)) this.#dirty.add(key);
    else this.#enqueue(key);
  }

  /** As `add`, but behind the keys that become due later. Otherwise a start would delay the second polls until its end. */
  addToBacklog(key: string): void {
    const isKnown = [this.#urgent, this.#waiting, this.#backlog, this.#processing].some((keys) => keys.has(key));
    if (isKnown || this.#closed) this.add(key);
    else this.#enqueue(key, this.#backlog);
  }

  /** Cancels the key's scheduled time, unless it is urgent. The caller must add the key later. */
  postpone(key: string): void {
    if (!this.#isUrgent(key)) this.#cancelTimer(key);
  }

  /** The next key, or undefined once the queue is closed. The caller must then call `done` or `failed`. */
  async take(): Promise<string | undefined> {
    if (this.#closed) return undefined;
    const taken = new Promise<string | undefined>((resolve) => this.#workers.push(resolve));
    this.#dispatch();
    return taken;
  }

  /** Schedules the key for `requeueAt` (monotonic milliseconds, or Infinity for never), unless it was added meanwhile. */
  done(key: string, requeueAt: number): void {
    this.#failures.delete(key);
    this.#release(key, requeueAt);
  }

  /** Retries the key after a backoff that grows with consecutive failures, unless it was added meanwhile. */
  failed(key: string, longest = longestBackoff): void {
    const failures = this.#failures.get(key) ?? 0;
    this.#failures.set(key, failures + 1);
    this.#metrics.count('workqueue_retries_total', queueLabels);
    const backoff = Math.min(shortestBackoff * 2 ** failures, longest, longestBackoff);
    this.#release(key, this.#now() + backoff * (0.5 + this.#random.fraction() / 2));
  }

  /** The number of queued keys. */
  get depth(): number {
    return this.#urgent.size + this.#waiting.size + this.#backlog.size;
  }

  /** Whether the key is about to be processed, or processing has just begun. */
  isImminent(key: string): boolean {
    const queuedAt = this.#urgent.get(key) ?? this.#waiting.get(key) ?? this.#backlog.get(key) ?? -Infinity;
    const since = this.#processing.get(key) ?? -Infinity;
    return this.#now() < Math.max(queuedAt + soon, since + brief);
  }

  /** The milliseconds for which each key in progress has been processed. */
  ages(): readonly number[] {
    const now = this.#now();
    return Array.from(this.#processing.values(), (since) => now - since);
  }

  /** Stops dispatching keys. */
  close(): void {
    this.#closed = true;
    for (const timer of this.#timers.values()) timer.cancel();
    this.#timers.clear();
    this.#urgent.clear();
    this.#waiting.clear();
    this.#backlog.clear();
    for (const worker of this.#workers.splice(0)) worker(undefined);
  }

  #release(key: string, requeueAt: number): void {
    const since = this.#processing.get(key);
    this.#processing.delete(key);
    this.#freeSlot(key);
    if (since !== undefined) this.#metrics.time('workqueue_work_duration_seconds', queueLabels, this.#now() - since);
    const isDirty = this.#dirty.delete(key);
    if (this.#closed) return;
    if (isDirty) this.#enqueue(key);
    else this.#wait(key, requeueAt);
  }

  #cancelTimer(key: string): void {
    this.#timers.get(key)?.cancel();
    this.#timers.delete(key);
  }

  #enqueue(key: string, usual = this.#waiting): void {
    this.#cancelTimer(key);
    (this.#isUrgent(key) ? this.#urgent : usual).set(key, this.#now());
    this.#metrics.count('workqueue_adds_total', queueLabels);
    this.#dispatch();
  }

  #wait(key: string, at: number): void {
    if (at === Infinity) return;
    const timer = this.#clock.after(Math.max(at - this.#now(), 0), () => this.#enqueue(key));
    this.#timers.set(key, timer);
  }

  #prioritize(key: string, since: number): void {
    if (this.#backlog.delete(key)) this.#waiting.set(key, since);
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
    if (queue !== this.#urgent) this.#normalInRow = queue === this.#waiting ? this.#normalInRow + 1 : 0;
    if (queue === this.#urgent) this.#recentUrgent.add(key);
    this.#processing.set(key, this.#now());
    this.#holdSlot(key, this.#now() + longestRecent);
    this.#metrics.time('workqueue_queue_duration_seconds', queueLabels, this.#now() - since);
    this.#workers.shift()?.(key);
  }

  #holdSlot(key: string, latest: number): void {
    const [since, busyBefore] = [this.#now(), this.#clock.busyTime()];
    const review = (): void => {
      const isBusy = this.#clock.busyTime() - busyBefore > busyShare * (this.#now() - since);
      if (isBusy && this.#now() < latest) this.#holdSlot(key, latest);
      else this.#freeSlot(key);
    };
    this.#recent.set(key, this.#clock.after(recentFor, review));
  }

  #freeSlot(key: string): void {
    this.#recent.get(key)?.cancel();
    this.#recentUrgent.delete(key);
    if (this.#recent.delete(key)) this.#dispatch();
  }

  /**
   * A normal key waits for urgent keys that have just begun, so that it does not take CPU time from them. It waits at
   * most `brief` for that.
   */
  #nextQueue(): Map<string, number> | undefined {
    const isBacklogDue = this.#backlog.size > 0 && (this.#waiting.size === 0 || this.#normalInRow >= maxNormalInRow);
    const normal = isBacklogDue ? this.#backlog : this.#waiting;
    const [since = Infinity] = normal.values();
    const mayDispatchNormal = this.#recentUrgent.size === 0 || this.#now() >= since + brief;
    if (this.#urgent.size > 0 && (this.#urgentInRow < maxUrgentInRow || since === Infinity || !mayDispatchNormal))
      return this.#urgent;
    return since < Infinity && mayDispatchNormal ? normal : undefined;
  }

  #now(): number {
    return this.#clock.now().monotonic;
  }
}
