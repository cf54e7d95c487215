/** The software in the pods of a simulated cluster, as the kubelets control it. */
export interface Workload {
  /** Starts the process of a pod. `exited` is called when it ends by itself; the kubelet then starts it again in place. */
  start(pod: StartedPod, exited?: () => void): RunningProcess;
  /** Called when both the pod with this UID and its process are gone. */
  gone(uid: string): void;
}

/** The pod that a process runs in, as its environment shows it. */
export interface StartedPod {
  readonly namespace: string;
  /** Also the host name: `arc-writer-0`. */
  readonly name: string;
  readonly uid: string;
  readonly ip: string;
  readonly ordinal: number;
  readonly labels: Readonly<Record<string, string>>;
  /** The name of the StatefulSet. */
  readonly statefulSet: string;
  /**
   * Identifies its volume: the same value is the same data, and a new value is an empty disk. As with a lock on the
   * data directory, a second process waits until the first has exited.
   */
  readonly disk: string;
  readonly flaw?: Flaw | undefined;
  /** The host under which its peers reach it, if that is not the DNS name of a local pod. */
  readonly host?: string | undefined;
}

/**
 * What is wrong with a pod template. `crash`: the process exits at every start. `stray`: it uses an empty data directory
 * and does not know its peers, so it becomes a Ready cluster of its own. `unready`: the process works, but its readiness
 * probe always fails. `twin`: etcd pods with empty volumes bootstrap a second cluster together. None touches a member's data.
 */
export type Flaw = (typeof flaws)[number];
const flaws = ['crash', 'stray', 'unready', 'twin'] as const;
export const flawAnnotation = 'example.com/flaw';

/** Of a pod or a template. */
export function flawOf({ annotations }: { readonly annotations?: Readonly<Record<string, string>> }): Flaw | undefined {
  return flaws.find((flaw) => flaw === annotations?.[flawAnnotation]);
}

/** A running process. After `kill`, or once `done` was called, it no longer responds. */
export interface RunningProcess {
  /**
   * SIGTERM. The process may take any time, for example to leave the cluster, and then calls `done` once. The kubelet
   * calls `kill` after the grace period. Without `graceful` it exits as fast as it can.
   */
  stop(graceful: boolean, done: () => void): void;
  /** SIGKILL. The disk stays as it is, and a pending `done` is never called. */
  kill(): void;
  /** SIGSTOP: connections stay open, but the process does not respond and no timer fires. */
  freeze(): void;
  /** SIGCONT. */
  thaw(): void;
  /** Its readiness probe. */
  isReady(): boolean;
}
