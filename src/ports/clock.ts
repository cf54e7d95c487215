import { performance } from 'node:perf_hooks';

/** One moment, twice: `monotonic` for decisions, `wall` for the hourly budget and for what people read. Both in milliseconds. */
export interface Moment {
  readonly monotonic: number;
  readonly wall: number;
}

export interface Timer {
  cancel(): void;
}

/** Time as the code may know it. The simulation supplies its own; nothing outside `ports/` reads a real clock. */
export interface Clock {
  now(): Moment;
  /** Runs `action` once, `delay` milliseconds from now, unless cancelled. Never keeps the process alive by itself. */
  after(delay: number, action: () => void): Timer;
  /** Resolves after `delay` milliseconds; rejects with the signal's reason as soon as it aborts. */
  sleep(delay: number, signal?: AbortSignal): Promise<void>;
  /** A signal that aborts with a `TimeoutError` after `delay` milliseconds, or with `parent`. Call `done()` to release its timer. */
  deadline(delay: number, parent?: AbortSignal): Deadline;
}

export interface Deadline {
  readonly signal: AbortSignal;
  done(): void;
}

/** What every clock does alike, once it can tell the time and run something later. */
export abstract class TimerClock implements Clock {
  abstract now(): Moment;

  abstract after(delay: number, action: () => void): Timer;

  async sleep(delay: number, signal?: AbortSignal): Promise<void> {
    signal?.throwIfAborted();
    const { promise, resolve, reject } = Promise.withResolvers<void>();
    const timer = this.after(delay, resolve);
    const abort = (): void => reject(signal?.reason);
    signal?.addEventListener('abort', abort, { once: true });
    try {
      await promise;
    } finally {
      timer.cancel();
      signal?.removeEventListener('abort', abort);
    }
  }

  deadline(delay: number, parent?: AbortSignal): Deadline {
    const controller = new AbortController();
    const timer = this.after(delay, () => {
      controller.abort(new DOMException(`Timed out after ${delay} ms`, 'TimeoutError'));
    });
    const abort = (): void => controller.abort(parent?.reason);
    if (parent?.aborted === true) abort();
    parent?.addEventListener('abort', abort, { once: true });
    return {
      signal: controller.signal,
      done: () => {
        timer.cancel();
        parent?.removeEventListener('abort', abort);
      },
    };
  }
}

/** `setTimeout` takes a longer delay for 1 ms. */
const maxTimeout = 2 ** 31 - 1;

/** The clock of this machine. Its monotonic half stands still while the machine is suspended (CLOCK_MONOTONIC). */
export function createClock(): Clock {
  return new RealClock();
}

class RealClock extends TimerClock {
  now(): Moment {
    return { monotonic: performance.now(), wall: Date.now() };
  }

  after(delay: number, action: () => void): Timer {
    const due = performance.now() + delay;
    // Node.js counts in whole milliseconds and may fire early. The action must find its time reached.
    const fire = (): void => {
      const left = due - performance.now();
      if (left > 0) timeout = start(left, fire);
      else action();
    };
    let timeout = start(delay, fire);
    return { cancel: () => clearTimeout(timeout) };
  }
}

function start(delay: number, action: () => void): NodeJS.Timeout {
  return setTimeout(action, delay > 0 ? Math.min(Math.ceil(delay), maxTimeout) : 0).unref();
}
