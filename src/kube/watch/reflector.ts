import type { Clock } from '../../ports/clock.ts';
import type { Log } from '../../ports/log.ts';
import type { Random } from '../../ports/random.ts';
import { Backoff } from '../backoff.ts';
import type { KubeClient, Selection } from '../kube-client.ts';
import { KubeError } from '../kube-error.ts';
import type { Identified, KubeObject } from '../kube-object.ts';
import { JsonLines, toWatchEvent, Watchdog } from './stream.ts';
import { isNewer } from './object-store.ts';
import type { ObjectStore, StoreEvent } from './object-store.ts';
import { WatchCache } from './watch-cache.ts';
import { describeTarget, type Resource } from '../resource.ts';
import { explainForbiddenList, isStreamingUnsupported, serverVersion, streamingListQuery } from './streaming-list.ts';

export interface ReflectorOptions<T extends Identified, Source extends KubeObject = KubeObject> {
  readonly client: Pick<KubeClient, 'list' | 'watch'>;
  readonly clock: Clock;
  readonly random: Random;
  readonly log: Log;
  readonly resource: Resource<Source>;
  readonly selection: Selection;
  /**
   * Reduces an object to the fields to cache, as it arrives. Undefined drops the object. `before` is the projection of
   * its previous state on the same server.
   */
  readonly project: (object: Source, before: T | undefined) => T | undefined;
  /** Called for every change, in order, after the store is updated. */
  readonly onEvent: (event: StoreEvent<T>) => void;
  /** Called once, after the first complete state has been delivered. */
  readonly onSynced: () => void;
  /** Called when the watch's error code changes, and with undefined when the watch recovers. */
  readonly onWatchError: (watchError: KubeError | undefined) => void;
}

export interface ReflectorState {
  /** Whether the store has held a complete state once. */
  readonly synced: boolean;
  /** The monotonic time of the last data from the server. */
  readonly lastContactAt: number | undefined;
  /** Why the kind cannot be watched now. */
  readonly watchError: KubeError | undefined;
}

/**
 * Milliseconds without data before a stream is replaced. The peer may be dead, or merely idle: an API server sends its
 * bookmark, once a minute, only if etcd has reported progress since the watch began, which by default happens every ten
 * minutes.
 */
const maxIdle = 150_000;
/** The idle limit for the initial state, which a server that supports streaming starts to send immediately. */
const maxInitialIdle = 30_000;
const maxBackoff = 30_000;
/** Shorter, because a missing kind is usually about to be installed. */
const maxBackoffUnknownKind = 10_000;
/** Milliseconds after which a stream is stable: its end is then not an error, and resets the backoff. */
const stableAfter = 10_000;
const page = { size: 500, timeout: 60_000 };
/** A custom resource may have about 3 MB on the wire. */
const maxEventBytes = 8 * 1024 * 1024;

/**
 * Keeps a projection of one kind in sync with the API server, across connection failures. It streams the initial state
 * (KEP-3157), falls back to a paged list as client-go does, and then watches for changes.
 */
export class Reflector<T extends Identified, Source extends KubeObject = KubeObject> {
  readonly #options: ReflectorOptions<T, Source>;
  readonly #what: string;
  readonly #cache: WatchCache<T, Source>;
  readonly #backoff: Backoff;
  /** Why the last streaming list failed. If set, the next list is paged, once. */
  #streamingError: KubeError | undefined;
  /** How the current state was listed. */
  #listMode: 'stream' | 'pages' = 'stream';
  #synced = false;
  #lastContactAt: number | undefined;
  /** When the current or last stream was opened. */
  #openedAt: number | undefined;
  /** When the server last reported its resourceVersion, in an event or otherwise. */
  #versionSeenAt = -Infinity;
  #watchError: KubeError | undefined;

  constructor(options: ReflectorOptions<T, Source>) {
    this.#options = options;
    this.#what = `WATCH ${describeTarget(options.resource, { namespace: options.selection.namespace })}`;
    this.#backoff = new Backoff(options.random);
    this.#cache = new WatchCache({
      clock: options.clock,
      project: options.project,
      emit: (event) => this.#notify(() => options.onEvent(event)),
      onError: (error) => this.#logHandlerError(error),
    });
  }

  get store(): Pick<ObjectStore<T>, 'get' | 'list' | 'size'> {
    return this.#cache.store;
  }

  get state(): ReflectorState {
    return {
      synced: this.#synced,
      lastContactAt: this.#lastContactAt,
      watchError: this.#watchError,
    };
  }

  /** Caches the result of the caller's own write to a known object. Emits no event. */
  put(object: T): void {
    // An unknown object was deleted or has not arrived yet. Adding it here could resurrect a deleted object.
    if (this.store.get(object.namespace, object.name)?.uid === object.uid) this.#cache.store.set(object);
  }

  /** Watches until the signal aborts. Never throws. */
  async run(signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      const pause = await this.#listAndWatch(signal);
      if (pause > 0) await this.#options.clock.sleep(pause, signal).catch(() => {});
    }
  }

  /** Lists if necessary, then watches until the stream ends or fails. Returns the delay before the next attempt. */
  async #listAndWatch(signal: AbortSignal): Promise<number> {
    const isStreamed = this.#cache.version === undefined && this.#streamingError === undefined;
    const isAfterOutage = this.#cache.version !== undefined && this.#watchError !== undefined;
    this.#openedAt = undefined;
    try {
      await this.#prepare(signal);
      await this.#watch(signal);
      return this.#wasStable() ? 0 : this.#backoff.next(maxBackoff);
    } catch (thrown) {
      const error = KubeError.from(thrown, this.#what);
      const pause = signal.aborted ? 0 : this.#handleError(error, isStreamed);
      // A restarted server no longer has the version. Another backoff would leave the cache stale with no error
      // reported.
      return isAfterOutage && error.code === 'gone' ? 0 : pause;
    }
  }

  async #prepare(signal: AbortSignal): Promise<void> {
    const { version } = this.#cache;
    if (version !== undefined) {
      if (this.#options.clock.now().monotonic - this.#versionSeenAt >= maxIdle)
        await this.#checkForRestore(version, signal);
      return;
    }
    this.#cache.restart();
    const streamingError = this.#streamingError;
    this.#streamingError = undefined;
    if (streamingError)
      await this.#readPages(signal).catch((error: unknown) =>
        Promise.reject(explainForbiddenList(error, streamingError)),
      );
  }

  /** Whether the stream that just ended was stable, so that its end need not be reported. Resets the backoff if so. */
  #wasStable(): boolean {
    const { monotonic } = this.#options.clock.now();
    const wasStable = this.#cache.version !== undefined && monotonic - (this.#openedAt ?? monotonic) >= stableAfter;
    if (wasStable) this.#backoff.reset();
    return wasStable;
  }

  /** Prepares the next attempt after a failure, and returns its delay. */
  #handleError(error: KubeError, isStreamed: boolean): number {
    this.#options.log.debug({ code: error.code, error: error.message }, 'Watch interrupted');
    if (isStreamed && this.#cache.version === undefined && isStreamingUnsupported(error)) {
      this.#streamingError = error;
      return 0;
    }
    const wasStable = this.#wasStable();
    // The server no longer knows the version, or never did, or the kind it belonged to was removed.
    if (error.code === 'gone' || error.code === 'invalid' || error.code === 'unknownKind') this.#cache.restart();
    if (wasStable) return 0;
    if (error.code !== 'gone') this.#report(error);
    const maxDelay = error.code === 'unknownKind' ? maxBackoffUnknownKind : maxBackoff;
    return this.#backoff.next(maxDelay, error.retryAfter);
  }

  /**
   * Throws `KubeError` with `gone` if the server is at an older version than `version`. That happens after etcd is
   * restored from a backup, and a watch from a future version receives nothing, not even an error.
   */
  async #checkForRestore(version: string, signal: AbortSignal): Promise<void> {
    const { namespace } = this.#options.selection;
    const now = await serverVersion({ ...this.#options, namespace, listMode: this.#listMode }, signal);
    this.#recordContact();
    this.#recordVersionSeen();
    if (now !== undefined && isNewer(version, now))
      throw new KubeError('gone', `${this.#what}: the API server went back to resourceVersion ${now} from ${version}`);
  }

  async #readPages(signal: AbortSignal): Promise<void> {
    const { client, resource, selection } = this.#options;
    const options = { timeout: page.timeout, signal };
    let from: string | undefined;
    do {
      const read = await client.list(resource, { ...selection, limit: page.size, from }, options);
      this.#recordContact();
      for (const object of read.items) this.#cache.apply({ kind: 'present', object });
      from = read.continue;
      if (from === undefined) this.#cache.commitInitialState(read.resourceVersion);
    } while (from !== undefined);
    this.#recordVersionSeen();
    this.#markSynced('pages');
  }

  async #watch(signal: AbortSignal): Promise<void> {
    const { client, clock, resource, selection } = this.#options;
    const { version } = this.#cache;
    const query = version === undefined ? streamingListQuery : { resourceVersion: version, allowWatchBookmarks: true };
    const watchdog = new Watchdog(clock, this.#idleTimeout);
    try {
      const stream = await client.watch(resource, selection, query, AbortSignal.any([signal, watchdog.signal]));
      this.#openedAt = clock.now().monotonic;
      watchdog.feed(this.#idleTimeout);
      this.#recordContact();
      if (version !== undefined) this.#report(undefined);
      const events = new JsonLines(maxEventBytes);
      for await (const chunk of stream) {
        this.#recordContact();
        for (const value of events.push(chunk)) this.#apply(value);
        watchdog.feed(this.#idleTimeout);
      }
    } catch (error) {
      // An idle stream is not an error. The next watch shows whether the server is reachable.
      if (!watchdog.signal.aborted) throw error;
    } finally {
      watchdog.stop();
    }
    if (this.#cache.version === undefined && !signal.aborted)
      throw new KubeError('invalid', `${this.#what}: the API server did not finish sending the initial state`);
  }

  /** Milliseconds that a stream may be silent. */
  get #idleTimeout(): number {
    return this.#cache.version === undefined ? maxInitialIdle : maxIdle;
  }

  #apply(value: unknown): void {
    const collecting = this.#cache.version === undefined;
    this.#cache.apply(toWatchEvent<Source>(value, this.#what));
    this.#recordVersionSeen();
    if (collecting && this.#cache.version !== undefined) this.#markSynced('stream');
  }

  #markSynced(listMode: 'stream' | 'pages'): void {
    this.#listMode = listMode;
    this.#report(undefined);
    if (this.#synced) return;
    this.#synced = true;
    this.#notify(() => this.#options.onSynced());
  }

  #recordContact(): void {
    this.#lastContactAt = this.#options.clock.now().monotonic;
  }

  #recordVersionSeen(): void {
    this.#versionSeenAt = this.#options.clock.now().monotonic;
  }

  #report(watchError: KubeError | undefined): void {
    const changed = watchError?.code !== this.#watchError?.code;
    this.#watchError = watchError;
    if (changed) this.#notify(() => this.#options.onWatchError(watchError));
  }

  /** An error in a listener must not end the watch. */
  #notify(listener: () => void): void {
    try {
      listener();
    } catch (error) {
      this.#logHandlerError(error);
    }
  }

  #logHandlerError(error: unknown): void {
    this.#options.log.error({ resource: this.#options.resource.plural, error }, 'A watch event handler failed');
  }
}
