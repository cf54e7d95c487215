import type { Clock } from '../../ports/clock.ts';
import { KubeError } from '../kube-error.ts';
import type { Identified, KubeObject } from '../kube-object.ts';
import { isNewer, ObjectStore } from './object-store.ts';
import type { StoreEvent } from './object-store.ts';
import type { WatchEvent } from './stream.ts';

export interface WatchCacheOptions<T extends Identified> {
  readonly clock: Pick<Clock, 'now'>;
  /** `before` is what was made of an earlier state of it. */
  readonly project: (object: KubeObject, before: T | undefined) => T | undefined;
  readonly emit: (event: StoreEvent<T>) => void;
  /** Told when `project` threw: the object stays as it was known before. */
  readonly onError: (error: unknown) => void;
}

/** Milliseconds for which states older than the known one are taken for a lagging server's; then, for a restored one's. */
const maxLag = 60_000;

/**
 * What one kind looks like on the server, as of `version`. Takes watch events in the order of the stream: first an
 * initial state, which counts only when it is complete, then changes. Never goes back, unless the server does for good.
 */
export class WatchCache<T extends Identified> {
  readonly store = new ObjectStore<T>();
  readonly #options: WatchCacheOptions<T>;
  #version: string | undefined;
  #newest: string | undefined;
  #initial = new ObjectStore<T>();
  #olderSince: number | undefined;

  constructor(options: WatchCacheOptions<T>) {
    this.#options = options;
  }

  /** All changes up to here are in the store; `undefined`: the whole state must be read anew. */
  get version(): string | undefined {
    return this.#version;
  }

  /** Asks for a whole state; the store keeps what it has until that is complete. */
  restart(): void {
    this.#version = undefined;
    this.#initial = new ObjectStore<T>();
  }

  /** Throws `KubeError`: `invalid` when the server does not send the initial state. */
  apply(event: WatchEvent): void {
    if (this.#version === undefined) this.#collect(event);
    else this.#follow(event, this.#version);
  }

  /** The initial state is complete, as of `version`. Throws `unavailable` when it is older than what is known. */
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

  #collect(event: WatchEvent): void {
    if (event.kind !== 'bookmark') {
      this.#change(event, this.#initial);
    } else if (event.endsInitialEvents) {
      this.commitInitialState(event.resourceVersion);
    } else {
      // Ordinary bookmarks come after the initial events: this server knows only the watch without them.
      throw new KubeError('invalid', 'The API server does not support streaming lists');
    }
  }

  #follow(event: WatchEvent, version: string): void {
    const at = event.kind === 'bookmark' ? event.resourceVersion : event.object.metadata.resourceVersion;
    // One watch delivers in the order of versions: what is not newer was here before.
    if (!isNewer(at, version)) return;
    this.#version = at;
    this.#newest = at;
    if (event.kind !== 'bookmark') this.#emit(this.#change(event, this.store));
  }

  #change(event: Exclude<WatchEvent, { kind: 'bookmark' }>, store: ObjectStore<T>): StoreEvent<T>[] {
    const { namespace = '', name, resourceVersion } = event.object.metadata;
    // Most often what was written here a moment ago, and is known from the answer.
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
