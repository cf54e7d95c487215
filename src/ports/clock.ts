import { performance } from 'node:perf_hooks';

/**
 * One instant on both clocks, in milliseconds: `monotonic` for decisions, `wall` for the hourly limit and for display.
 */
export interface Moment {
  readonly monotonic: number;
  readonly wall: number;
}

export interface Timer {
  cancel(): void;
}

/** The source of time. The simulation supplies its own, and no code outside `ports/` reads a real clock. */
export interface Clock {
  now(): Moment;
  /**
   * Milliseconds so far in which the event loop was not waiting for events. That includes the time in which its work was
   * throttled or preempted.
   */
  busyTime(): number;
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

/** Implements `sleep` and `deadline` on top of `after`. */
export abstract class TimerClock implements Clock {
  abstract now(): Moment;

  abstract after(delay: number, action: () => void): Timer;

  /** In simulated time, work takes none. */
  busyTime(): number {
    return 0;
  }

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

/** `setTimeout` treats a longer delay as 1 ms. */
const maxTimeout = 2 ** 31 - 1;

/** The system clock. Its monotonic time stops while the machine is suspended (CLOCK_MONOTONIC). */
export function createClock(): Clock {
  return new RealClock();
}

class RealClock extends TimerClock {
  now(): Moment {
    return { monotonic: performance.now(), wall: Date.now() };
  }

  override busyTime(): number {
    return performance.now() - performance.nodeTiming.idleTime;
  }

  after(delay: number, action: () => void): Timer {
    const due = performance.now() + delay;
    // Node.js counts whole milliseconds and may fire early. The action must not run before it is due.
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
