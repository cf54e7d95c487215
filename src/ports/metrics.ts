/** As in controller-runtime, both labels of a queue are the name of its controller. */
type Queue = { readonly [label in 'name' | 'controller']: 'raftcluster' };

/** The labels of each counter and histogram. Member IDs are never labels, because their cardinality is unbounded. */
interface Labels {
  readonly controller_runtime_reconcile_total: {
    readonly controller: 'raftcluster';
    readonly result: 'success' | 'requeue' | 'requeue_after' | 'error';
  };
  readonly controller_runtime_reconcile_errors_total: { readonly controller: 'raftcluster' };
  readonly controller_runtime_reconcile_panics_total: { readonly controller: 'raftcluster' };
  readonly controller_runtime_reconcile_time_seconds: { readonly controller: 'raftcluster' };
  readonly workqueue_adds_total: Queue;
  readonly workqueue_retries_total: Queue;
  readonly workqueue_queue_duration_seconds: Queue;
  readonly workqueue_work_duration_seconds: Queue;
  readonly rest_client_requests_total: { readonly code: string; readonly method: string; readonly host: string };
  readonly raftcluster_admin_request_duration_seconds: {
    readonly store: string;
    readonly operation: AdminOperation;
    readonly result: string;
  };
}

export type AdminOperation =
  | 'read'
  | 'recheck'
  | 'mayRemove'
  | 'remove'
  | 'handOver'
  | 'admit'
  | 'readPlacement'
  | 'evacuate'
  | 'logIn';

type Timed = Extract<keyof Labels, `${string}_seconds`>;

/** Counters and histograms. Gauges are read at scrape time instead (`Sampled`). */
export interface Metrics {
  count<N extends Exclude<keyof Labels, Timed>>(name: N, labels: Labels[N]): void;
  /** `duration` in milliseconds of the monotonic clock. */
  time<N extends Timed>(name: N, labels: Labels[N], duration: number): void;
}

/** For code that runs without a metrics endpoint. */
export const noMetrics: Metrics = { count: () => {}, time: () => {} };

/** One value of a gauge. */
export interface Sample {
  readonly labels: Readonly<Record<string, string>>;
  readonly value: number;
}

/** Gauges by full metric name. They are read at scrape time, one metric after another. */
export type Sampled = Readonly<Record<string, () => Iterable<Sample>>>;
