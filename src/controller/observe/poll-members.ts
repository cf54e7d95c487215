import type { Reading, ReadResult } from '../../membership/model/evidence.ts';
import type { PollNeeds } from '../../membership/state/poll.ts';
import { AbortWatch } from '../../ports/abort-watch.ts';
import type { Clock, Timer } from '../../ports/clock.ts';

/** Before a pod is asked that has been asked twice already. Milliseconds. */
const pause = 25;
/** The same after ten reads. It bounds the rate at a leader whose configuration cannot be verified, round after round. */
const longPause = 60;
/**
 * How long the others wait for the pod that led last, and within how much of each other answers are weighed together.
 * Milliseconds.
 */
const paces = { calm: { headStart: 1000, together: 250 }, usual: { headStart: 100, together: 20 } } as const;

interface PolledPod {
  readonly name: string;
  readonly uid: string;
}

export interface PollOptions<Pod extends PolledPod> {
  readonly clock: Clock;
  readonly pods: readonly Pod[];
  /** The pod that led last, or one that may know: what the others say can be judged only once the leader has answered. */
  readonly first?: string | undefined;
  /** Nothing is expected to be new: the answers are weighed when all are there, and a server that is busy has time. */
  readonly isCalm?: boolean;
  /** The least time that the others wait for `first`, in milliseconds. */
  readonly headStart?: number | undefined;
  /** Asks one pod; ends by itself within the request timeout, or early when the signal aborts. */
  readonly query: (pod: Pod, signal: AbortSignal) => Promise<ReadResult>;
  /** The name of the pod that leads by what another one says. */
  readonly leaderIn?: (result: ReadResult) => string | undefined;
  /** Which pods to ask once more, and how long to wait for the others, after the answers so far. */
  readonly needs: (readings: readonly Reading[]) => PollNeeds;
  /** Ends the round at once. */
  readonly signal: AbortSignal;
}

/**
 * One admin round (removal rule §3, "Cached and fresh"): asks the pod that led last, then all others at the same time, and
 * those again whose first answer cannot be judged, until all have answered or enough is known. Who has not answered by
 * then is unknown.
 */
export async function pollMembers<Pod extends PolledPod>(options: PollOptions<Pod>): Promise<readonly Reading[]> {
  if (options.pods.length === 0 || options.signal.aborted) return [];
  return new Poll(options).run();
}

class Poll<Pod extends PolledPod> {
  readonly #options: PollOptions<Pod>;
  readonly #pods: ReadonlyMap<string, Pod>;
  readonly #readings: Reading[] = [];
  /** Names of the pods that have yet to answer. */
  readonly #pending = new Set<string>();
  readonly #attempts = new Map<string, number>();
  readonly #ended = Promise.withResolvers<void>();
  readonly #abandon = new AbortController();
  /** Until the others are asked. */
  #headStartTimer: Timer | undefined;
  /** Until the answers so far are weighed. */
  #evaluationTimer: Timer | undefined;
  /** When the round ends whoever still hangs. */
  #deadline: { readonly at: number; readonly timer: Timer } | undefined;
  readonly #pace: { readonly headStart: number; readonly together: number };

  constructor(options: PollOptions<Pod>) {
    this.#pace = options.isCalm === true ? paces.calm : paces.usual;
    this.#options = options;
    this.#pods = new Map(options.pods.map((pod) => [pod.name, pod]));
  }

  async run(): Promise<readonly Reading[]> {
    const { signal, first } = this.#options;
    const watch = new AbortWatch(signal, () => this.#ended.resolve());
    if (!this.#startFirst(first)) this.#startOthers();
    try {
      await this.#ended.promise;
      return this.#readings;
    } finally {
      watch.end();
      for (const timer of [this.#deadline?.timer, this.#headStartTimer, this.#evaluationTimer]) timer?.cancel();
      // Who still hangs is given up, so that the next round does not wait behind this one's request.
      if (this.#pending.size > 0) this.#abandon.abort();
    }
  }

  /** Asks one that has not been asked before the others; false: there is none. */
  #startFirst(name = ''): boolean {
    const pod = this.#pods.get(name);
    if (!pod || this.#attempts.has(name)) return false;
    this.#headStartTimer?.cancel();
    this.#headStartTimer = this.#options.clock.after(Math.max(this.#pace.headStart, this.#options.headStart ?? 0), () =>
      this.#startOthers(),
    );
    this.#start(pod);
    return true;
  }

  #startOthers(): void {
    this.#headStartTimer?.cancel();
    this.#headStartTimer = undefined;
    for (const pod of this.#pods.values()) if (!this.#attempts.has(pod.name)) this.#start(pod);
  }

  #start(pod: Pod): void {
    this.#pending.add(pod.name);
    this.#query(pod).catch((error: unknown) => this.#ended.reject(error));
  }

  async #query(pod: Pod): Promise<void> {
    const { clock, query } = this.#options;
    const { signal } = this.#abandon;
    const attempts = (this.#attempts.get(pod.name) ?? 0) + 1;
    this.#attempts.set(pod.name, attempts);
    if (attempts > 2) await clock.sleep(attempts > 10 ? longPause : pause, signal).catch(() => {});
    if (signal.aborted) return;
    const queriedAt = clock.now().monotonic;
    const result = await query(pod, signal);
    if (signal.aborted) return;
    this.#pending.delete(pod.name);
    this.#readings.push({ pod: pod.name, podUid: pod.uid, queriedAt, respondedAt: clock.now().monotonic, result });
    const isFirst = this.#headStartTimer !== undefined;
    if (isFirst && this.#startFirst(this.#options.leaderIn?.(result))) return;
    if (isFirst) this.#startOthers();
    if (this.#pending.size === 0) this.#evaluate();
    else this.#evaluationTimer ??= clock.after(this.#pace.together, () => this.#evaluateFromTimer());
  }

  #evaluateFromTimer(): void {
    try {
      this.#evaluate();
    } catch (error) {
      this.#ended.reject(error);
    }
  }

  #evaluate(): void {
    this.#evaluationTimer?.cancel();
    this.#evaluationTimer = undefined;
    const { again, patience } = this.#options.needs(this.#readings);
    for (const name of again) {
      const pod = this.#pods.get(name);
      if (pod && !this.#pending.has(name)) this.#start(pod);
    }
    if (this.#pending.size === 0 || (patience !== undefined && !this.#isAwaiting(again))) this.#ended.resolve();
    else this.#setDeadline(patience);
  }

  /** Whether an open request can still add anything: its pod has not responded yet, or has to respond again. */
  #isAwaiting(again: readonly string[]): boolean {
    return this.#pending.values().some((name) => this.#attempts.get(name) === 1 || again.includes(name));
  }

  /** The earliest end counts, as long as every answer since says that there is one. */
  #setDeadline(patience: number | undefined): void {
    const { clock } = this.#options;
    const at = patience === undefined ? Infinity : clock.now().monotonic + patience;
    if (patience !== undefined && this.#deadline !== undefined && this.#deadline.at <= at) return;
    this.#deadline?.timer.cancel();
    this.#deadline =
      patience === undefined ? undefined : { at, timer: clock.after(patience, () => this.#ended.resolve()) };
  }
}
