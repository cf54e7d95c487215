import { KubeError } from '../kube/kube-error.ts';
import type { StoreEvent } from '../kube/watch/object-store.ts';
import { pollIntervalOf } from '../membership/model/settings.ts';
import type { Clock } from '../ports/clock.ts';
import type { Metrics, Sample, Sampled } from '../ports/metrics.ts';
import { clustersIn } from './budgets/budget-scope.ts';
import type { BudgetScope } from './budgets/budget-scope.ts';
import { usesBudgets } from './budgets/budget.ts';
import { beforeAndAfter, setsOf } from './cache/caches.ts';
import type { Caches } from './cache/caches.ts';
import { isSameIntent, isSameRemovalRecord, StaleReadError } from './cache/changes.ts';
import type { MemoryStore } from './cache/memory-store.ts';
import type { CachedCluster, CachedPod, CachedSet } from './cache/projections.ts';
import { keyOf } from './cache/resource.ts';
import { isSamePod, isSameRange, mayBeSameProcess } from './cache/workload-changes.ts';
import type { ControllerWaker } from './execute/controller-waker.ts';
import { Debouncer } from './queue/debouncer.ts';
import { MinSafeScheduler } from './queue/min-safe-scheduler.ts';
import { queueLabels } from './queue/work-queue.ts';
import type { WorkQueue } from './queue/work-queue.ts';
import type { Reconciler } from './reconciler.ts';
import type { ReconcileLogs } from './report/reconcile-logs.ts';
import type { StatusStore } from './report/status-store.ts';

/**
 * Concurrent reconciles. The queue limits how many use the CPU. The others wait for a hung store or a slow write, for
 * seconds, and must not keep another RaftCluster's budget open meanwhile.
 */
const workers = 256;
/**
 * Milliseconds after which a reconcile counts as hung. Every step has a timeout, and even confirming a removal with the
 * longest allowed timeouts takes only a few minutes.
 */
const maxReconcileTime = 10 * 60_000;
const labels = { controller: 'raftcluster' } as const;

export interface ControllerOptions {
  readonly queue: WorkQueue;
  readonly reconciler: Pick<Reconciler, 'reconcile' | 'upkeep' | 'raiseMinSafeReplicas' | 'startAbsenceTimers'>;
  readonly waker: Pick<ControllerWaker, 'review' | 'restart'>;
  readonly caches: Caches;
  readonly memories: MemoryStore;
  readonly statuses: Pick<StatusStore, 'isWriting' | 'isWritingStatefulSets'>;
  readonly clock: Clock;
  readonly logs: ReconcileLogs;
  readonly metrics: Metrics;
}

interface EnqueueOptions {
  /** Whether more events are likely to follow. */
  readonly isDebounced?: boolean;
  /** Whether the event may start an absence timer. */
  readonly mayCauseAbsence?: boolean;
  /** Further keys, besides those of the RaftClusters that depend on the StatefulSets. */
  readonly others?: readonly string[];
}

/** Maps watch events to keys, and runs the workers. Events start and cancel absence timers, but are never evidence. */
export class Controller {
  readonly #options: ControllerOptions;
  readonly #queue: WorkQueue;
  readonly #minSafe: MinSafeScheduler;
  readonly #debouncer: Debouncer;
  /** Keys whose reconcile is running and has had no event since it began. */
  readonly #undisturbed = new Set<string>();
  /** Until the caches have synced, a pod that the watch has not delivered yet would appear to be deleted. */
  #isSynced = false;

  constructor(options: ControllerOptions) {
    const { queue, reconciler, clock } = options;
    this.#options = options;
    this.#queue = queue;
    this.#debouncer = new Debouncer(clock, queue);
    this.#minSafe = new MinSafeScheduler({
      clock,
      raise: async (key, suspectPods, signal) =>
        reconciler.raiseMinSafeReplicas(key, suspectPods, { signal, isReconcileImminent: queue.isImminent(key) }),
      onFailure: (key, error) => this.#logFailure(key, 'Updating minSafeReplicas', error),
    });
  }

  /** Runs until the signal aborts and all reconciles have ended. Call it once the caches have synced. */
  async run(signal: AbortSignal): Promise<void> {
    const close = (): void => this.#queue.close();
    signal.addEventListener('abort', close, { once: true });
    if (signal.aborted) close();
    this.#minSafe.start(signal);
    this.#isSynced = true;
    this.enqueueAll();
    await Promise.all(Array.from({ length: workers }, async () => this.#runWorker(signal)));
  }

  /** Describes hung reconciles, if any. */
  hung(): readonly string[] {
    const hung = this.#queue.ages().filter((age) => age > maxReconcileTime).length;
    return hung === 0 ? [] : [`${hung} reconciles have been running for more than ${maxReconcileTime / 1000}s`];
  }

  samples(): Sampled {
    const ages = (): readonly number[] => this.#queue.ages().map((age) => age / 1000);
    const ofController = (value: number): readonly Sample[] => [{ labels, value }];
    const ofQueue = (value: number): readonly Sample[] => [{ labels: queueLabels, value }];
    return {
      controller_runtime_max_concurrent_reconciles: () => ofController(workers),
      controller_runtime_active_workers: () => ofController(ages().length),
      workqueue_depth: () => ofQueue(this.#queue.depth),
      workqueue_unfinished_work_seconds: () => ofQueue(ages().reduce((sum, age) => sum + age, 0)),
      workqueue_longest_running_processor_seconds: () => ofQueue(Math.max(0, ...ages())),
    };
  }

  /** Called when leadership changes, and once the caches have synced. */
  enqueueAll(): void {
    this.#options.memories.onLeadershipChange();
    this.#options.waker.restart();
    for (const cluster of this.#options.caches.clusters()) {
      this.#closeBudget(cluster);
      if (this.#isSynced) this.#options.waker.review(cluster);
      const key = keyOf(cluster);
      if (this.#isSynced) this.#options.reconciler.startAbsenceTimers(key);
      this.#undisturbed.delete(key);
      this.#queue.addToBacklog(key);
    }
  }

  /** Ignores the operator's own status writes. A spec change also queues RaftClusters that share a StatefulSet. */
  onCluster(event: StoreEvent<CachedCluster>): void {
    const { before, after } = beforeAndAfter(event);
    this.#options.caches.indexCluster(event);
    if (this.#isSynced) this.#options.waker.review(event.object, before);
    // Another status may have overwritten a raised `minSafeReplicas`.
    if (!this.#hasCurrentMinSafeReplicas(event.object)) this.#minSafe.notify(keyOf(event.object));
    if (
      before &&
      after &&
      isSameIntent(before, after) &&
      (isSameRemovalRecord(before, after) || this.#isOwnWrite(after))
    )
      return;
    const sets = [before, after].flatMap((cluster) => (cluster ? setsOf(cluster) : []));
    this.#enqueueForSets(event.object.namespace, sets, { others: [keyOf(event.object)] });
  }

  onSet(event: StoreEvent<CachedSet>): void {
    const { before, after } = beforeAndAfter(event);
    this.#options.memories.onSet(event);
    const mayCauseAbsence = !before || !after || !isSameRange(before, after);
    this.#enqueueForSets(event.object.namespace, [event.object.name], { isDebounced: true, mayCauseAbsence });
  }

  onPod(event: StoreEvent<CachedPod>): void {
    const { before, after } = beforeAndAfter(event);
    this.#options.caches.indexPod(event);
    this.#options.memories.onPod(event);
    if (!this.#isSynced || (before && after && isSamePod(before, after))) return;
    const owners = [...new Set([before?.ownerName, after?.ownerName])].filter((name) => typeof name === 'string');
    this.#enqueueForSets(event.object.namespace, owners, { isDebounced: true, mayCauseAbsence: !after });
    if (before && !mayBeSameProcess(before, after)) this.#notifyMinSafe(event.object.namespace, owners, before.name);
  }

  /** Called when a PodDisruptionBudget or the state of its watch changes. */
  onBudgets(scope: BudgetScope): void {
    if (!this.#isSynced) return;
    const { namespace, uid, current } = scope;
    for (const cluster of clustersIn(scope, this.#options.caches)) {
      // Its budget may have been read or loosened only after a pod left. Other budgets in the namespace cannot cause that.
      const isOwn = uid !== undefined || current?.ownerUid === cluster.uid;
      if (isOwn || namespace === undefined) this.#closeBudget(cluster);
      if (this.#options.reconciler.upkeep.isNews(cluster, scope)) this.#enqueue(keyOf(cluster), true, false);
    }
  }

  /** The reconcile that is writing this status requeues itself, even if the write fails. */
  #isOwnWrite({ status, ...cluster }: CachedCluster): boolean {
    return !('invalid' in status) && this.#options.statuses.isWriting({ ...cluster, status });
  }

  /** Whether `minSafeReplicas` comes from a running reconcile that has seen every event. */
  #hasCurrentMinSafeReplicas(cluster: CachedCluster): boolean {
    return this.#undisturbed.has(keyOf(cluster)) && this.#options.statuses.isWritingStatefulSets(cluster);
  }

  /** Adds each key once. A key that is added twice could be dequeued in between, and be reconciled twice. */
  #enqueueForSets(
    namespace: string,
    sets: readonly string[],
    { isDebounced = false, mayCauseAbsence = true, others = [] }: EnqueueOptions,
  ): void {
    // Every key is queued once the caches have synced.
    if (!this.#isSynced) return;
    const { caches, waker } = this.#options;
    const keys = new Set(others);
    for (const cluster of sets.flatMap((set) => caches.clustersOf(namespace, set))) {
      this.#closeBudget(cluster);
      waker.review(cluster);
      keys.add(keyOf(cluster));
    }
    for (const key of keys) this.#enqueue(key, isDebounced, mayCauseAbsence);
    this.#notifyMinSafe(namespace, sets);
  }

  /** A new absence skips the debounce, because the member's silence is measured from the next response. */
  #enqueue(key: string, isDebounced = false, mayCauseAbsence = true): void {
    const hasNewAbsence = this.#isSynced && mayCauseAbsence && this.#options.reconciler.startAbsenceTimers(key);
    this.#undisturbed.delete(key);
    if (isDebounced) this.#debouncer.add(key);
    if (hasNewAbsence || !isDebounced) this.#queue.add(key);
  }

  #closeBudget(cluster: CachedCluster): void {
    if (!this.#isSynced || !usesBudgets(cluster)) return;
    this.#options.reconciler.upkeep
      .closeOnChange(cluster)
      .catch((error: unknown) => this.#logFailure(keyOf(cluster), 'Closing the budget', error));
  }

  #notifyMinSafe(namespace: string, sets: readonly string[], pod?: string): void {
    for (const set of sets)
      for (const cluster of this.#options.caches.clustersOf(namespace, set)) this.#minSafe.notify(keyOf(cluster), pod);
  }

  async #runWorker(signal: AbortSignal): Promise<void> {
    const { reconciler, waker, clock, metrics, logs } = this.#options;
    for (let key = await this.#queue.take(); key !== undefined; key = await this.#queue.take()) {
      const start = clock.now().monotonic;
      this.#debouncer.forget(key);
      this.#undisturbed.add(key);
      const before = this.#cluster(key);
      logs.begin(key);
      const countResult = (result: 'success' | 'requeue' | 'requeue_after' | 'error'): void =>
        metrics.count('controller_runtime_reconcile_total', { ...labels, result });
      try {
        const { requeueAt } = await reconciler.reconcile(key, signal);
        this.#queue.done(key, requeueAt);
        this.#minSafe.reconciled(key, start);
        if (requeueAt === Infinity) countResult('success');
        else countResult(requeueAt > clock.now().monotonic ? 'requeue_after' : 'requeue');
      } catch (error) {
        countResult(error instanceof StaleReadError ? 'requeue' : 'error');
        if (!(error instanceof StaleReadError)) metrics.count('controller_runtime_reconcile_errors_total', labels);
        if (!signal.aborted) this.#logFailure(key, 'Reconcile', error);
        this.#queue.failed(key, this.#longestBackoff(key));
      }
      this.#undisturbed.delete(key);
      // A status that was cached from the response of its write causes no event.
      if (before) waker.review(this.#cluster(key) ?? before, before);
      logs.end(key);
      metrics.time('controller_runtime_reconcile_time_seconds', labels, clock.now().monotonic - start);
    }
  }

  /** Errors must not stretch the time for which the disruption guard counts a voter that has failed. */
  #longestBackoff(key: string): number | undefined {
    const spec = this.#cluster(key)?.spec;
    return spec && !('invalid' in spec) && spec.disruptionGuard?.evictions === true ? pollIntervalOf(spec) : undefined;
  }

  #cluster(key: string): CachedCluster | undefined {
    const [namespace = '', name = ''] = key.split('/');
    return this.#options.caches.cluster(namespace, name);
  }

  /** Logs that `what` failed or read stale state. The caller retries it. */
  #logFailure(key: string, what: string, error: unknown): void {
    const { logs, metrics } = this.#options;
    const log = logs.of(key);
    if (error instanceof StaleReadError) {
      log.debug({}, `${what} restarted: ${error.message}`);
    } else if (error instanceof KubeError) {
      const level = error.code === 'conflict' || error.code === 'notFound' ? 'debug' : 'warn';
      log[level]({ code: error.code }, `${what} failed, will retry: ${error.message}`);
    } else {
      metrics.count('controller_runtime_reconcile_panics_total', labels);
      log.error({ error }, `${what} failed with an internal error, will retry`);
    }
  }
}
