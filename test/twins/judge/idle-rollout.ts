import type { Twin } from '../twin.ts';

/** Measures how long a rollout stands still once it is Kubernetes' again: from the bypass annotation until the next commit. */
export class IdleRollout {
  /** The most seconds in a row in which every pod of a StatefulSet was Ready, one was outdated, and none was replaced. */
  longest = 0;
  readonly #twin: Twin;
  #commit: number | undefined;
  #streak = 0;

  constructor(twin: Twin) {
    this.#twin = twin;
  }

  start(): void {
    this.#commit = this.#twin.commits;
  }

  tick(): void {
    const twin = this.#twin;
    const isDue = twin.commits === this.#commit && twin.workloads.some(({ isReady, next }) => isReady && next);
    this.#streak = isDue ? Math.min(this.#streak + 1, twin.stalledFor) : 0;
    this.longest = Math.max(this.longest, this.#streak);
  }
}
