import type { Cluster } from '../cluster.ts';
import type { Step } from '../history.ts';
import type { Timeline } from '../timeline.ts';
import type { Twin } from '../twin.ts';
import { excusedOutage } from './excuses.ts';
import { IdleRollout } from './idle-rollout.ts';
import type { Outcome } from './judge.ts';
import { LingeringBackoff } from './lingering-backoff.ts';

/** Collects what the judge needs to know of one twin. */
export class Observer {
  readonly twin: Twin;
  readonly #cluster: Cluster;
  readonly #timeline: Timeline;
  readonly #backoff = new LingeringBackoff();
  readonly #idle: IdleRollout;
  #annotatedAt: number | undefined;

  constructor(cluster: Cluster, twin: Twin, timeline: Timeline) {
    this.twin = twin;
    this.#cluster = cluster;
    this.#timeline = timeline;
    this.#idle = new IdleRollout(twin);
  }

  /** Seconds since a pod last waited for the kubelet, although its failure had passed. */
  get sinceBackoff(): number {
    return this.#timeline.now - Math.max(...this.#backoff.seconds);
  }

  /** Call it after the twin has taken these steps. */
  tick(steps: readonly Step[]): void {
    const { now } = this.#timeline;
    if (steps.some((step) => step.do === 'recover')) this.#backoff.failurePassed();
    if (steps.some((step) => step.do === 'annotate')) this.#idle.start();
    this.#backoff.tick(now, this.#cluster.view.pods(this.twin.namespace));
    this.#idle.tick();
  }

  /** The twin's rollout has waited for its user until now. */
  excuseUntilNow(): void {
    this.#annotatedAt = this.#timeline.now;
  }

  /** `steppedInAt` is the last second at which its user had to act. */
  async outcome(steppedInAt: number | undefined): Promise<Outcome> {
    const { isUpdated, isReady, client } = this.twin;
    const results = await client.finish();
    const waits = { annotatedAt: this.#annotatedAt, steppedInAt, inBackoff: this.#backoff.seconds };
    return { isUpdated, isReady, ...results, excused: excusedOutage(client.downAt, waits), idle: this.#idle.longest };
  }
}
