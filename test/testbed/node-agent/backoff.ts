/** All in milliseconds. */
export interface BackoffSchedule {
  /** Before each restart in a row. The last one repeats. */
  readonly delays: readonly number[];
  /** The delays start over once a process has run for this long. */
  readonly resetsAfter: number;
}

export const BACKOFFS = {
  fast: { delays: [200, 400, 800, 1_600, 3_000], resetsAfter: 10_000 },
  crowded: { delays: [1_500, 3_000, 6_000], resetsAfter: 10_000 },
  /** A kubelet restarts a container after its first exit as soon as it notices. */
  kubelet: { delays: [1_000, 10_000, 20_000, 40_000, 80_000, 160_000, 300_000], resetsAfter: 600_000 },
} as const satisfies Readonly<Record<string, BackoffSchedule>>;

/** The restart backoff of one container. */
export class Backoff {
  #schedule: BackoffSchedule | undefined;
  #exits = 0;

  /** Whether the last exit was not the first in a row. */
  get isRepeated(): boolean {
    return this.#exits > 1;
  }

  /** Milliseconds until the restart of a process that ran for `ranFor` milliseconds. A new schedule starts over. */
  next(schedule: BackoffSchedule, ranFor: number): number {
    if (schedule !== this.#schedule || ranFor > schedule.resetsAfter) this.#exits = 0;
    this.#schedule = schedule;
    return schedule.delays[Math.min(this.#exits++, schedule.delays.length - 1)] ?? 0;
  }
}
