import type { Clock, Timer } from '../ports/clock.ts';
import type { Log } from '../ports/log.ts';
import type { Random } from '../ports/random.ts';
import { Backoff } from './backoff.ts';
import { toEventObject, toSeries } from './event-object.ts';
import type { EventNote, Reporter } from './event-object.ts';
import type { KubeClient } from './kube-client.ts';
import { KubeError } from './kube-error.ts';
import type { KubeErrorCode } from './kube-error.ts';
import { events } from './resource.ts';

interface EventRecorderOptions extends Reporter {
  readonly client: Pick<KubeClient, 'create' | 'patch'>;
  readonly clock: Clock;
  readonly random: Random;
  readonly log: Log;
  /** Events with this action are written first, and have their own queue capacity. */
  readonly priorityAction: string;
  /** Whether the controller is so busy that writing events would delay it. */
  readonly isBusy: () => boolean;
}

/** An event and its repeats, stored as one object. Times are monotonic, except `firstWall` and `lastWall`. */
interface Series {
  readonly event: EventNote;
  readonly key: string;
  readonly name: string;
  readonly firstWall: number;
  count: number;
  last: number;
  lastWall: number;
  /** The count stored on the server, or 0 before the event is created. */
  written: number;
  isBeingWritten: boolean;
  nextWrite: number;
  timer: Timer | undefined;
}

/** Milliseconds within which the same event counts as a repeat, as in client-go. */
const seriesWindow = 6 * 60_000;
/** Milliseconds between two writes of one series. */
const seriesWriteInterval = 30_000;
/** Series that are tracked to detect repeats. */
const maxSeries = 2_000;
/** For the priority action (two events for each removal), warnings, and others. A queued event takes about 1 kB. */
const queueCapacities = [10_000, 1_000, 1_000];
/** Milliseconds that events are deferred at most while the controller is busy, and between two checks of `isBusy`. */
const [maxDeferral, busyPollInterval] = [10_000, 100];
/** A longer queue is not deferred, because a shutdown leaves only two seconds to write it. */
const maxDeferredEvents = 500;
/** Concurrent writes. They share their connections with status writes, which matter more. */
const maxWriters = 4;
const requestTimeout = 5_000;
const maxAttempts = 3;
const maxBackoff = 10_000;
/** Milliseconds for which events of the priority action are retried while the API server is unreachable. */
const maxOutage = 60 * 60_000;
const outageCodes: ReadonlySet<KubeErrorCode> = new Set(['throttled', 'unavailable', 'timeout', 'network']);

/**
 * Records events (`events.k8s.io/v1`) in the background. Recording never fails or blocks. Events are informational, not
 * state, so undeliverable ones are only counted.
 */
export class EventRecorder {
  readonly #options: EventRecorderOptions;
  readonly #series = new Map<string, Series>();
  readonly #queue = new PriorityQueue<Series>(queueCapacities);
  readonly #writers = new Set<Promise<void>>();
  readonly #closing = new AbortController();
  #deferUntil = 0;
  #lost = 0;
  /**
   * Wall time at which the newest series started. In whole microseconds, because fractional milliseconds add up
   * inexactly.
   */
  #newest = 0;

  constructor(options: EventRecorderOptions) {
    this.#options = options;
  }

  /** The number of events and repeats that were dropped. */
  get lost(): number {
    return this.#lost;
  }

  record(event: EventNote): void {
    const { monotonic: now, wall } = this.#options.clock.now();
    const key = JSON.stringify([event.regarding.uid, event.type, event.reason, event.action, event.note]);
    const known = this.#series.get(key);
    if (known === undefined || now - known.last >= seriesWindow) {
      this.#schedule(this.#startSeries(event, key, now, wall));
      return;
    }
    known.count += 1;
    known.last = now;
    known.lastWall = wall;
    this.#schedule(known);
  }

  /** Delivers queued events for at most `timeout` milliseconds. Nothing is delivered afterwards. */
  async flush(timeout: number): Promise<void> {
    const timer = this.#options.clock.after(timeout, () => this.#closing.abort());
    this.#deferUntil = 0;
    await this.#waitForWriters();
    // Also deliver the repeats that are waiting for their write interval.
    for (const series of this.#series.values()) {
      series.timer?.cancel();
      if (series.count > series.written && !this.#closing.signal.aborted) this.#enqueue(series);
    }
    await this.#waitForWriters();
    timer.cancel();
    this.#closing.abort();
  }

  #startSeries(event: EventNote, key: string, now: number, wall: number): Series {
    const id = this.#options.random.uuid().replaceAll('-', '').slice(0, 16);
    const name = `${event.regarding.name.slice(0, 200)}.${id}`;
    // Concurrent writers reorder events, so the microseconds preserve the order within one millisecond.
    const micros = Math.round(wall * 1000);
    const isSame = this.#newest >= micros && this.#newest < micros + 1000;
    this.#newest = isSame ? this.#newest + 1 : micros;
    const times = { firstWall: this.#newest / 1000, last: now, lastWall: wall, nextWrite: now };
    const series = { event, key, name, ...times, count: 1, written: 0, isBeingWritten: false, timer: undefined };
    // Reinsert to keep the map ordered by start time, so that the oldest series is evicted first.
    this.#series.delete(key);
    this.#series.set(key, series);
    const [oldest] = this.#series.keys();
    if (this.#series.size > maxSeries && oldest !== undefined) this.#series.delete(oldest);
    return series;
  }

  /** Skips a series that is being written, because its writer schedules it again afterwards. */
  #schedule(series: Series): void {
    if (series.timer !== undefined || series.isBeingWritten) return;
    const wait = series.nextWrite - this.#options.clock.now().monotonic;
    if (wait <= 0) this.#enqueue(series);
    else series.timer = this.#options.clock.after(wait, () => this.#enqueue(series));
  }

  #enqueue(series: Series): void {
    series.timer = undefined;
    if (this.#closing.signal.aborted || !this.#queue.add(series, this.#priorityOf(series.event))) {
      this.#drop(series);
      return;
    }
    if (this.#writers.size === maxWriters) return;
    if (this.#writers.size === 0) this.#deferUntil = this.#options.clock.now().monotonic + maxDeferral;
    const writer: Promise<void> = this.#deliverAll().finally(() => this.#writers.delete(writer));
    this.#writers.add(writer);
  }

  #priorityOf({ action, type }: EventNote): number {
    if (action === this.#options.priorityAction) return 0;
    return type === 'Warning' ? 1 : 2;
  }

  async #waitForWriters(): Promise<void> {
    while (this.#writers.size > 0) await Promise.all(this.#writers);
  }

  async #deliverAll(): Promise<void> {
    const backoff = new Backoff(this.#options.random);
    for (;;) {
      while (this.#shouldDefer) await this.#options.clock.sleep(busyPollInterval);
      const series = this.#queue.take();
      if (!series) return;
      series.isBeingWritten = true;
      const error = await this.#deliver(series, backoff);
      series.isBeingWritten = false;
      if (error) this.#giveUp(series, error);
      else if (series.count > series.written) this.#schedule(series);
      if (this.#closing.signal.aborted) this.#lost += this.#queue.clear();
    }
  }

  get #shouldDefer(): boolean {
    const { clock, isBusy } = this.#options;
    return isBusy() && clock.now().monotonic < this.#deferUntil && this.#queue.size < maxDeferredEvents;
  }

  /** Returns the error if the series could not be written. */
  async #deliver(series: Series, backoff: Backoff): Promise<KubeError | undefined> {
    const { signal } = this.#closing;
    for (let attempt = 1; ; attempt += 1) {
      const error = await this.#write(series, signal);
      if (error === undefined) backoff.reset();
      if (error === undefined || signal.aborted || !this.#shouldRetry(series, error, attempt)) return error;
      await this.#options.clock.sleep(backoff.next(maxBackoff, error.retryAfter), signal).catch(() => {});
    }
  }

  #shouldRetry({ event, last }: Series, { code }: KubeError, attempt: number): boolean {
    if (outageCodes.has(code) && event.action === this.#options.priorityAction)
      return this.#options.clock.now().monotonic - last < maxOutage;
    return attempt < maxAttempts && (outageCodes.has(code) || code === 'internal');
  }

  async #write(series: Series, signal: AbortSignal): Promise<KubeError | undefined> {
    const { client, clock } = this.#options;
    const { count, event, name, written } = series;
    const { namespace } = event.regarding;
    const options = { timeout: requestTimeout, signal };
    try {
      if (written === 0) await client.create(events, toEventObject(event, series, this.#options), options);
      else await client.patch(events, { namespace, name }, toSeries(series), options);
    } catch (thrown) {
      const error = KubeError.from(thrown, `event ${name}`);
      // AlreadyExists means that an earlier attempt succeeded and its response was lost.
      if (error.code !== 'alreadyExists') return error;
    }
    series.written = count;
    series.nextWrite = clock.now().monotonic + seriesWriteInterval;
    return undefined;
  }

  #giveUp(series: Series, { code, message }: KubeError): void {
    const { reason, regarding } = series.event;
    const { kind, namespace, name } = regarding;
    this.#drop(series);
    const about = { kind, namespace, name, reason };
    this.#options.log.warn({ ...about, code, error: message }, 'Failed to record an event');
  }

  #drop(series: Series): void {
    this.#lost += 1;
    this.#series.delete(series.key);
  }
}

/** A queue with a separate capacity for each priority, so that a full level never displaces items from another. */
class PriorityQueue<T> {
  readonly #levels: readonly { readonly capacity: number; readonly waiting: Set<T> }[];

  /** `capacities` has one entry for each priority, the highest first. */
  constructor(capacities: readonly number[]) {
    this.#levels = capacities.map((capacity) => ({ capacity, waiting: new Set() }));
  }

  /** Queues `item` unless it is queued already. Returns false if its level is full. */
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

  get size(): number {
    return this.#levels.reduce((sum, { waiting }) => sum + waiting.size, 0);
  }

  /** Returns the number of items dropped. */
  clear(): number {
    const count = this.size;
    for (const { waiting } of this.#levels) waiting.clear();
    return count;
  }
}
