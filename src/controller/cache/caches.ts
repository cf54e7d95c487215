import type { ObjectStore, StoreEvent } from '../../kube/watch/object-store.ts';
import { setsOfInterest } from '../../membership/assess/absences.ts';
import { settingsOf } from '../../membership/model/settings.ts';
import type { CachedCluster, CachedPod, CachedSet } from './projections.ts';

type ReadOnlyCache<T extends CachedCluster | CachedPod | CachedSet> = Pick<ObjectStore<T>, 'get' | 'list' | 'size'>;

/** The watched RaftClusters, StatefulSets and pods, with their indexes. */
export class Caches {
  readonly #clusters: ReadOnlyCache<CachedCluster>;
  readonly #sets: ReadOnlyCache<CachedSet>;
  readonly #pods: ReadOnlyCache<CachedPod>;
  /** Names of pods by the UID of the StatefulSet that controls them. */
  readonly #podsByOwner = new NameIndex();
  /** Names of RaftClusters by `namespace/name` of the StatefulSets that they depend on. */
  readonly #clustersBySet = new NameIndex();

  constructor(clusters: ReadOnlyCache<CachedCluster>, sets: ReadOnlyCache<CachedSet>, pods: ReadOnlyCache<CachedPod>) {
    this.#clusters = clusters;
    this.#sets = sets;
    this.#pods = pods;
  }

  cluster(namespace: string, name: string): CachedCluster | undefined {
    return this.#clusters.get(namespace, name);
  }

  /** The number of RaftClusters. */
  get size(): number {
    return this.#clusters.size;
  }

  clusters(namespace?: string): Iterable<CachedCluster> {
    return this.#clusters.list(namespace);
  }

  /** The RaftClusters that depend on a StatefulSet, whether or not it exists. */
  clustersOf(namespace: string, set: string): readonly CachedCluster[] {
    return this.#clustersBySet
      .at(`${namespace}/${set}`)
      .map((name) => this.#clusters.get(namespace, name))
      .filter((cluster) => cluster !== undefined);
  }

  set(namespace: string, name: string): CachedSet | undefined {
    return this.#sets.get(namespace, name);
  }

  pod(namespace: string, name: string): CachedPod | undefined {
    return this.#pods.get(namespace, name);
  }

  podsOf({ namespace, uid }: CachedSet): readonly CachedPod[] {
    return this.#podsByOwner
      .at(uid)
      .map((name) => this.#pods.get(namespace, name))
      .filter((pod) => pod !== undefined);
  }

  /** Must be called for every RaftCluster event. */
  indexCluster(event: StoreEvent<CachedCluster>): void {
    const { name } = event.object;
    const { before, after } = beforeAndAfter(event);
    // The status affects the index only through the StatefulSets of decommissioned members.
    if (after && after.spec === before?.spec && ('invalid' in after.spec || after.spec.decommission.length === 0))
      return;
    for (const key of before ? setKeysOf(before) : []) this.#clustersBySet.remove(key, name);
    for (const key of after ? setKeysOf(after) : []) this.#clustersBySet.add(key, name);
  }

  /** Must be called for every pod event. */
  indexPod(event: StoreEvent<CachedPod>): void {
    const { name } = event.object;
    const { before, after } = beforeAndAfter(event);
    if (before?.ownerUid) this.#podsByOwner.remove(before.ownerUid, name);
    if (after?.ownerUid) this.#podsByOwner.add(after.ownerUid, name);
  }
}

/** The StatefulSets that a RaftCluster depends on. Empty if its spec is invalid. */
export function setsOf({ namespace, spec, status }: CachedCluster): readonly string[] {
  if ('invalid' in spec) return [];
  return [...setsOfInterest(settingsOf(namespace, spec), 'invalid' in status ? {} : status)];
}

function setKeysOf(cluster: CachedCluster): readonly string[] {
  return setsOf(cluster).map((set) => `${cluster.namespace}/${set}`);
}

/** The object before and after an event. */
export function beforeAndAfter<T>(event: StoreEvent<T>): {
  readonly before: T | undefined;
  readonly after: T | undefined;
} {
  switch (event.type) {
    case 'added':
      return { before: undefined, after: event.object };
    case 'updated':
      return { before: event.previous, after: event.object };
    case 'deleted':
      return { before: event.object, after: undefined };
  }
}

/** Distinct names by key. A key without names uses no memory. */
class NameIndex {
  /** Arrays use less memory than sets. They are short, and there is one per StatefulSet. */
  readonly #names = new Map<string, readonly string[]>();

  at(key: string): readonly string[] {
    return this.#names.get(key) ?? [];
  }

  add(key: string, name: string): void {
    const names = this.at(key);
    // `concat`, because V8 gives a spread array spare capacity for sixteen more elements.
    if (!names.includes(name)) this.#names.set(key, names.concat(name));
  }

  remove(key: string, name: string): void {
    const left = this.at(key).filter((other) => other !== name);
    if (left.length > 0) this.#names.set(key, left);
    else this.#names.delete(key);
  }
}
