import type { Identified } from '../kube-object.ts';

export type StoreEvent<T> =
  | { readonly type: 'added'; readonly object: T }
  | { readonly type: 'updated'; readonly object: T; readonly previous: T }
  | { readonly type: 'deleted'; readonly object: T };

/**
 * Objects by namespace and name. Only a newer resourceVersion replaces an object, whatever its source. Each mutation
 * returns the resulting events. A changed UID yields a deletion followed by an addition.
 */
export class ObjectStore<T extends Identified> {
  #namespaces = new Map<string, Map<string, T>>();
  #size = 0;

  get size(): number {
    return this.#size;
  }

  get(namespace: string, name: string): T | undefined {
    return this.#namespaces.get(namespace)?.get(name);
  }

  /** The objects in `namespace`, or in all namespaces. */
  *list(namespace?: string): Generator<T, void> {
    const chosen = namespace === undefined ? this.#namespaces.values() : [this.#namespaces.get(namespace) ?? []];
    for (const objects of chosen) yield* objects.values();
  }

  /** Adds or updates the object, unless the stored one is at least as new. */
  set(object: T): StoreEvent<T>[] {
    const previous = this.get(object.namespace, object.name);
    if (previous !== undefined && !isNewer(object.resourceVersion, previous.resourceVersion)) return [];
    return this.#put(object, previous);
  }

  #put(object: T, previous: T | undefined): StoreEvent<T>[] {
    this.#insert(object);
    if (previous === undefined) return [{ type: 'added', object }];
    if (previous.uid === object.uid) return [{ type: 'updated', object, previous }];
    return [
      { type: 'deleted', object: previous },
      { type: 'added', object },
    ];
  }

  /** Removes an object that was deleted or filtered out at `resourceVersion`. */
  remove(namespace: string, name: string, resourceVersion: string): StoreEvent<T>[] {
    const object = this.get(namespace, name);
    if (object === undefined || isNewer(object.resourceVersion, resourceVersion)) return [];
    this.#delete(object);
    return [{ type: 'deleted', object }];
  }

  /**
   * Replaces the contents with `snapshot`, complete as of `resourceVersion`. Objects newer than that are kept. Any
   * other object is overwritten even if it is newer than its copy in the snapshot: the server was then restored from a
   * backup that never had that state.
   */
  replace(snapshot: ObjectStore<T>, resourceVersion: string): StoreEvent<T>[] {
    const vanished = [...this.list()].filter(({ namespace, name }) => snapshot.get(namespace, name) === undefined);
    return [
      ...vanished.flatMap(({ namespace, name }) => this.remove(namespace, name, resourceVersion)),
      ...[...snapshot.list()].flatMap((object) => {
        const known = this.get(object.namespace, object.name);
        const isSame = known?.resourceVersion === object.resourceVersion;
        return isSame || (known && isNewer(known.resourceVersion, resourceVersion)) ? [] : this.#put(object, known);
      }),
    ];
  }

  /** Removes all objects, for a server whose resource versions went backwards. */
  clear(): StoreEvent<T>[] {
    const objects = [...this.list()];
    this.#namespaces = new Map();
    this.#size = 0;
    return objects.map((object) => ({ type: 'deleted', object }));
  }

  #insert(object: T): void {
    const objects = this.#namespaces.get(object.namespace) ?? new Map<string, T>();
    this.#namespaces.set(object.namespace, objects);
    this.#size -= objects.size;
    objects.set(object.name, object);
    this.#size += objects.size;
  }

  #delete({ namespace, name }: T): void {
    const objects = this.#namespaces.get(namespace);
    if (objects?.delete(name) === true) this.#size -= 1;
    if (objects?.size === 0) this.#namespaces.delete(namespace);
  }
}

/**
 * Whether `a` is newer than `b`. Resource versions are integers of any length without leading zeros, so the longer one
 * is greater. They are documented as comparable within one resource since Kubernetes 1.35 (KEP-5504), and were so long
 * before.
 */
export function isNewer(a: string, b: string): boolean {
  return a.length === b.length ? a > b : a.length > b.length;
}
