import type { Clock } from '../../ports/clock.ts';
import { KubeError } from '../kube-error.ts';
import type { Identified, KubeObject } from '../kube-object.ts';
import { isNewer, ObjectStore } from './object-store.ts';
import type { StoreEvent } from './object-store.ts';
import type { WatchEvent } from './stream.ts';

export interface WatchCacheOptions<T extends Identified, Source extends KubeObject = KubeObject> {
  readonly clock: Pick<Clock, 'now'>;
  /** `before` is the projection of the object's previous state. */
  readonly project: (object: Source, before: T | undefined) => T | undefined;
  readonly emit: (event: StoreEvent<T>) => void;
  /** Called if `project` throws. The cache keeps the object's previous state. */
  readonly onError: (error: unknown) => void;
}

/**
 * Milliseconds for which an older state is attributed to a lagging server. After that, the server is assumed to be
 * restored.
 */
const maxLag = 60_000;

/**
 * The cached objects of one kind, as of `version`. Applies watch events in stream order: first the initial state, which
 * takes effect only once it is complete, then changes. It returns to an older state only if the server does so
 * permanently.
 */
export class WatchCache<T extends Identified, Source extends KubeObject = KubeObject> {
  readonly store = new ObjectStore<T>();
  readonly #options: WatchCacheOptions<T, Source>;
  #version: string | undefined;
  #newest: string | undefined;
  #initial = new ObjectStore<T>();
  #olderSince: number | undefined;

  constructor(options: WatchCacheOptions<T, Source>) {
    this.#options = options;
  }

  /** The store has all changes up to this resourceVersion. Undefined if a relist is needed. */
  get version(): string | undefined {
    return this.#version;
  }

  /** Starts a relist. The store keeps its objects until the new state is complete. */
  restart(): void {
    this.#version = undefined;
    this.#initial = new ObjectStore<T>();
  }

  /** Throws `KubeError` with `invalid` if the server does not send the initial state. */
  apply(event: WatchEvent<Source>): void {
    if (this.#version === undefined) this.#collect(event);
    else this.#follow(event, this.#version);
  }

  /**
   * Replaces the store with the initial state, complete as of `version`. Throws `unavailable` if it is older than the
   * cache.
   */
  commitInitialState(version: string): void {
    let cleared: readonly StoreEvent<T>[] = [];
    if (this.#newest !== undefined && isNewer(this.#newest, version)) {
      this.#rejectLagging();
      cleared = this.store.clear();
    }
    this.#olderSince = undefined;
    const events = cleared.concat(this.store.replace(this.#initial, version));
    this.#initial = new ObjectStore<T>();
    this.#version = version;
    this.#newest = version;
    this.#emit(events);
  }

  #collect(event: WatchEvent<Source>): void {
    if (event.kind !== 'bookmark') {
      this.#change(event, this.#initial);
    } else if (event.endsInitialEvents) {
      this.commitInitialState(event.resourceVersion);
    } else {
      // Ordinary bookmarks follow the initial events, so this server ignored `sendInitialEvents`.
      throw new KubeError('invalid', 'The API server does not support streaming lists');
    }
  }

  #follow(event: WatchEvent<Source>, version: string): void {
    const at = event.kind === 'bookmark' ? event.resourceVersion : event.object.metadata.resourceVersion;
    // A watch delivers in resourceVersion order, so an event that is not newer was already applied.
    if (!isNewer(at, version)) return;
    this.#version = at;
    this.#newest = at;
    if (event.kind !== 'bookmark') this.#emit(this.#change(event, this.store));
  }

  #change(event: Exclude<WatchEvent<Source>, { kind: 'bookmark' }>, store: ObjectStore<T>): StoreEvent<T>[] {
    const { namespace = '', name, resourceVersion } = event.object.metadata;
    // Usually the operator's own recent write, which is already cached from the response.
    const known = event.kind === 'present' ? store.get(namespace, name) : undefined;
    if (known && !isNewer(resourceVersion, known.resourceVersion)) return [];
    try {
      const object = event.kind === 'present' ? this.#options.project(event.object, known) : undefined;
      return object === undefined ? store.remove(namespace, name, resourceVersion) : store.set(object);
    } catch (error) {
      this.#options.onError(error);
      return [];
    }
  }

  #rejectLagging(): void {
    const { monotonic } = this.#options.clock.now();
    this.#olderSince ??= monotonic;
    if (monotonic - this.#olderSince < maxLag) {
      throw new KubeError('unavailable', 'The API server sent a state older than the cached one');
    }
  }

  #emit(events: readonly StoreEvent<T>[]): void {
    for (const event of events) this.#options.emit(event);
  }
}
