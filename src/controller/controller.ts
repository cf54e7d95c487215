import { KubeError } from '../kube/kube-error.ts';
import type { StoreEvent } from '../kube/watch/object-store.ts';
import { pollIntervalOf } from '../membership/model/settings.ts';
import type { Clock } from '../ports/clock.ts';
import type { Metrics, Sample, Sampled } from '../ports/metrics.ts';
import type { BudgetScope } from './budgets/budget-watch.ts';
import { usesBudgets } from './budgets/budget.ts';
import { changeOf, setsOf } from './cache/caches.ts';
import type { Caches } from './cache/caches.ts';
import { isSameIntent, isSameRemovalRecord, StaleReadError } from './cache/changes.ts';
import type { MemoryStore } from './cache/memory-store.ts';
import type { CachedCluster, CachedPod, CachedSet } from './cache/projections.ts';
import { keyOf } from './cache/resource.ts';
import { Debouncer } from './queue/debouncer.ts';
import { MinSafeScheduler } from './queue/min-safe-scheduler.ts';
import { queueLabels } from './queue/work-queue.ts';
import type { WorkQueue } from './queue/work-queue.ts';
import type { Reconciler } from './reconciler.ts';
import type { ReconcileLogs } from './report/reconcile-logs.ts';
import type { StatusStore } from './report/status-store.ts';

/** RaftClusters looked at side by side: passes wait most of the time, those over clusters that hang for seconds. */
const workers = 64;
/**
 * A pass that takes longer hangs: everything in it has a timeout, and even one that confirms a removal with the longest
 * ones allowed takes a few minutes. Milliseconds.
 */
const maxReconcileTime = 10 * 60_000;
const labels = { controller: 'raftcluster' } as const;

export interface ControllerOptions {
  readonly queue: WorkQueue;
  readonly reconciler: Pick<Reconciler, 'reconcile' | 'raiseMinSafeReplicas' | 'startAbsenceTimers'>;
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
  /** Whether somebody may be gone since. */
  readonly mayCauseAbsence?: boolean;
  /** Keys of RaftClusters, beside those that the sets concern. */
  readonly others?: readonly string[];
}

/** Turns watch events into keys, and keys into passes. An event begins and ends absence timers; it is never a fact. */
export class Controller {
  readonly #options: ControllerOptions;
  readonly #queue: WorkQueue;
  readonly #minSafe: MinSafeScheduler;
  readonly #debouncer: Debouncer;
  /** Keys whose pass is under way, and has been concerned by no event since it began. */
  readonly #undisturbed = new Set<string>();
  /** Until the caches are complete, a pod that no watch has delivered yet would be taken for one that is gone. */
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

  /** Works until the signal aborts; resolves when no pass is under way any more. To be called when the caches are complete. */
  async run(signal: AbortSignal): Promise<void> {
    const close = (): void => this.#queue.close();
    signal.addEventListener('abort', close, { once: true });
    if (signal.aborted) close();
    this.#minSafe.start(signal);
    this.#isSynced = true;
    this.enqueueAll();
    await Promise.all(Array.from({ length: workers }, async () => this.#runWorker(signal)));
  }

  /** What hangs, for people; empty: nothing. */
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

  /** After a change of leadership, or once the caches are complete: everything is looked at. */
  enqueueAll(): void {
    for (const cluster of this.#options.caches.clusters()) this.#enqueue(keyOf(cluster));
  }

  /** A RaftCluster's own status writes bring nothing new; its wishes may concern others that name the same StatefulSet. */
  onCluster(event: StoreEvent<CachedCluster>): void {
    const { before, after } = changeOf(event);
    this.#options.caches.indexCluster(event);
    // Another status may have been written over floors that were raised.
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
    const { before, after } = changeOf(event);
    this.#options.memories.onSet(event);
    const mayCauseAbsence = !before || !after || !isSameRange(before, after);
    this.#enqueueForSets(event.object.namespace, [event.object.name], { isDebounced: true, mayCauseAbsence });
  }

  onPod(event: StoreEvent<CachedPod>): void {
    const { before, after } = changeOf(event);
    this.#options.caches.indexPod(event);
    this.#options.memories.onPod(event);
    if (!this.#isSynced || (before && after && isSamePod(before, after))) return;
    const owners = [...new Set([before?.ownerName, after?.ownerName])].filter((name) => typeof name === 'string');
    this.#enqueueForSets(event.object.namespace, owners, { isDebounced: true, mayCauseAbsence: !after });
    if (before && !mayBeSameProcess(before, after)) this.#notifyMinSafe(event.object.namespace, owners, before.name);
  }

  /** A PodDisruptionBudget has changed, or what is known about them. */
  onBudgets({ namespace, uid }: BudgetScope): void {
    for (const cluster of this.#options.caches.clusters(namespace))
      if (usesBudgets(cluster) && (uid === undefined || uid === cluster.uid))
        this.#enqueue(keyOf(cluster), true, false);
  }

  /** The pass that writes it goes on by itself, also when the write fails. */
  #isOwnWrite({ status, ...cluster }: CachedCluster): boolean {
    return !('invalid' in status) && this.#options.statuses.isWriting({ ...cluster, status });
  }

  /** Its floors are those that a pass writes just now, which knew all that the caches know. */
  #hasCurrentMinSafeReplicas(cluster: CachedCluster): boolean {
    return this.#undisturbed.has(keyOf(cluster)) && this.#options.statuses.isWritingStatefulSets(cluster);
  }

  /** Each once: a key that is added twice may be taken in between, and is worked on twice then. */
  #enqueueForSets(
    namespace: string,
    sets: readonly string[],
    { isDebounced = false, mayCauseAbsence = true, others = [] }: EnqueueOptions,
  ): void {
    // All are looked at when the caches are complete.
    if (!this.#isSynced) return;
    const { caches } = this.#options;
    const keys = new Set(others);
    for (const set of sets) for (const cluster of caches.clustersOf(namespace, set)) keys.add(keyOf(cluster));
    for (const key of keys) this.#enqueue(key, isDebounced, mayCauseAbsence);
    this.#notifyMinSafe(namespace, sets);
  }

  /** Who is gone is looked at at once: its silence counts from the next answer on. */
  #enqueue(key: string, isDebounced = false, mayCauseAbsence = true): void {
    const hasNewAbsence = this.#isSynced && mayCauseAbsence && this.#options.reconciler.startAbsenceTimers(key);
    this.#undisturbed.delete(key);
    if (isDebounced) this.#debouncer.add(key);
    if (hasNewAbsence || !isDebounced) this.#queue.add(key);
  }

  #notifyMinSafe(namespace: string, sets: readonly string[], pod?: string): void {
    for (const set of sets)
      for (const cluster of this.#options.caches.clustersOf(namespace, set)) this.#minSafe.notify(keyOf(cluster), pod);
  }

  async #runWorker(signal: AbortSignal): Promise<void> {
    const { reconciler, clock, metrics, logs } = this.#options;
    for (let key = await this.#queue.take(); key !== undefined; key = await this.#queue.take()) {
      const start = clock.now().monotonic;
      this.#debouncer.forget(key);
      this.#undisturbed.add(key);
      logs.begin(key);
      const countResult = (result: 'success' | 'requeue' | 'requeue_after' | 'error'): void =>
        metrics.count('controller_runtime_reconcile_total', { ...labels, result });
      try {
        const { wakeAt } = await reconciler.reconcile(key, signal);
        this.#queue.done(key, wakeAt);
        this.#minSafe.reconciled(key, start);
        if (wakeAt === Infinity) countResult('success');
        else countResult(wakeAt > clock.now().monotonic ? 'requeue_after' : 'requeue');
      } catch (error) {
        countResult(error instanceof StaleReadError ? 'requeue' : 'error');
        if (!(error instanceof StaleReadError)) metrics.count('controller_runtime_reconcile_errors_total', labels);
        if (!signal.aborted) this.#logFailure(key, 'Reconcile', error);
        this.#queue.failed(key, this.#longestBackoff(key));
      }
      this.#undisturbed.delete(key);
      logs.end(key);
      metrics.time('controller_runtime_reconcile_time_seconds', labels, clock.now().monotonic - start);
    }
  }

  /** Errors must not stretch the time for which the disruption guard counts a voter that has failed. */
  #longestBackoff(key: string): number | undefined {
    const [namespace = '', name = ''] = key.split('/');
    const spec = this.#options.caches.cluster(namespace, name)?.spec;
    return spec && !('invalid' in spec) && spec.disruptionGuard?.evictions === true ? pollIntervalOf(spec) : undefined;
  }

  /** `what` failed, or has to start over: it is tried again. */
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

/** Whether an update changes nothing by which a pod can become one that is not wanted. */
function isSameRange(before: CachedSet, after: CachedSet): boolean {
  return (
    before.generation === after.generation &&
    before.observedGeneration === after.observedGeneration &&
    before.deleting === after.deleting
  );
}

/** Most updates of a pod change nothing that decisions rest on. Becoming Ready is no fact either, but a good moment to ask. */
function isSamePod(before: CachedPod, after: CachedPod): boolean {
  return (
    before.terminating === after.terminating &&
    before.ip === after.ip &&
    before.ownerUid === after.ownerUid &&
    before.ready === after.ready &&
    before.crashLooping === after.crashLooping
  );
}

/** Whether the process in the pod may be the one that was a live voter. */
function mayBeSameProcess(before: CachedPod, after: CachedPod | undefined): boolean {
  return after?.uid === before.uid && (after.ready || !before.ready);
}
