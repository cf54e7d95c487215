import type { KubeClient } from '../../kube/kube-client.ts';
import { KubeError } from '../../kube/kube-error.ts';
import { persistentVolumeClaims } from '../../kube/resource.ts';
import { disksOfInterest, pvcsOfInterest, pvcsOfVoters } from '../../membership/assess/storage.ts';
import { areAllListed, pvcsOfUnlistedPods } from '../../membership/assess/unlisted-pods.ts';
import { dataPolicyOf } from '../../membership/data/policies.ts';
import type { DataComparison, DataPlacement, Reading } from '../../membership/model/evidence.ts';
import type { DiskFacts } from '../../membership/model/disks.ts';
import type { Facts } from '../../membership/model/observation.ts';
import type { PvcFacts } from '../../membership/model/storage.ts';
import { settingsOf } from '../../membership/model/settings.ts';
import type { Settings } from '../../membership/model/settings.ts';
import { isFollowed } from '../../membership/views/cluster-state.ts';
import { isComparisonDue, isUneventful } from '../../membership/views/history.ts';
import { buildRaftState } from '../../membership/views/raft-state.ts';
import type { RaftState } from '../../membership/views/raft-state.ts';
import type { Clock } from '../../ports/clock.ts';
import { parseTime } from '../../ports/wall-time.ts';
import type { AddressedPod, AdminAccess } from '../admin/admin-access.ts';
import type { Caches } from '../cache/caches.ts';
import type { ReadableCluster } from '../cache/projections.ts';
import { DiskReader } from './disk-reader.ts';
import { factsOf } from './facts.ts';
import { withFailingContainers } from './failing-container.ts';
import type { StorePoller } from './poller.ts';

/** Reads where the members' data is and whether it is intact: PVCs, volumes, hashes and shards. */
export class DataReader {
  readonly #caches: Caches;
  readonly #client: Pick<KubeClient, 'get'>;
  readonly #clock: Clock;
  readonly #poller: Pick<StorePoller, 'podsToQuery'>;
  readonly #disks: DiskReader;
  readonly #hashes: HashReader;
  readonly #recentPvcs = new WeakMap<object, { readonly at: number; readonly pvcs: ReadonlyMap<string, PvcFacts> }>();

  constructor(caches: Caches, client: Pick<KubeClient, 'get'>, clock: Clock, poller: Pick<StorePoller, 'podsToQuery'>) {
    this.#caches = caches;
    this.#client = client;
    this.#clock = clock;
    this.#poller = poller;
    this.#disks = new DiskReader(client, clock);
    this.#hashes = new HashReader(clock);
  }

  /** Reads the PVCs and hashes that show whether members still have their data. At rest it sends no request. */
  async readHistory(
    cluster: ReadableCluster,
    access: AdminAccess,
    readings: readonly Reading[],
    signal: AbortSignal,
    mayReuse = false,
  ): Promise<Pick<Facts, 'pvcs' | 'comparison'>> {
    const { namespace, spec, status } = cluster;
    const comparesData = access.driver.compareData !== undefined;
    const isSettled = comparesData
      ? isUneventful(status, readings)
      : readings.some(({ result }) => result.kind === 'view' && result.view.role === 'Leader');
    const skipped = comparesData ? ({ comparison: { kind: 'skipped' } } as const) : {};
    const mayAdviseRestart = access.driver.traits.rejoins && !areAllListed(this.#poller.podsToQuery(cluster), readings);
    if (isSettled && !mayAdviseRestart && !status.removals?.some(({ pod }) => pod !== undefined)) return skipped;
    const settings = settingsOf(namespace, spec);
    const facts = withFailingContainers(factsOf(this.#caches, cluster, readings, access), this.#clock);
    const now = this.#clock.now();
    const raft = buildRaftState(facts, settings, now.monotonic);
    const ofMembers = [...pvcsOfInterest(facts, settings), ...pvcsOfVoters(facts, settings, raft, comparesData)];
    const ofUnlisted = mayAdviseRestart ? pvcsOfUnlistedPods({ facts, settings, raft, now }) : [];
    const names = new Set([...ofMembers, ...ofUnlisted]);
    const isForAdvice = raft.claims.claimants.length === 0 || ofMembers.length === 0;
    // Pods that are recreated in a loop cause many reconciles.
    const recent = mayReuse && isForAdvice ? access : undefined;
    const pvcs = names.size > 0 ? { pvcs: await this.#readPvcs(namespace, [...names], signal, recent) } : {};
    if (isSettled || !comparesData) return { ...pvcs, ...skipped };
    const query = { facts: { ...facts, ...pvcs }, settings, raft, access, pods: this.#poller.podsToQuery(cluster) };
    return { ...pvcs, comparison: await this.#hashes.read(query, signal) };
  }

  /** With `cacheKey`, a result up to a second old is reused. */
  async #readPvcs(namespace: string, names: readonly string[], signal: AbortSignal, cacheKey: object | undefined) {
    const now = this.#clock.now().monotonic;
    const known = cacheKey && this.#recentPvcs.get(cacheKey);
    if (known && now < known.at + 1000 && names.every((name) => known.pvcs.has(name))) return known.pvcs;
    const pvcs = await readPvcs(this.#client, namespace, names, signal);
    if (cacheKey) this.#recentPvcs.set(cacheKey, { at: now, pvcs });
    return pvcs;
  }

  /** Undefined if no member is new or missing. With `cacheKey`, a result up to a second old is reused. */
  async readDisks(
    cluster: ReadableCluster,
    readings: readonly Reading[],
    signal: AbortSignal,
    cacheKey?: object,
  ): Promise<DiskFacts | undefined> {
    const settings = settingsOf(cluster.namespace, cluster.spec);
    const facts = factsOf(this.#caches, cluster, readings);
    const raft = buildRaftState(facts, settings, this.#clock.now().monotonic);
    const interest = disksOfInterest(facts, settings, raft);
    if (!cacheKey) return this.#disks.read(cluster.namespace, interest, signal);
    return this.#disks.readRecent({ cacheKey, namespace: cluster.namespace, pods: facts.pods }, interest, signal);
  }

  async readPlacement(
    cluster: ReadableCluster,
    access: AdminAccess,
    readings: readonly Reading[],
    signal: AbortSignal,
  ): Promise<DataPlacement | undefined> {
    const settings = settingsOf(cluster.namespace, cluster.spec);
    const facts = factsOf(this.#caches, cluster, readings, access);
    const pods = this.#poller.podsToQuery(cluster);
    return readPlacement({ facts, settings, access, pods, clock: this.#clock, signal });
  }
}

/** etcd commits nothing to disk while it hashes. A repeat waits this many times as long as the last attempt took. */
const pauseFactor = 10;

interface HashQuery {
  readonly facts: Facts;
  readonly settings: Settings;
  readonly access: AdminAccess;
  readonly pods: readonly AddressedPod[];
  readonly raft: RaftState;
}

interface Attempt {
  /** The term, and the live voters with their pods, the leader first. */
  readonly key: string;
  readonly comparison: DataComparison;
  /** Monotonic milliseconds. */
  readonly reusedUntil: number;
}

/** Compares the data of the live voters with the leader's, when the core calls for it. */
class HashReader {
  readonly #clock: Pick<Clock, 'now'>;
  readonly #attempts = new WeakMap<AdminAccess, Attempt>();

  constructor(clock: Pick<Clock, 'now'>) {
    this.#clock = clock;
  }

  async read({ facts, settings, raft, access, pods }: HashQuery, signal: AbortSignal): Promise<DataComparison> {
    const { compareData } = access.driver;
    const startedAt = this.#clock.now().monotonic;
    const { leader, views, liveVoters } = raft;
    const isDue = leader && isFollowed(raft, leader) && isComparisonDue(facts, settings, raft);
    if (!compareData || !isDue) return { kind: 'skipped' };
    const voters = pods.flatMap((pod) => {
      const id = views.find(({ podUid }) => podUid === pod.uid)?.view.memberId;
      return id !== undefined && liveVoters.includes(id) ? { id, pod } : [];
    });
    const reference = voters.find(({ pod }) => pod.uid === leader.podUid);
    if (!reference) return { kind: 'skipped' };
    const others = voters.filter((voter) => voter !== reference);
    const key = [leader.view.term, ...[reference, ...others].map(({ id, pod }) => `${id}/${pod.uid}`)].join();
    const last = this.#attempts.get(access);
    if (last?.key === key && startedAt < last.reusedUntil) return last.comparison;

    const nodes = others.map(({ pod }) => access.readNode(pod, signal));
    const matches = nodes.length > 0 ? await compareData(access.readNode(reference.pod, signal), nodes) : [];
    const differing = others.filter((_, index) => matches[index]?.kind === 'different').map(({ id }) => id);
    const comparison: DataComparison =
      differing.length > 0
        ? { kind: 'different', reference: reference.id, members: differing }
        : (matches.find((match) => match.kind === 'failed') ?? { kind: 'same', members: voters.map(({ id }) => id) });
    const endedAt = this.#clock.now().monotonic;
    this.#attempts.set(access, { key, comparison, reusedUntil: endedAt + pauseFactor * (endedAt - startedAt) });
    return comparison;
  }
}

/** Milliseconds for all requests together; the fence allows 3 s for the whole observation. */
const placementTimeout = 1500;

interface PlacementQuery {
  readonly facts: Facts;
  readonly settings: Settings;
  readonly access: AdminAccess;
  readonly pods: readonly AddressedPod[];
  readonly clock: Clock;
  readonly signal: AbortSignal;
}

/** Reads from the leader which members hold shards. Never cached. Undefined if no check needs it, or there is no leader. */
async function readPlacement(query: PlacementQuery): Promise<DataPlacement | undefined> {
  const { facts, settings, access, pods, clock } = query;
  const { readPlacement: read, traits } = access.driver;
  const raft = buildRaftState(facts, settings, clock.now().monotonic);
  const leader = pods.find(({ uid }) => uid === raft.leader?.podUid);
  if (!read || !leader || !dataPolicyOf({ traits }).needsShards({ facts, settings, raft, traits })) return undefined;
  const deadline = new AbortController();
  const timeout = placementTimeout * access.latencyFactor;
  const timer = clock.after(timeout, () => deadline.abort());
  const signal = AbortSignal.any([query.signal, deadline.signal]);
  const placement = await read(access.readNode(leader, signal), access.restApiNode(leader, signal));
  timer.cancel();
  if (placement.kind === 'known' || !deadline.signal.aborted) return placement;
  const cause = `the leader did not report it within ${timeout / 1000} s; check that spec.admin.restApi.port is reachable`;
  return { kind: 'unknown', cause };
}

/** Milliseconds for each read. They run in parallel, within the 3 s of the fence. */
const pvcTimeout = 800;

/** Reads when these PVCs were created. A failed read is a fact, not an error. */
export async function readPvcs(
  client: Pick<KubeClient, 'get'>,
  namespace: string,
  names: readonly string[],
  signal: AbortSignal,
): Promise<ReadonlyMap<string, PvcFacts>> {
  const read = async (name: string): Promise<PvcFacts> => {
    try {
      const { metadata } = await client.get(
        persistentVolumeClaims,
        { namespace, name },
        { timeout: pvcTimeout, signal },
      );
      const createdAt = parseTime(metadata.creationTimestamp ?? '');
      if (createdAt === undefined) return 'unreadable';
      return { createdAt, ...(metadata.deletionTimestamp !== undefined && { isDeleting: true }) };
    } catch (error) {
      if (!(error instanceof KubeError)) throw error;
      return error.code === 'notFound' ? 'absent' : 'unreadable';
    }
  };
  return new Map(await Promise.all(names.map(async (name) => [name, await read(name)] as const)));
}
