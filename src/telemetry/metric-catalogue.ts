import { storeTypes } from '../api/stores.ts';

/** The labels of one series of a metric. */
export type Series = Readonly<Record<string, string>>;

export interface Metric {
  readonly kind: 'counter' | 'gauge' | 'histogram';
  readonly labels: readonly string[];
  readonly help: string;
  /** True if it is computed at scrape time instead of recorded as events happen. */
  readonly isSampled: boolean;
  /** Series that are initialised to 0, so that their first increment is visible as an increase. */
  readonly series: readonly Series[];
}

const controller = ['controller'];
const queue = ['name', 'controller'];
const cluster = ['namespace', 'name'];

const ofController = { controller: 'raftcluster' };
const ofQueue = { name: 'raftcluster', ...ofController };

/** Every metric that is served. The registry and docs/reference/metrics.md are generated from it. */
export const metricCatalogue: Readonly<Record<string, Metric>> = {
  controller_runtime_reconcile_total: counter(
    ['controller', 'result'],
    'Reconciles by result: success, requeue (immediately), requeue_after (later) or error.',
    ['success', 'requeue', 'requeue_after', 'error'].map((result) => ({ ...ofController, result })),
  ),
  controller_runtime_reconcile_errors_total: counter(controller, 'Reconciles that failed and will be retried.', [
    ofController,
  ]),
  controller_runtime_reconcile_panics_total: counter(
    controller,
    'Reconciles that failed because of a bug in the operator.',
    [ofController],
  ),
  controller_runtime_reconcile_time_seconds: histogram(controller, 'Duration of a reconcile.'),
  controller_runtime_max_concurrent_reconciles: gauge(controller, 'Maximum number of concurrent reconciles.'),
  controller_runtime_active_workers: gauge(controller, 'Reconciles in progress.'),
  workqueue_depth: gauge(queue, 'RaftClusters waiting in the work queue.'),
  workqueue_adds_total: counter(queue, 'Additions to the work queue.', [ofQueue]),
  workqueue_retries_total: counter(queue, 'Retries scheduled after a failed reconcile.', [ofQueue]),
  workqueue_queue_duration_seconds: histogram(queue, 'Time that a RaftCluster waited in the work queue.'),
  workqueue_work_duration_seconds: histogram(queue, 'Time spent processing a RaftCluster.'),
  workqueue_unfinished_work_seconds: gauge(queue, 'Total running time of the reconciles in progress.'),
  workqueue_longest_running_processor_seconds: gauge(queue, 'Running time of the oldest reconcile in progress.'),
  rest_client_requests_total: counter(
    ['code', 'method', 'host'],
    'Requests to the API server, by status code (`<error>` if there was no response).',
  ),
  leader_election_master_status: gauge(['name'], '1 if this replica holds the Lease, otherwise 0.'),
  raftcluster_voters: gauge(cluster, 'Voters in the Raft configuration, including dead ones.'),
  raftcluster_live_voters: gauge(cluster, 'Voters that respond and are the leader or follow it.'),
  raftcluster_dead_voters: gauge(
    cluster,
    'Voters that are not live for any reason. Includes restarting pods, whose members are not removed.',
  ),
  raftcluster_fault_tolerance: gauge(
    cluster,
    'Live voters minus quorum: how many more can fail. Negative if quorum is lost.',
  ),
  raftcluster_node_fault_tolerance: gauge(
    cluster,
    'How many nodes can fail without losing quorum, in the worst case. Absent if unknown.',
  ),
  raftcluster_zone_fault_tolerance: gauge(
    cluster,
    'How many zones can fail without losing quorum, in the worst case. Absent if unknown, as before Kubernetes 1.35.',
  ),
  raftcluster_oldest_dead_voter_age_seconds: gauge(
    cluster,
    'Time since the pod of the oldest dead voter was seen scaled away and deleted, or 0 if there is none. It continues through outages and failovers.',
  ),
  raftcluster_wait_remaining_seconds: gauge(
    [...cluster, 'kind'],
    'Time until the earliest deadline of that kind in status.waits. Negative if it has passed, and absent without such work.',
  ),
  raftcluster_members: gauge(
    [...cluster, 'verdict', 'reason'],
    'Members by verdict and reason (docs/reference/reasons.md).',
  ),
  raftcluster_ready: gauge([...cluster, 'reason'], '1 if the Ready condition is True, otherwise 0.'),
  raftcluster_removal_blocked: gauge(
    [...cluster, 'reason'],
    '1 while a safety check blocks a removal, otherwise absent.',
  ),
  raftcluster_removal_delay_seconds: gauge(cluster, 'The value of spec.removal.delay.'),
  raftcluster_stalled: gauge(
    [...cluster, 'reason'],
    '1 while the Stalled condition is True and manual action is needed, otherwise absent.',
  ),
  raftcluster_members_behind: gauge(
    cluster,
    'NATS only. Live members that have not been current in their streams, or have lacked messages, for 30 s. Absent if none.',
  ),
  raftcluster_writes_refused: gauge(
    cluster,
    '1 while the store refuses writes for another cause than lost quorum (StoreAlarm), otherwise 0. Absent if unknown.',
  ),
  raftcluster_suspended: gauge(
    cluster,
    '1 while suspended, otherwise 0. A suspended RaftCluster only exports this, its removal delay and its removals.',
  ),
  raftcluster_disruption_guarded: gauge(
    [...cluster, 'reason'],
    '1 if the disruption guard is active as requested, else 0. Only present if spec.disruptionGuard is enabled.',
  ),
  raftcluster_evictions_allowed: gauge(cluster, 'Live voters that the disruption guard allows to be evicted now.'),
  raftcluster_disruption_blocked: gauge(
    [...cluster, 'operation'],
    '1 while the disruption guard blocks the operation (eviction or rollout), else 0.',
  ),
  raftcluster_certificate_expiration_timestamp_seconds: gauge(
    [...cluster, 'certificate'],
    'When the most urgent `server`, `ca` or `client` certificate expires, in seconds since the Unix epoch.',
  ),
  raftcluster_certificate_expiring: gauge(
    [...cluster, 'certificate'],
    '1 if that certificate has expired, or has under a twelfth of its lifetime and under 28 days left, else 0.',
  ),
  raftcluster_removals_total: sampledCounter(
    [...cluster, 'result'],
    'Removals completed by this process, by verified result.',
  ),
  raftcluster_admin_request_duration_seconds: histogram(
    ['store', 'operation', 'result'],
    'Duration of requests to store admin APIs. A `recheck` covers all members.',
    // Removals are rare: the first one must not be missed.
    storeTypes.flatMap((store) =>
      ['removed', 'rejected', 'unknown'].map((result) => ({ store, operation: 'remove', result })),
    ),
  ),
  raftcluster_events_lost_total: sampledCounter(
    [],
    'Events dropped because the API server did not accept them or the queue was full. They are still logged.',
  ),
  raftcluster_watch_staleness_seconds: gauge(
    ['resource'],
    'Time since the watch last received an event or bookmark. +Inf if it never has.',
  ),
  raftcluster_connections_over_budget: gauge(
    [],
    'Connections to pods that exceed the memory budget and are reopened for every poll.',
  ),
  raftcluster_needed_memory_limit_bytes: gauge([], 'The memory limit that would keep all connections to pods open.'),
  nodejs_eventloop_lag_seconds: gauge([], 'Maximum event loop lag over the last 30 seconds.'),
  process_cpu_seconds_total: sampledCounter([], 'User and system CPU time of the operator.'),
  process_resident_memory_bytes: gauge([], 'Resident memory of the operator.'),
  process_start_time_seconds: gauge([], 'Start time of the operator, in seconds since the Unix epoch.'),
};

function counter(labels: readonly string[], help: string, series: readonly Series[] = []): Metric {
  return { kind: 'counter', labels, help, isSampled: false, series };
}

function sampledCounter(labels: readonly string[], help: string): Metric {
  return { kind: 'counter', labels, help, isSampled: true, series: [] };
}

function gauge(labels: readonly string[], help: string): Metric {
  return { kind: 'gauge', labels, help, isSampled: true, series: [] };
}

function histogram(labels: readonly string[], help: string, series: readonly Series[] = []): Metric {
  return { kind: 'histogram', labels, help, isSampled: false, series };
}
