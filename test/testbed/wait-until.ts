import { availableParallelism, loadavg } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';

/** The factor by which a busy machine can extend a timeout. */
const MAX_STRETCH = 10;
/** Milliseconds. */
const TICK = 100;

export interface WaitOptions {
  /** Milliseconds on an idle machine. See `Deadline`. */
  readonly timeout: number;
  /** Milliseconds between two polls. Default: 50. */
  readonly interval?: number;
  readonly signal?: AbortSignal;
}

/**
 * Polls until `poll` returns something other than `undefined` or `false`, and returns that. If the last poll threw, its error
 * is the cause of the timeout error. `what` completes the sentence "waited … for".
 */
export async function waitUntil<T>(
  what: string,
  { timeout, interval = 50, signal }: WaitOptions,
  poll: () => Promise<T | undefined | false> | T | undefined | false,
): Promise<T> {
  const deadline = new Deadline(timeout, performance.now());
  let cause: unknown;
  for (;;) {
    signal?.throwIfAborted();
    try {
      const found = await poll();
      if (found !== undefined && found !== false) return found;
      cause = undefined;
    } catch (error) {
      cause = error;
    }
    if (deadline.hasExpired) throw new Error(`waited ${timeout} ms for ${what}`, { cause });
    await pause(deadline, interval, signal).catch(() => signal?.throwIfAborted());
  }
}

/** Resolves like the promise, or rejects with `what took longer than … ms`. The timeout is a `Deadline`. */
export async function within<T>(timeout: number, what: string, promise: Promise<T>): Promise<T> {
  const timer = new AbortController();
  const deadline = new Deadline(timeout, performance.now());
  const late = (async () => {
    while (!deadline.hasExpired) await pause(deadline, Math.min(TICK, timeout), timer.signal);
    throw new Error(`${what} took longer than ${timeout} ms`);
  })();
  late.catch(() => undefined);
  try {
    return await Promise.race([promise, late]);
  } finally {
    timer.abort();
  }
}

/**
 * A timeout that runs slower on a busy machine. Time is divided by the load per CPU, and slow polls count as at most two
 * intervals. Late timers alone would not reveal the load, because the kernel wakes a mostly idle process promptly.
 */
export class Deadline {
  readonly #latest: number;
  #remaining: number;
  #now: number;

  constructor(timeout: number, now: number) {
    this.#remaining = timeout;
    this.#now = now;
    this.#latest = now + timeout * MAX_STRETCH;
  }

  get hasExpired(): boolean {
    return this.#remaining <= 0 || this.#now >= this.#latest;
  }

  advance(now: number, interval: number, loadPerCpu: number): void {
    this.#remaining -= Math.min(now - this.#now, 2 * interval) / Math.max(loadPerCpu, 1);
    this.#now = now;
  }
}

async function pause(deadline: Deadline, interval: number, signal: AbortSignal | undefined): Promise<void> {
  await sleep(interval, undefined, signal && { signal });
  const [load = 0] = loadavg();
  deadline.advance(performance.now(), interval, load / availableParallelism());
}
