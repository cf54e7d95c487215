import { perStore } from '../../../src/api/stores.ts';
import type { RaftClusterStatus } from '../../../src/api/raftcluster.ts';
import { AdminAccessCache } from '../../../src/controller/admin/admin-access-cache.ts';
import { Caches } from '../../../src/controller/cache/caches.ts';
import { clusterSamples, RemovalCounts } from '../../../src/controller/report/cluster-metrics.ts';
import { Controller } from '../../../src/controller/controller.ts';
import { measuredDriver } from '../../../src/controller/admin/measured-driver.ts';
import { MemoryStore } from '../../../src/controller/cache/memory-store.ts';
import { ControllerWaker } from '../../../src/controller/execute/controller-waker.ts';
import { Observer } from '../../../src/controller/observe/observer.ts';
import { ReconcileLogs } from '../../../src/controller/report/reconcile-logs.ts';
import { projectCluster, projectPod, projectSet } from '../../../src/controller/cache/projections.ts';
import type { CachedCluster, CachedPod, CachedSet } from '../../../src/controller/cache/projections.ts';
import type { Reconciler } from '../../../src/controller/reconciler.ts';
import { raftClusters } from '../../../src/controller/cache/resource.ts';
import { StatusStore } from '../../../src/controller/report/status-store.ts';
import { TlsClients } from '../../../src/controller/admin/tls-clients.ts';
import { WorkQueue } from '../../../src/controller/queue/work-queue.ts';
import type { KubeObject } from '../../../src/kube/kube-object.ts';
import { ObjectStore } from '../../../src/kube/watch/object-store.ts';
import type { StoreEvent } from '../../../src/kube/watch/object-store.ts';
import { StatusWriter } from '../../../src/kube/status-writer.ts';
import { MetricRegistry } from '../../../src/telemetry/metric-registry.ts';
import type { Change } from '../../e2e/manifests/manifest.ts';
import { ManualClock } from '../../kube/manual-clock.ts';
import { testLog } from '../../kube/test-log.ts';
import { exposed, seriesIn } from '../../telemetry/exposed.ts';
import { FakeKube } from './fake-kube.ts';
import { FakeLogin } from './fake-login.ts';
import { FakeHttp, FakeStore } from './fake-store.ts';
import { namespace, pod, raftCluster, statefulSet } from './objects.ts';
import type { EventNote } from '../../../src/kube/event-object.ts';
import { createReconciler } from '../../../src/controller/create-reconciler.ts';
import { FakeBudgets } from './fake-budgets.ts';

const key = `${namespace}/arc`;

/** The controller's parts, wired as in `operator.ts`, with an in-memory API server and store. */
export class World {
  readonly clock = new ManualClock();
  readonly log = testLog();
  readonly logs = new ReconcileLogs(this.log, 'me');
  readonly kube = new FakeKube();
  readonly budgets = new FakeBudgets(this.kube);
  readonly store = new FakeStore();
  readonly http = new FakeHttp();
  readonly events: EventNote[] = [];
  readonly stopping = new AbortController();
  /** Keys for which another reconcile was requested. */
  readonly requeued: string[] = [];
  leading = true;
  /** While true the watches deliver nothing. */
  dropsWatchEvents = false;
  readonly clusters = new ObjectStore<CachedCluster>();
  readonly sets = new ObjectStore<CachedSet>();
  readonly pods = new ObjectStore<CachedPod>();
  readonly caches = new Caches(this.clusters, this.sets, this.pods);
  readonly memories = new MemoryStore(this.clock);
  readonly metrics = new MetricRegistry();
  readonly login = new FakeLogin(this.clock);
  readonly driver = measuredDriver('Arc', Object.assign(this.store, { login: this.login }), this.clock, this.metrics);
  readonly accesses = new AdminAccessCache(
    this.kube,
    this.clock,
    new TlsClients(this.http.create),
    perStore(() => this.driver),
    this.log,
  );
  readonly counts = new RemovalCounts();
  readonly statuses = new StatusStore({
    writer: new StatusWriter(this.kube, raftClusters),
    recorder: { record: (event) => void this.events.push(event) },
    known: (...name) => this.caches.cluster(...name),
    // Like the reflector, treat an object that is not in the cache as deleted.
    remember: (cluster) => {
      if (this.clusters.get(cluster.namespace, cluster.name)?.uid === cluster.uid) this.clusters.set(cluster);
    },
    logs: this.logs,
    counts: this.counts,
    clock: this.clock,
  });
  readonly random = { fraction: () => 0.5, uuid: () => 'uuid' };
  isBusy = false;
  readonly observer = new Observer({
    caches: this.caches,
    client: this.kube,
    clock: this.clock,
    isBusy: () => this.isBusy,
    budgets: this.budgets,
  });
  readonly reconciler: Reconciler;
  readonly waker: ControllerWaker;
  readonly controller: Controller;

  constructor() {
    const { kube: client, statuses, clock, random, logs, metrics, caches, memories, accesses } = this;
    this.reconciler = createReconciler({
      client,
      clock,
      random,
      logs,
      caches,
      memories,
      accesses,
      observer: this.observer,
      statuses,
      budgets: this.budgets,
      stopping: this.stopping.signal,
      requeue: (name) => void this.requeued.push(name),
      holder: 'me',
      isLeading: () => this.leading,
    });
    this.waker = new ControllerWaker({
      client,
      caches,
      memories,
      clock,
      logs,
      stopping: this.stopping.signal,
      isLeading: () => this.leading,
      requeue: (name) => void this.requeued.push(name),
    });
    const queue = new WorkQueue(clock, random, metrics);
    this.controller = new Controller({
      queue,
      reconciler: this.reconciler,
      waker: this.waker,
      caches,
      memories,
      statuses,
      clock,
      logs,
      metrics,
    });
  }

  /** Five healthy voters of one StatefulSet. */
  static healthy(spec: Change = {}): World {
    const world = new World();
    world.apply(statefulSet());
    for (const name of ['arc-0', 'arc-1', 'arc-2', 'arc-3', 'arc-4']) world.apply(pod(name));
    world.store.voters('arc-0', 'arc-1', 'arc-2', 'arc-3', 'arc-4');
    world.apply(raftCluster({ spec }));
    return world;
  }

  /** The healthy cluster after a scale-down to `replicas` that left dead voters, once the removal delay has elapsed. */
  static async scaledDown(replicas = 4, spec: Change = {}): Promise<World> {
    const world = World.healthy(spec);
    await world.settleAt(replicas);
    return world;
  }

  /** Scales down and advances the clock past the removal delay. */
  async settleAt(replicas: number): Promise<void> {
    await this.reconcile();
    this.scale(replicas);
    this.reconciler.startAbsenceTimers(key);
    await this.reconcile();
    await this.clock.advance(61_000);
  }

  scale(replicas: number): void {
    const { generation = 1 } = this.kube.peek('statefulsets', 'arc').metadata;
    this.apply(statefulSet({ replicas, generation: generation + 1 }));
    for (let ordinal = 4; ordinal >= replicas; ordinal--) this.delete('pods', `arc-${ordinal}`);
  }

  /** Stores an object, and lets the watch deliver it. */
  apply(object: KubeObject): void {
    const stored = this.kube.put(object);
    if (object.kind === 'Pod') {
      const { name, ip } = projectPod(stored);
      if (ip !== null) this.store.node(name, ip);
    }
    if (!this.dropsWatchEvents) this.deliver(stored);
  }

  deliver(object: KubeObject): void {
    if (object.kind === 'RaftCluster') this.#notify(this.clusters.set(projectCluster(object)));
    if (object.kind === 'StatefulSet')
      for (const event of this.sets.set(projectSet(object))) this.controller.onSet(event);
    if (object.kind === 'Pod') for (const event of this.pods.set(projectPod(object))) this.controller.onPod(event);
  }

  delete(plural: 'pods' | 'statefulsets' | 'raftclusters', name: string): void {
    const { version } = this.kube.remove(plural, name);
    if (this.dropsWatchEvents) return;
    if (plural === 'raftclusters') this.#notify(this.clusters.remove(namespace, name, version));
    if (plural === 'statefulsets')
      for (const event of this.sets.remove(namespace, name, version)) this.controller.onSet(event);
    if (plural === 'pods') for (const event of this.pods.remove(namespace, name, version)) this.controller.onPod(event);
  }

  /** Runs one reconcile, advancing the clock as needed. Returns the milliseconds until the next one is due. */
  async reconcile(name = key): Promise<number> {
    const { requeueAt } = await this.advanceUntilDone(this.reconciler.reconcile(name, this.stopping.signal));
    return requeueAt - this.clock.now().monotonic;
  }

  /** Advances the clock until `work` settles. */
  async advanceUntilDone<T>(work: Promise<T>): Promise<T> {
    let isDone = false;
    const end = (): void => void (isDone = true);
    work.then(end, end);
    for (let step = 0; !isDone && step < 20_000; step++) {
      await this.clock.advance(0);
      if (!isDone) await this.clock.advance(step < 100 ? 1 : 10);
    }
    return work;
  }

  status(name = 'arc'): RaftClusterStatus {
    const { status } = projectCluster(this.kube.peek('raftclusters', name));
    if ('invalid' in status) throw new Error(status.invalid);
    return status;
  }

  get reasons(): readonly string[] {
    return this.events.map(({ reason }) => reason);
  }

  /** The leader's `/metrics`, by series. */
  async series(): Promise<Readonly<Record<string, number>>> {
    const perCluster = clusterSamples(
      () => this.caches.clusters(),
      (cluster) => ({
        memory: this.memories.get(cluster),
        removals: this.counts.of(cluster),
        now: this.clock.now(),
      }),
    );
    return seriesIn(await exposed(this.metrics, { ...this.controller.samples(), ...perCluster }));
  }

  verdicts(): Readonly<Record<string, string>> {
    return Object.fromEntries((this.status().members ?? []).map(({ id, reason }) => [id, reason]));
  }

  #notify(events: readonly StoreEvent<CachedCluster>[]): void {
    for (const event of events) this.controller.onCluster(event);
  }
}
