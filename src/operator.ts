import { leaseAnnotationsOf, ownBuild } from './api/version.ts';
import { perStore } from './api/stores.ts';
import { AdminAccessCache } from './controller/admin/admin-access-cache.ts';
import { measuredDriver } from './controller/admin/measured-driver.ts';
import { TlsClients } from './controller/admin/tls-clients.ts';
import { BudgetWatch } from './controller/budgets/budget-watch.ts';
import type { BudgetScope } from './controller/budgets/budget-scope.ts';
import { Caches } from './controller/cache/caches.ts';
import { MemoryStore } from './controller/cache/memory-store.ts';
import type { CachedCluster } from './controller/cache/projections.ts';
import { raftClusters } from './controller/cache/resource.ts';
import { Watches } from './controller/cache/watches.ts';
import { Controller } from './controller/controller.ts';
import { createReconciler } from './controller/create-reconciler.ts';
import { ControllerWaker } from './controller/execute/controller-waker.ts';
import { Observer } from './controller/observe/observer.ts';
import { WorkQueue } from './controller/queue/work-queue.ts';
import { clusterSamples, RemovalCounts } from './controller/report/cluster-metrics.ts';
import { ReconcileLogs } from './controller/report/reconcile-logs.ts';
import { removalAction } from './controller/report/status-events.ts';
import { StatusStore } from './controller/report/status-store.ts';
import { isDataOnPvc } from './controller/observe/data-location.ts';
import { EventRecorder } from './kube/event-recorder.ts';
import type { KubeClient } from './kube/kube-client.ts';
import { LeaseElector } from './kube/lease-elector.ts';
import type { LeaseTimes } from './kube/lease-elector.ts';
import { StatusWriter } from './kube/status-writer.ts';
import type { PodState } from './page/source.ts';
import type { Clock } from './ports/clock.ts';
import type { CreateHttpClient } from './ports/http.ts';
import type { Log } from './ports/log.ts';
import type { ConnectMessaging } from './ports/messaging.ts';
import type { Metrics, Sampled } from './ports/metrics.ts';
import type { Random } from './ports/random.ts';
import type { Drivers } from './stores/drivers.ts';

export interface OperatorOptions {
  readonly client: KubeClient;
  readonly createHttpClient: CreateHttpClient;
  readonly connectMessaging: ConnectMessaging;
  readonly drivers: Drivers;
  readonly clock: Clock;
  readonly random: Random;
  readonly log: Log;
  readonly metrics: Metrics;
  readonly namespace: string | undefined;
  /** Undefined if leader election is disabled: this process then leads from the start. */
  readonly leaseNamespace: string | undefined;
  readonly leaseTimes: LeaseTimes;
  readonly host: string;
  /** Aborts on shutdown. From that turn of the event loop on, no request is sent to a store. */
  readonly stopping: AbortSignal;
}

/** Above this queue depth, optional work is deferred. */
const busyDepth = 100;
const leaseName = 'raftcluster-operator';
/** Milliseconds to flush pending events on shutdown. */
const flushTimeout = 2000;

/** Wires the operator together over its ports. `main.ts` supplies real ports, and the simulation its own. */
export class Operator {
  readonly #options: OperatorOptions;
  readonly #watches: Watches;
  readonly #budgets: BudgetWatch;
  readonly #caches: Caches;
  readonly #memories: MemoryStore;
  readonly #counts = new RemovalCounts();
  readonly #clients: TlsClients;
  readonly #recorder: EventRecorder;
  readonly #elector: LeaseElector;
  readonly #controller: Controller;

  constructor(options: OperatorOptions) {
    const { client, clock, random, log, metrics, namespace, drivers, stopping } = options;
    this.#options = options;
    const watches = new Watches({ client, clock, random, log, namespace, isDataOnPvc });
    const caches = new Caches(watches.clusters.store, watches.sets.store, watches.pods.store);
    const memories = new MemoryStore(clock);
    const elector = new LeaseElector({
      client,
      clock,
      random,
      log,
      namespace: options.leaseNamespace ?? '',
      name: leaseName,
      host: options.host,
      times: options.leaseTimes,
      annotationsOf: (identity) => leaseAnnotationsOf(identity, ownBuild),
      onStartedLeading: () => this.#controller.enqueueAll(),
      onStoppedLeading: () => this.#controller.enqueueAll(),
    });
    const holder = elector.identity;
    const isLeading = (): boolean => this.isLeading();
    const logs = new ReconcileLogs(log, holder);
    const queue = new WorkQueue(clock, random, metrics, (key) => memories.hasAbsenceTimers(key));
    const recorder = new EventRecorder({
      client,
      clock,
      random,
      log,
      controller: 'raftcluster.dev/operator',
      instance: holder,
      priorityAction: removalAction,
      isBusy: () => queue.depth > busyDepth,
    });
    const clients = new TlsClients(options.createHttpClient);
    const measured = perStore((type) => measuredDriver(type, drivers[type], clock, metrics));
    const accesses = new AdminAccessCache(client, clock, clients, measured, log, options.connectMessaging);
    const statuses = new StatusStore({
      writer: new StatusWriter(client, raftClusters),
      recorder,
      known: (...name) => caches.cluster(...name),
      remember: (cluster) => watches.clusters.put(cluster),
      logs,
      counts: this.#counts,
      clock,
    });
    const onChange = (scope: BudgetScope): void => this.#controller.onBudgets(scope);
    const budgets = new BudgetWatch({ client, clock, random, log, namespace, stopping, onChange });
    const requeue = (key: string): void => queue.add(key);
    const reconciler = createReconciler({
      client,
      caches,
      memories,
      accesses,
      observer: new Observer({ caches, client, clock, budgets, isBusy: () => queue.depth > busyDepth }),
      statuses,
      budgets,
      stopping,
      requeue,
      clock,
      random,
      logs,
      holder,
      isLeading,
    });
    this.#watches = watches;
    this.#budgets = budgets;
    this.#caches = caches;
    this.#memories = memories;
    this.#clients = clients;
    this.#recorder = recorder;
    this.#elector = elector;
    const waker = new ControllerWaker({ client, caches, memories, clock, logs, stopping, isLeading, requeue });
    this.#controller = new Controller({ queue, reconciler, waker, caches, memories, statuses, clock, logs, metrics });
  }

  /** The reasons why this replica is not ready, if any. A standby is ready too. */
  unready(): readonly string[] {
    return this.#watches.unready();
  }

  /** Describes hung reconciles. An unreachable API server does not count, because a restart would not fix it. */
  hung(): readonly string[] {
    return this.#controller.hung();
  }

  /** The number of RaftClusters. Undefined until the caches have synced. */
  size(): number | undefined {
    return this.#watches.hasSynced ? this.#watches.clusters.store.size : undefined;
  }

  /** Every cached RaftCluster, also on a standby. */
  clusters(): Iterable<CachedCluster> {
    return this.#caches.clusters();
  }

  cluster(namespace: string, name: string): CachedCluster | undefined {
    return this.#caches.cluster(namespace, name);
  }

  /** The state of a StatefulSet pod in the watch cache, for the status page. */
  podState(namespace: string, name: string): PodState {
    if (!this.#watches.hasSynced) return 'unknown';
    const pod = this.#caches.pod(namespace, name);
    if (pod === undefined) return 'gone';
    return pod.terminating ? 'terminating' : 'present';
  }

  /** Metrics that are computed at scrape time. Only the leader reports the state of RaftClusters. */
  samples(): Sampled {
    const { clock } = this.#options;
    return {
      leader_election_master_status: () => [{ labels: { name: leaseName }, value: +this.isLeading() }],
      ...this.#controller.samples(),
      ...this.#watches.samples(clock),
      raftcluster_events_lost_total: () => [{ labels: {}, value: this.#recorder.lost }],
      ...clusterSamples(
        () => (this.isLeading() ? this.#caches.clusters() : []),
        (cluster) => ({
          memory: this.#memories.get(cluster),
          removals: this.#counts.of(cluster),
          now: clock.now(),
        }),
      ),
    };
  }

  /** Waits until the caches have synced or the signal aborts, and returns the remaining problems. Changes nothing. */
  async check(signal: AbortSignal): Promise<readonly string[]> {
    const checking = new AbortController();
    const watching = this.#watches.run(this.#controller, checking.signal);
    await Promise.race([this.#watches.synced(), aborted(signal)]);
    const problems = this.unready();
    checking.abort();
    await watching;
    return problems;
  }

  /** Runs until `stopping` aborts, and resolves when shutdown is complete. */
  async run(): Promise<void> {
    const { log, leaseNamespace, stopping } = this.#options;
    const watching = this.#watches.run(this.#controller, stopping);
    const electing = leaseNamespace === undefined ? undefined : this.#elector.run(stopping);
    await Promise.race([this.#watches.synced(), aborted(stopping)]);
    if (!stopping.aborted) {
      await this.#budgets.prepare(this.#caches.clusters());
      log.info({}, 'Caches are complete');
    }
    await this.#controller.run(stopping);
    // The Lease is released immediately, because nothing is sent once the signal has aborted.
    await Promise.all([watching, this.#budgets.stopped(), electing, this.#recorder.flush(flushTimeout)]);
    await this.#clients.close();
  }

  isLeading(): boolean {
    return this.#options.leaseNamespace === undefined || this.#elector.isLeader();
  }
}

async function aborted(signal: AbortSignal): Promise<void> {
  const { promise, resolve } = Promise.withResolvers<void>();
  signal.addEventListener('abort', () => resolve(), { once: true });
  if (signal.aborted) resolve();
  await promise;
}
