import { hasCrashingImage } from '../broken-images.ts';
import type { Pod } from '../cluster-view.ts';

/**
 * Follows the pods that still wait out a backoff from before a failure passed. One twin's pod can retry a second too early and
 * the other's just in time, which with a kubelet's backoff is a difference of minutes.
 */
export class LingeringBackoff {
  /** The seconds of the history in which there was such a pod. */
  readonly seconds = new Set<number>();
  /** Wall clock, in milliseconds. */
  #passedAt = -Infinity;

  failurePassed(): void {
    this.#passedAt = Date.now();
  }

  tick(now: number, pods: readonly Pod[]): void {
    if (pods.some((pod) => this.#awaitsRestart(pod))) this.seconds.add(now);
  }

  #awaitsRestart(pod: Pod): boolean {
    const { state, lastState } = pod.status?.containerStatuses?.[0] ?? {};
    if (!state?.waiting || !lastState?.terminated || hasCrashingImage(pod)) return false;
    return Date.parse(lastState.terminated.startedAt) <= this.#passedAt;
  }
}
