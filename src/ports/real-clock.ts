import { performance } from 'node:perf_hooks';
import { Agenda } from './agenda.ts';
import type { Clock, Moment, Timer } from './clock.ts';
import { TimerClock } from './timer-clock.ts';

/** `setTimeout` takes a longer delay for 1 ms. */
const longestTimeout = 2 ** 31 - 1;

/** The clock of this machine. Its monotonic half stands still while the machine is suspended (CLOCK_MONOTONIC). */
export function createClock(): Clock {
  return new RealClock();
}

/**
 * All its timers share one of Node.js, which keeps a list for every length of delay: with a poll to come for each of thousands of
 * RaftClusters, and deadlines for every request, that was a good part of the heap and of the time.
 */
class RealClock extends TimerClock {
  readonly #agenda = new Agenda();
  #alarm: NodeJS.Timeout | undefined;
  #alarmAt = Infinity;

  now(): Moment {
    return { monotonic: performance.now(), wall: Date.now() };
  }

  after(delay: number, action: () => void): Timer {
    const timer = this.#agenda.add(performance.now() + (delay > 0 ? delay : 0), action);
    this.#setAlarm();
    return timer;
  }

  /** One that was set for a timer that has been cancelled rings for nothing. */
  #setAlarm(): void {
    const { next } = this.#agenda;
    if (next >= this.#alarmAt) return;
    clearTimeout(this.#alarm);
    this.#alarmAt = next;
    const delay = Math.min(Math.max(Math.ceil(next - performance.now()), 0), longestTimeout);
    this.#alarm = setTimeout(() => this.#ring(), delay).unref();
  }

  /** Node counts in whole milliseconds and may ring up to one early; whoever wakes must find its moment reached. */
  #ring(): void {
    const now = performance.now();
    try {
      for (let action = this.#agenda.take(now); action; action = this.#agenda.take(now)) action();
    } finally {
      this.#alarmAt = Infinity;
      this.#setAlarm();
    }
  }
}
