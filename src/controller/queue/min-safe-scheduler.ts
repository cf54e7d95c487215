import type { Clock, Timer } from '../../ports/clock.ts';

/** Milliseconds after an event. A reconcile that no pod delays has finished by then. */
const initialDelay = 400;
/** The longest backoff after failures, in milliseconds. */
const longestBackoff = 60_000;

interface Entry {
  timer: Timer | undefined;
  failures: number;
  /** Pods whose voter may be gone and that no reconcile has queried since, with the monotonic time of the event. */
  readonly suspectPods: Map<string, number>;
}

export interface MinSafeSchedulerOptions {
  readonly clock: Clock;
  /**
   * Raises the published `minSafeReplicas` to what Kubernetes shows. `suspectPods` holds pod names. Returns false if a part of
   * the update was left to a reconcile.
   */
  readonly raise: (key: string, suspectPods: ReadonlySet<string>, signal: AbortSignal) => Promise<boolean>;
  /** Called with the error of an attempt, which is then retried. */
  readonly onFailure: (key: string, error: unknown) => void;
}

/**
 * Keeps `minSafeReplicas` from staying too low while a reconcile waits for unresponsive pods. Shortly after each event it is
 * compared with what Kubernetes shows, whether or not a reconcile is running.
 */
export class MinSafeScheduler {
  readonly #options: MinSafeSchedulerOptions;
  readonly #entries = new Map<string, Entry>();
  /** Aborted before `start`, because caches that have not synced show too little. */
  #signal = AbortSignal.abort();

  constructor(options: MinSafeSchedulerOptions) {
    this.#options = options;
  }

  /** Accepts notifications until the signal aborts. */
  start(signal: AbortSignal): void {
    this.#signal = signal;
    signal.addEventListener('abort', () => this.#close(), { once: true });
  }

  /** The RaftCluster has changed. If `pod` is given, its voter may be gone. */
  notify(key: string, pod?: string): void {
    if (this.#signal.aborted) return;
    const entry = this.#entries.get(key) ?? { timer: undefined, failures: 0, suspectPods: new Map<string, number>() };
    this.#entries.set(key, entry);
    if (pod !== undefined) entry.suspectPods.set(pod, this.#options.clock.now().monotonic);
    this.#setTimer(key, entry);
  }

  /** A reconcile that began at `since` has finished, so earlier events are in the status. */
  reconciled(key: string, since: number): void {
    const suspectPods = this.#entries.get(key)?.suspectPods ?? new Map<string, number>();
    for (const [pod, at] of suspectPods) if (at <= since) suspectPods.delete(pod);
    this.#forgetIdle(key);
  }

  #close(): void {
    for (const { timer } of this.#entries.values()) timer?.cancel();
    this.#entries.clear();
  }

  #setTimer(key: string, entry: Entry): void {
    const delay = Math.min(initialDelay * 2 ** entry.failures, longestBackoff);
    entry.timer ??= this.#options.clock.after(delay, () => void this.#attempt(key, entry));
  }

  async #attempt(key: string, entry: Entry): Promise<void> {
    try {
      const isComplete = await this.#options.raise(key, new Set(entry.suspectPods.keys()), this.#signal);
      entry.failures = 0;
      entry.timer = undefined;
      if (isComplete || this.#signal.aborted) this.#forgetIdle(key);
      else this.#setTimer(key, entry);
    } catch (error) {
      if (this.#signal.aborted) return;
      this.#options.onFailure(key, error);
      entry.failures++;
      entry.timer = undefined;
      this.#setTimer(key, entry);
    }
  }

  #forgetIdle(key: string): void {
    const entry = this.#entries.get(key);
    if (entry && entry.timer === undefined && entry.suspectPods.size === 0) this.#entries.delete(key);
  }
}
