/** The values of `PodFacts.problem` that have advice of their own. */
export const nodeLost = 'NodeLost';
export const crashLoop = 'CrashLoopBackOff';
export const unschedulable = 'Unschedulable';

/** The container that keeps the store from running. If the store runs, a sidecar that keeps the pod from being Ready. */
export interface FailingContainer {
  readonly name: string;
  readonly role: 'store' | 'init' | 'sidecar';
  /**
   * - `exited`: its run has just ended, and nothing shows yet that the next one will.
   * - `crashing`: it is down after a short run that was not its first.
   * - `looping`: it has restarted repeatedly, and is down or has not yet outlasted its last run.
   * - `blocked`: the kubelet cannot start it.
   * - `slow`: it has been starting for minutes.
   * - `unready`: a sidecar runs, but fails its readiness probe while the store passes its own.
   */
  readonly state: 'exited' | 'crashing' | 'looping' | 'blocked' | 'slow' | 'unready';
  /** As `PodFacts.problem`, but of this container, and the same in every phase of a crash loop. */
  readonly problem?: string;
  /** What ended its last run, if the exit shows that. A probe is only a possibility. */
  readonly killer?: 'memory' | 'probe';
  /** `kubectl logs` shows another container unless this one is named. */
  readonly needsName?: boolean;
}
