import { performance } from 'node:perf_hooks';
import type { Clock, Moment, Timer } from './clock.ts';
import { TimerClock } from './timer-clock.ts';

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
