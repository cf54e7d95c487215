import { isDeepStrictEqual } from 'node:util';

import { isSameRequest, requestedAt } from '../../api/request.ts';
import type { KubeClient } from '../../kube/kube-client.ts';
import { KubeError } from '../../kube/kube-error.ts';
import type { KubeObject } from '../../kube/kube-object.ts';
import { pods as podResource, statefulSets } from '../../kube/resource.ts';
import type { Resource } from '../../kube/resource.ts';
import type { DataPlacement, Reading } from '../../membership/model/evidence.ts';
import { buildRaftState } from '../../membership/views/raft-state.ts';
import { disksOfInterest, pvcsOfInterest, pvcsOfVoters } from '../../membership/assess/storage.ts';
import { isUneventful } from '../../membership/views/history.ts';
import { isSteady } from '../../membership/state/memory.ts';
import type { Memory } from '../../membership/state/memory.ts';
import type {
  CachedObservation,
  DiskFacts,
  Facts,
  FreshObservation,
  PodFacts,
  SetFacts,
} from '../../membership/model/observation.ts';
import { settingsOf } from '../../membership/model/settings.ts';
import { setsOfInterest } from '../../membership/assess/absences.ts';
import type { Clock } from '../../ports/clock.ts';
import type { AdminAccess } from '../admin/admin-access.ts';
import { StorePoller } from './poller.ts';
import type { Caches } from '../cache/caches.ts';
import { DiskReader } from './disk-reader.ts';
import { factsOf, isReadable } from './facts.ts';
import type { ReadableCluster } from './facts.ts';
import { HashReader, readPlacement, readPvcs } from './data-reader.ts';
import { projectCluster, projectPod, projectSet } from '../cache/projections.ts';
import type { CachedCluster } from '../cache/projections.ts';
import { raftClusters } from '../cache/resource.ts';
import { StaleReadError } from '../cache/changes.ts';
import { usesBudgets, type BudgetSource } from '../budgets/budget.ts';

export interface CachedState {
  readonly observation: CachedObservation;
  /** As it is known after the round: its status may have been amended meanwhile. */
  readonly cluster: ReadableCluster;
}

export interface FreshState {
  readonly observation: FreshObservation;
  /** As it was read, with the resourceVersion that a record must be written with. */
  readonly cluster: ReadableCluster;
  /** The resourceVersions of the StatefulSets, by name. */
  readonly versions: ReadonlyMap<string, string>;
}

/** Milliseconds for one uncached read; the fence allows 3 s for everything. */
const freshReadTimeout = 1500;

/** After a comparison that took longer, the members' responses are too old and are read again. Milliseconds. */
const longestComparison = 250;

export interface ObserverOptions {
  readonly caches: Caches;
  readonly client: Pick<KubeClient, 'get'>;
  readonly clock: Clock;
  /** Whether many RaftClusters wait to be looked at. */
  readonly isBusy: () => boolean;
  /** Without it, the disruption guard decides nothing. */
  readonly budgets?: BudgetSource;
}

/** Makes observations: of the caches and one admin round, or afresh. */
export class Observer {
  readonly #caches: Caches;
  readonly #client: Pick<KubeClient, 'get'>;
  readonly #clock: Clock;
  readonly #disks: DiskReader;
  readonly #hashes: HashReader;
  readonly #poller: StorePoller;
  readonly #budgets: BudgetSource | undefined;

  constructor({ caches, client, clock, isBusy, budgets }: ObserverOptions) {
    this.#budgets = budgets;
    this.#caches = caches;
    this.#client = client;
    this.#clock = clock;
    this.#disks = new DiskReader(client, clock);
    this.#hashes = new HashReader(clock);
    this.#poller = new StorePoller(caches, clock, isBusy);
  }

  /** Of the caches alone: nobody is asked. */
  withoutPoll(cluster: CachedCluster): CachedObservation {
    return { freshness: 'cached', ...this.#withBudgets(cluster, factsOf(this.#caches, cluster, [], 'unknown')) };
  }

  async cached(
    cluster: ReadableCluster,
    access: AdminAccess,
    memory: Memory,
    signal: AbortSignal,
  ): Promise<CachedState> {
    const { status, metadata } = cluster;
    const current = { status, generation: metadata.generation, requestedAt: requestedAt(metadata.annotations) };
    const calm = isSteady(current, memory, this.#poller.podsToQuery(cluster));
    const request = { cluster, access, memory, signal };
    const first = await this.#poller.poll(request, calm);
    const askedAt = this.#clock.now().monotonic;
    const history = await this.#readHistory(cluster, access, first, signal);
    const isStale = history.comparison !== undefined && this.#clock.now().monotonic - askedAt > longestComparison;
    const readings = isStale ? await this.#poller.poll(request, calm) : first;
    const disks = detectsLostDisks(cluster) ? await this.#readDisks(cluster, readings, signal, access) : undefined;
    const placement = hasShards(access) ? await this.#readPlacement(cluster, access, readings, signal) : undefined;
    const now = this.#amended(cluster);
    const facts = this.#withBudgets(now, factsOf(this.#caches, now, readings, access.mayRemove, calm));
    const observation = {
      ...facts,
      ...(disks && { disks }),
      ...(placement && { placement }),
      ...history,
      tokenExpiresAt: access.tokenExpiresAt,
      freshness: 'cached',
    } as const;
    return { observation, cluster: now };
  }

  /**
   * An admin round first, then uncached reads of the sets, and of the pod that has to be gone. Without one, of the RaftCluster,
   * too; before a removal its record is written onto it as it is known here, which fails if it has changed. Throws `StaleReadError`
   * when the watches have not delivered yet what the API server says.
   */
  async fresh(
    cluster: ReadableCluster,
    access: AdminAccess,
    memory: Memory,
    absentPod: string | undefined,
    signal: AbortSignal,
  ): Promise<FreshState> {
    const { namespace, name } = cluster;
    const firstReadAt = this.#clock.now().monotonic;
    const readings = await this.#poller.pollToConfirm({ cluster, access, memory, signal });
    const names = [...setsOfInterest(settingsOf(namespace, cluster.spec), cluster.status)];
    const [history, disks, placement, object, pod, ...sets] = await Promise.all([
      this.#readHistory(cluster, access, readings, signal),
      detectsLostDisks(cluster) ? this.#readDisks(cluster, readings, signal) : undefined,
      hasShards(access) ? this.#readPlacement(cluster, access, readings, signal) : undefined,
      absentPod === undefined ? this.#get(raftClusters, namespace, name, signal) : undefined,
      absentPod === undefined ? undefined : this.#get(podResource, namespace, absentPod, signal),
      ...names.map(async (set) => this.#get(statefulSets, namespace, set, signal)),
    ]);
    const now = absentPod === undefined ? sameWish(cluster, object) : this.#amended(cluster);
    const facts = this.#withBudgets(now, factsOf(this.#caches, now, readings, access.mayRemove));
    const fresh = new Map(names.map((set, index) => [set, this.#sameSet(namespace, set, sets[index])]));
    const pods = new Map<string, PodFacts | 'absent'>(facts.pods);
    if (absentPod !== undefined) pods.set(absentPod, pod ? projectPod(pod) : 'absent');
    const versions = new Map(sets.flatMap((set) => (set ? [[set.metadata.name, set.metadata.resourceVersion]] : [])));
    const observation = {
      ...facts,
      isSteady: false,
      ...(disks && { disks }),
      ...(placement && { placement }),
      ...history,
      tokenExpiresAt: access.tokenExpiresAt,
      freshness: 'fresh',
      firstReadAt,
      sets: fresh,
      pods,
    } as const;
    return { observation, cluster: now, versions };
  }

  /** Always from the cache: every write of a budget is conditional on an uncached read. */
  #withBudgets(cluster: CachedCluster, facts: Facts): Facts {
    if (!usesBudgets(cluster)) return facts;
    const pods = [...facts.pods.keys()].flatMap((name) => this.#caches.pod(cluster.namespace, name) ?? []);
    return { ...facts, budgets: this.#budgets?.factsOf(cluster, pods) };
  }

  /** What shows whether members still have their data: PVCs, and a comparison. At rest it sends no request. */
  async #readHistory(
    cluster: ReadableCluster,
    access: AdminAccess,
    readings: readonly Reading[],
    signal: AbortSignal,
  ): Promise<Pick<Facts, 'pvcs' | 'comparison'>> {
    const { namespace, spec, status } = cluster;
    const comparesData = access.driver.compareData !== undefined;
    const isSettled = comparesData
      ? isUneventful(status, readings)
      : readings.some(({ result }) => result.kind === 'view' && result.view.role === 'Leader');
    const skipped = comparesData ? ({ comparison: { kind: 'skipped' } } as const) : {};
    if (isSettled && !status.removals?.some(({ pod }) => pod !== undefined)) return skipped;
    const settings = settingsOf(namespace, spec);
    const seen = factsOf(this.#caches, cluster, readings, 'unknown');
    const judgement = buildRaftState(seen, settings, this.#clock.now().monotonic);
    const names = new Set([
      ...pvcsOfInterest(seen, settings),
      ...pvcsOfVoters(seen, settings, judgement, comparesData),
    ]);
    const pvcs = names.size > 0 ? { pvcs: await readPvcs(this.#client, namespace, [...names], signal) } : {};
    if (isSettled || !comparesData) return { ...pvcs, ...skipped };
    const query = { facts: { ...seen, ...pvcs }, settings, judgement, access, pods: this.#poller.podsToQuery(cluster) };
    return { ...pvcs, comparison: await this.#hashes.read(query, signal) };
  }

  /** Undefined: nobody is new, and nobody missing. */
  async #readDisks(
    cluster: ReadableCluster,
    readings: readonly Reading[],
    signal: AbortSignal,
    cacheKey?: object,
  ): Promise<DiskFacts | undefined> {
    const settings = settingsOf(cluster.namespace, cluster.spec);
    const facts = factsOf(this.#caches, cluster, readings, 'unknown');
    const judgement = buildRaftState(facts, settings, this.#clock.now().monotonic);
    const wanted = disksOfInterest(facts, settings, judgement);
    if (!cacheKey) return this.#disks.read(cluster.namespace, wanted, signal);
    return this.#disks.readRecent({ cacheKey, namespace: cluster.namespace, pods: facts.pods }, wanted, signal);
  }

  async #readPlacement(
    cluster: ReadableCluster,
    access: AdminAccess,
    readings: readonly Reading[],
    signal: AbortSignal,
  ): Promise<DataPlacement | undefined> {
    const settings = settingsOf(cluster.namespace, cluster.spec);
    const facts = factsOf(this.#caches, cluster, readings, 'unknown');
    const pods = this.#poller.podsToQuery(cluster);
    return readPlacement({ facts, settings, access, pods, clock: this.#clock, signal });
  }

  /**
   * The RaftCluster as the watch has it, if nothing but what its status tells people is another. Of a wish or a record that
   * changed under way this pass knows nothing: its writes have to fail.
   */
  #amended(cluster: ReadableCluster): ReadableCluster {
    const now = this.#caches.cluster(cluster.namespace, cluster.name);
    if (now === cluster) return cluster;
    const isSame =
      now?.uid === cluster.uid &&
      now.metadata.generation === cluster.metadata.generation &&
      isSameRequest(now.metadata.annotations, cluster.metadata.annotations);
    if (!now || !isSame || !isReadable(now)) return cluster;
    const records = [now, cluster].map(({ status: { removal, removals, scaling } }) => ({
      removal,
      removals,
      scaling,
    }));
    return isDeepStrictEqual(records[0], records[1]) ? now : cluster;
  }

  /** Absence is a 404 for that name; anything else that is no object is an error. */
  async #get(
    resource: Resource,
    namespace: string,
    name: string,
    signal: AbortSignal,
  ): Promise<KubeObject | undefined> {
    try {
      return await this.#client.get(resource, { namespace, name }, { timeout: freshReadTimeout, signal });
    } catch (error) {
      if (error instanceof KubeError && error.code === 'notFound') return undefined;
      throw error;
    }
  }

  #sameSet(namespace: string, name: string, object: KubeObject | undefined): SetFacts | 'absent' {
    const read = object && projectSet(object);
    const known = this.#caches.set(namespace, name);
    if (read?.uid !== known?.uid || read?.generation !== known?.generation)
      throw staleCache(`StatefulSet ${namespace}/${name}`);
    return read ?? 'absent';
  }
}

function hasShards({ driver }: AdminAccess): boolean {
  return driver.traits.data.kind === 'shards';
}

/** Whether lost disks are to be noticed. */
function detectsLostDisks({ namespace, spec }: ReadableCluster): boolean {
  return settingsOf(namespace, spec).removesLostDisks;
}

/** The RaftCluster as it was just read, if what is wanted is still what the pass began with. */
function sameWish(cluster: ReadableCluster, object: KubeObject | undefined): ReadableCluster {
  const { uid, resourceVersion } = object?.metadata ?? {};
  if (uid === cluster.uid && resourceVersion === cluster.resourceVersion) return cluster;
  const now = object && projectCluster(object);
  const same = now?.uid === cluster.uid && now.metadata.generation === cluster.metadata.generation;
  if (now && same && isReadable(now)) return now;
  throw staleCache(`RaftCluster ${cluster.namespace}/${cluster.name}`);
}

function staleCache(what: string): StaleReadError {
  return new StaleReadError(`${what} has changed and the cache has not caught up yet`);
}
