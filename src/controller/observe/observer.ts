import type { KubeClient } from '../../kube/kube-client.ts';
import { KubeError } from '../../kube/kube-error.ts';
import type { KubeObject } from '../../kube/kube-object.ts';
import type * as k8s from '../../kube/models.ts';
import { pods as podResource, statefulSets } from '../../kube/resource.ts';
import type { Resource } from '../../kube/resource.ts';
import { setsOfInterest } from '../../membership/assess/absences.ts';
import type { Intent } from '../../membership/model/action.ts';
import type {
  CachedObservation,
  Facts,
  FreshObservation,
  PodFacts,
  SetFacts,
} from '../../membership/model/observation.ts';
import { settingsOf } from '../../membership/model/settings.ts';
import { isSteady } from '../../membership/state/memory.ts';
import type { Memory } from '../../membership/state/memory.ts';
import type { Clock } from '../../ports/clock.ts';
import type { AdminAccess } from '../admin/admin-access.ts';
import { guardsRollouts, usesBudgets } from '../budgets/budget.ts';
import type { BudgetSource } from '../budgets/budget.ts';
import { requestedAt } from '../cache/annotation-keys.ts';
import type { Caches } from '../cache/caches.ts';
import { isSameAfterPoll, isSameSpec, StaleReadError } from '../cache/changes.ts';
import { isReadable, projectCluster, projectPod, projectSet } from '../cache/projections.ts';
import type { CachedCluster, ReadableCluster } from '../cache/projections.ts';
import { raftClusters } from '../cache/resource.ts';
import { readCopies } from './copy-reader.ts';
import { DataReader } from './data-reader.ts';
import { factsOf } from './facts.ts';
import { withFailingContainers } from './failing-container.ts';
import { StorePoller } from './poller.ts';
import type { PollRequest } from './poller.ts';
import { ReplicaReader } from './replica-reader.ts';
import { StorageReader } from './storage-reader.ts';

export interface CachedState {
  readonly observation: CachedObservation;
  /** The version after the poll, whose status may have been amended meanwhile. */
  readonly cluster: ReadableCluster;
}

export interface FreshState {
  readonly observation: FreshObservation;
  /** The version that was read. A record must be written with its resourceVersion. */
  readonly cluster: ReadableCluster;
  /** The resourceVersions of the StatefulSets, by name. */
  readonly versions: ReadonlyMap<string, string>;
}

/** Milliseconds for one uncached read. The fence allows 3 s in total. */
const freshReadTimeout = 1500;

/** After a comparison that took longer, the members' responses are too old and are read again. Milliseconds. */
const longestComparison = 250;

export interface ObserverOptions {
  readonly caches: Caches;
  readonly client: Pick<KubeClient, 'get'>;
  readonly clock: Clock;
  /** Whether the work queue is long. */
  readonly isBusy?: () => boolean;
  /** Without it, the disruption guard decides nothing. */
  readonly budgets?: BudgetSource;
}

/** Builds observations from a poll of the store, and either the caches or uncached reads. */
export class Observer {
  readonly #caches: Caches;
  readonly #client: Pick<KubeClient, 'get'>;
  readonly #clock: Clock;
  readonly #data: DataReader;
  readonly #poller: StorePoller;
  readonly #replicas: ReplicaReader;
  readonly #storage: StorageReader;
  readonly #budgets: BudgetSource | undefined;

  constructor({ caches, client, clock, isBusy = () => false, budgets }: ObserverOptions) {
    this.#budgets = budgets;
    this.#caches = caches;
    this.#client = client;
    this.#clock = clock;
    this.#poller = new StorePoller(caches, clock, isBusy);
    this.#data = new DataReader(caches, client, clock, this.#poller);
    this.#replicas = new ReplicaReader(caches, clock, this.#poller);
    this.#storage = new StorageReader(client, clock);
  }

  /** Observes the caches only, without querying the store. */
  withoutPoll(cluster: CachedCluster): CachedObservation {
    return { freshness: 'cached', ...this.#withBudgets(cluster, this.#factsOf(cluster, [])) };
  }

  isSteady(cluster: ReadableCluster, memory: Memory): boolean {
    const { status, metadata } = cluster;
    const current = { status, generation: metadata.generation, requestedAt: requestedAt(metadata.annotations) };
    return isSteady(current, memory, this.#poller.podsToQuery(cluster));
  }

  /** The responses of `polled` with the caches as they are now. Undefined if that poll read more than can be reused. */
  async again(polled: Facts, { cluster, access, memory, signal }: PollRequest): Promise<CachedObservation | undefined> {
    const { readings, storage, disks, placement, replicaPlacement } = polled;
    if ((disks ?? placement ?? replicaPlacement ?? access.driver.compareCopies) !== undefined) return undefined;
    const history = await this.#data.readHistory(cluster, access, readings, signal, true);
    const steady = this.isSteady(cluster, memory) && 'samePoll';
    const facts = this.#withBudgets(cluster, this.#factsOf(cluster, readings, access, steady));
    return { ...facts, ...(storage && { storage }), ...history, ...accessFacts(access), freshness: 'cached' };
  }

  async cached(
    cluster: ReadableCluster,
    access: AdminAccess,
    memory: Memory,
    signal: AbortSignal,
  ): Promise<CachedState> {
    const steady = this.isSteady(cluster, memory);
    const request = { cluster, access, memory, signal };
    // Before the poll, whose responses expire.
    const inferred = guardsRollouts(cluster) ? await this.#readStorage(cluster, [], signal) : undefined;
    const { readings: first, replicaPlacement } = await this.#replicas.beforePoll(request, () =>
      this.#poller.poll(request, steady),
    );
    const polledAt = this.#clock.now().monotonic;
    const history = await this.#data.readHistory(cluster, access, first, signal, true);
    const copies =
      access.driver.compareCopies && (await readCopies(request, first, this.#poller.podsToQuery(cluster), this.#clock));
    const isStale =
      (history.comparison ?? copies) !== undefined &&
      this.#clock.now().monotonic - polledAt > longestComparison * access.latencyFactor;
    const readings = isStale ? await this.#poller.poll(request, steady) : first;
    // Reads again only for a pod whose directory is new.
    const storage =
      inferred && readings.some(hasDirectory) ? await this.#readStorage(cluster, readings, signal) : inferred;
    const disks = detectsLostDisks(cluster) ? await this.#data.readDisks(cluster, readings, signal, access) : undefined;
    const placement = access.driver.readPlacement
      ? await this.#data.readPlacement(cluster, access, readings, signal)
      : undefined;
    const now = this.#latest(cluster);
    const facts = this.#withBudgets(now, this.#factsOf(now, readings, access, steady));
    const observation = {
      ...facts,
      ...(storage && { storage }),
      ...(disks && { disks }),
      ...(placement && { placement }),
      ...(replicaPlacement && { replicaPlacement }),
      ...(copies && { copies }),
      ...history,
      ...accessFacts(access),
      freshness: 'cached',
    } as const;
    return { observation, cluster: now };
  }

  /**
   * Polls the store, then reads the StatefulSets, the intent's pod and the RaftCluster uncached. A
   * removal needs no read of the RaftCluster, because its record is written onto the cached version, which fails if
   * that has changed. Throws `StaleReadError` if the caches lag behind the API server.
   */
  async fresh(
    cluster: ReadableCluster,
    access: AdminAccess,
    memory: Memory,
    { pod: absentPod, readsCluster = absentPod === undefined, isForBudget }: Omit<Intent, 'key'>,
    signal: AbortSignal,
  ): Promise<FreshState> {
    const { namespace, name } = cluster;
    const request = { cluster, access, memory, signal };
    const { readings, replicaPlacement, firstReadAt } = await this.#replicas.beforePoll(request, () =>
      this.#poller.pollToConfirm(request, isForBudget),
    );
    const names = [...setsOfInterest(settingsOf(namespace, cluster.spec), cluster.status)];
    const [storage, history, disks, placement, object, pod, ...sets] = await Promise.all([
      guardsRollouts(cluster) ? this.#readStorage(cluster, readings, signal, absentPod) : undefined,
      this.#data.readHistory(cluster, access, readings, signal),
      detectsLostDisks(cluster) ? this.#data.readDisks(cluster, readings, signal) : undefined,
      access.driver.readPlacement ? this.#data.readPlacement(cluster, access, readings, signal) : undefined,
      readsCluster ? this.#get(raftClusters, namespace, name, signal) : undefined,
      absentPod === undefined ? undefined : this.#get(podResource, namespace, absentPod, signal),
      ...names.map(async (set) => this.#get(statefulSets, namespace, set, signal)),
    ]);
    const now = readsCluster ? expectSameSpec(cluster, object) : this.#latest(cluster);
    const facts = this.#withBudgets(now, this.#factsOf(now, readings, access));
    const fresh = new Map(names.map((set, index) => [set, this.#expectSameSet(namespace, set, sets[index])]));
    const pods = new Map<string, PodFacts | 'absent'>(facts.pods);
    if (absentPod !== undefined) pods.set(absentPod, pod ? projectPod(pod) : 'absent');
    const versions = new Map(sets.flatMap((set) => (set ? [[set.metadata.name, set.metadata.resourceVersion]] : [])));
    const observation = {
      ...facts,
      isSteady: false,
      ...(storage && { storage }),
      ...(disks && { disks }),
      ...(placement && { placement }),
      ...(replicaPlacement && { replicaPlacement }),
      ...history,
      ...accessFacts(access),
      freshness: 'fresh',
      firstReadAt,
      sets: fresh,
      pods,
    } as const;
    return { observation, cluster: now, versions };
  }

  async #readStorage(
    cluster: ReadableCluster,
    readings: Facts['readings'],
    signal: AbortSignal,
    confirmed?: string,
  ): Promise<Facts['storage']> {
    return this.#storage.read(
      { ...this.withoutPoll(cluster), readings },
      settingsOf(cluster.namespace, cluster.spec),
      signal,
      confirmed,
    );
  }

  #factsOf(
    cluster: CachedCluster,
    readings: Facts['readings'],
    access?: AdminAccess,
    isAtRest?: Facts['isSteady'],
  ): Facts {
    return withFailingContainers(factsOf(this.#caches, cluster, readings, access, isAtRest), this.#clock);
  }

  /** Always from the cache: every write of a budget is conditional on an uncached read. */
  #withBudgets(cluster: CachedCluster, facts: Facts): Facts {
    if (!usesBudgets(cluster)) return facts;
    const pods = [...facts.pods.keys()].flatMap((name) => this.#caches.pod(cluster.namespace, name) ?? []);
    return { ...facts, budgets: this.#budgets?.factsOf(cluster, pods) };
  }

  /**
   * The latest cached version, if only its informational status differs. Otherwise the reconcile has not seen the change,
   * so it keeps the old version and its writes fail with a conflict.
   */
  #latest(cluster: ReadableCluster): ReadableCluster {
    const now = this.#caches.cluster(cluster.namespace, cluster.name);
    return now && now !== cluster && isSameAfterPoll(cluster, now) ? now : cluster;
  }

  /** Only a 404 means absent. Any other failure throws. */
  async #get<T extends KubeObject>(
    resource: Resource<T>,
    namespace: string,
    name: string,
    signal: AbortSignal,
  ): Promise<T | undefined> {
    try {
      return await this.#client.get(resource, { namespace, name }, { timeout: freshReadTimeout, signal });
    } catch (error) {
      if (error instanceof KubeError && error.code === 'notFound') return undefined;
      throw error;
    }
  }

  #expectSameSet(namespace: string, name: string, object: k8s.StatefulSet | undefined): SetFacts | 'absent' {
    const read = object && projectSet(object);
    const known = this.#caches.set(namespace, name);
    if (read?.uid !== known?.uid || read?.generation !== known?.generation)
      throw staleCache(`StatefulSet ${namespace}/${name}`);
    return read ?? 'absent';
  }
}

function accessFacts({ tokenExpiresAt, certificates, probeFailure }: AdminAccess) {
  return { tokenExpiresAt, certificates: certificates.status, probeFailure };
}

function detectsLostDisks({ namespace, spec }: ReadableCluster): boolean {
  return settingsOf(namespace, spec).removesLostDisks;
}

/** Returns the RaftCluster that was just read, or throws if its spec is not the one that the reconcile began with. */
function expectSameSpec(cluster: ReadableCluster, object: KubeObject | undefined): ReadableCluster {
  const { uid, resourceVersion } = object?.metadata ?? {};
  if (uid === cluster.uid && resourceVersion === cluster.resourceVersion) return cluster;
  const now = object && projectCluster(object);
  if (now && isSameSpec(cluster, now) && isReadable(now)) return now;
  throw staleCache(`RaftCluster ${cluster.namespace}/${cluster.name}`);
}

function staleCache(what: string): StaleReadError {
  return new StaleReadError(`${what} has changed and the cache has not caught up yet`);
}

function hasDirectory({ result }: Facts['readings'][number]): boolean {
  return result.kind === 'view' && result.view.dataDirectory !== undefined;
}
