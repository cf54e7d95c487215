import { PATIENCE } from '../users/patience.ts';

/** When a twin waited for something other than Kubernetes or the operator. All are seconds of the history. */
export interface Waits {
  /** The user committed the bypass annotation to a rollout that had not finished. */
  readonly annotatedAt?: number | undefined;
  /** The last time that the user had to act. */
  readonly steppedInAt?: number | undefined;
  /** A failure had passed, but the kubelet had not yet restarted a pod. */
  readonly inBackoff?: ReadonlySet<number>;
}

/** How many of the seconds in which a write failed are not the twin's fault. */
export function excusedOutage(down: readonly number[], { annotatedAt = 0, steppedInAt = 0, inBackoff }: Waits): number {
  const rest = down.filter((second) => second >= annotatedAt && inBackoff?.has(second) !== true);
  const beforeUser = rest.filter((second) => second < steppedInAt).length;
  return down.length - rest.length + Math.min(beforeUser, PATIENCE);
}
