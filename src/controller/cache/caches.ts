import type { ObjectStore, StoreEvent } from '../../kube/watch/object-store.ts';
import { setsOfInterest } from '../../membership/assess/absences.ts';
import { settingsOf } from '../../membership/model/settings.ts';
import type { CachedCluster, CachedPod, CachedSet } from './projections.ts';

type Store<T extends CachedCluster | CachedPod | CachedSet> = Pick<ObjectStore<T>, 'get' | 'list' | 'size'>;

/** The watched world, as of the newest events. */
export class Caches {
  readonly #clusters: Store<CachedCluster>;
  readonly #sets: Store<CachedSet>;
  readonly #pods: Store<CachedPod>;
  /** Names of pods by the UID of the StatefulSet that controls them. */
  readonly #podsByOwner = new NameIndex();
  /** Names of RaftClusters by `namespace/name` of the StatefulSets whose facts they need. */
  readonly #clustersBySet = new NameIndex();

  constructor(clusters: Store<CachedCluster>, sets: Store<CachedSet>, pods: Store<CachedPod>) {
    this.#clusters = clusters;
    this.#sets = sets;
    this.#pods = pods;
  }

  cluster(namespace: string, name: string): CachedCluster | undefined {
    return this.#clusters.get(namespace, name);
  }

  /** How many RaftClusters there are. */
  get size(): number {
    return this.#clusters.size;
  }

  clusters(namespace?: string): Iterable<CachedCluster> {
    return this.#clusters.list(namespace);
  }

  /** The RaftClusters that need facts of a StatefulSet, whether it exists or not. */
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

  /** To be told of every event of a RaftCluster. */
  indexCluster(event: StoreEvent<CachedCluster>): void {
    const { name } = event.object;
    const { before, after } = changeOf(event);
    // Only the sets of decommissioned members are known by the status.
    if (after && after.spec === before?.spec && ('invalid' in after.spec || after.spec.decommission.length === 0))
      return;
    for (const key of before ? setKeysOf(before) : []) this.#clustersBySet.remove(key, name);
    for (const key of after ? setKeysOf(after) : []) this.#clustersBySet.add(key, name);
  }

  /** To be told of every event of a pod. */
  indexPod(event: StoreEvent<CachedPod>): void {
    const { name } = event.object;
    const { before, after } = changeOf(event);
    if (before?.ownerUid) this.#podsByOwner.remove(before.ownerUid, name);
    if (after?.ownerUid) this.#podsByOwner.add(after.ownerUid, name);
  }
}

/** The StatefulSets whose facts a RaftCluster needs; of one whose spec is not valid none. */
export function setsOf({ namespace, spec, status }: CachedCluster): readonly string[] {
  if ('invalid' in spec) return [];
  return [...setsOfInterest(settingsOf(namespace, spec), 'invalid' in status ? {} : status)];
}

function setKeysOf(cluster: CachedCluster): readonly string[] {
  return setsOf(cluster).map((set) => `${cluster.namespace}/${set}`);
}

/** What was there before an event, and what is there after it. */
export function changeOf<T>(event: StoreEvent<T>): { readonly before: T | undefined; readonly after: T | undefined } {
  switch (event.type) {
    case 'added':
      return { before: undefined, after: event.object };
    case 'updated':
      return { before: event.previous, after: event.object };
    case 'deleted':
      return { before: event.object, after: undefined };
  }
}

/** Lists of names by key, each name once; a key without names takes no room. */
class NameIndex {
  /** Lists, not sets: they are short, and there are as many as StatefulSets. */
  readonly #names = new Map<string, readonly string[]>();

  at(key: string): readonly string[] {
    return this.#names.get(key) ?? [];
  }

  add(key: string, name: string): void {
    const names = this.at(key);
    // A list that is spread has room for sixteen more.
    if (!names.includes(name)) this.#names.set(key, names.concat(name));
  }

  remove(key: string, name: string): void {
    const left = this.at(key).filter((other) => other !== name);
    if (left.length > 0) this.#names.set(key, left);
    else this.#names.delete(key);
  }
}
