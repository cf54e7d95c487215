import type { Clock } from '../ports/clock.ts';
import type { Sampled } from '../ports/metrics.ts';

/** Milliseconds between two checks, and the lag that counts as a stall. */
const period = 1000;
const stallThreshold = 1000;
/** Checks in the window: half a minute if none is late. */
const windowSize = 30;

/**
 * Measures event loop lag with a one-second timer. A blocked loop fails every probe. A loop that stalls repeatedly, as
 * under garbage collection with a full heap, passes some probes while doing almost no work. A single long stall does
 * not count, because a frozen process is healthy once it resumes.
 */
export class EventLoopWatch {
  readonly #clock: Clock;
  /** The lag of the recent checks, in milliseconds. */
  readonly #lags: number[] = [];

  constructor(clock: Clock) {
    this.#clock = clock;
    this.#scheduleCheck();
  }

  /** Human-readable reasons why the process needs a restart. Empty if it is healthy. */
  stalled(): readonly string[] {
    const stalls = this.#lags.filter((late) => late >= stallThreshold).length;
    if (stalls <= windowSize / 2) return [];
    return [
      `the event loop stalled: ${stalls} of the last ${windowSize} checks ran at least ${stallThreshold / 1000}s late`,
    ];
  }

  samples(): Sampled {
    return {
      nodejs_eventloop_lag_seconds: () => [{ labels: {}, value: Math.max(0, ...this.#lags) / 1000 }],
    };
  }

  #scheduleCheck(): void {
    const due = this.#clock.now().monotonic + period;
    this.#clock.after(period, () => {
      this.#lags.push(Math.max(this.#clock.now().monotonic - due, 0));
      if (this.#lags.length > windowSize) this.#lags.shift();
      this.#scheduleCheck();
    });
  }
}
