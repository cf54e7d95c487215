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

export interface ReflectorOptions<T extends Identified> {
  readonly client: Pick<KubeClient, 'list' | 'watch'>;
  readonly clock: Clock;
  readonly random: Random;
  readonly log: Log;
  readonly resource: Resource;
  readonly selection: Selection;
  /**
   * Keeps what is needed of an object, at the moment it arrives; `undefined`: of no interest. `before` is what was kept of an
   * earlier state of it on the same server.
   */
  readonly project: (object: KubeObject, before: T | undefined) => T | undefined;
  /** Told of every change, in order, when the store has it. */
  readonly onEvent: (event: StoreEvent<T>) => void;
  /** Told once, when the first complete state has been delivered. */
  readonly onSynced: () => void;
  /** Told when the reason why the kind cannot be watched changes; `undefined`: it can again. */
  readonly onWatchError: (watchError: KubeError | undefined) => void;
}

export interface ReflectorState {
  /** Whether the store has held a complete state once. */
  readonly synced: boolean;
  /** When the server was last heard, on the monotonic clock. */
  readonly lastContactAt: number | undefined;
  /** Why the kind cannot be watched at present. */
  readonly watchError: KubeError | undefined;
}

/**
 * Milliseconds without a byte until a stream is replaced by a new one. Nobody may be there any more; or nothing has happened:
 * an API server sends its bookmarks, one a minute, only when it has heard more from etcd than when the watch began, and etcd
 * reports its progress every ten minutes unless it is told otherwise.
 */
const maxIdle = 150_000;
/** The same while the initial state is awaited, which a server that can stream it begins with at once. */
const maxInitialIdle = 30_000;
const maxBackoff = 30_000;
/** A kind that is missing is about to be installed. */
const maxBackoffUnknownKind = 10_000;
/** Milliseconds that a stream must have lived for its end to be no trouble, and for the failures before it to be forgotten. */
const stableAfter = 10_000;
const page = { size: 500, timeout: 60_000 };
/** A custom resource may have about 3 MB on the wire. */
const maxEventBytes = 8 * 1024 * 1024;

/**
 * Keeps a projection of one kind in step with the API server: a streamed initial state (KEP-3157; pages when the server
 * refuses that, as in client-go), then changes, for as long as it runs and whatever happens to the connection.
 */
export class Reflector<T extends Identified> {
  readonly #options: ReflectorOptions<T>;
  readonly #what: string;
  readonly #cache: WatchCache<T>;
  readonly #backoff: Backoff;
  /** Why the server did not stream the initial state a moment ago: the next one is read in pages, once. */
  #streamingError: KubeError | undefined;
  /** How the server gave the state that there is. */
  #listMode: 'stream' | 'pages' = 'stream';
  #synced = false;
  #lastContactAt: number | undefined;
  /** When the stream was opened that there is, or was last. */
  #openedAt: number | undefined;
  /** When the server last said, by an event or otherwise, which version it is at. */
  #versionSeenAt = -Infinity;
  #watchError: KubeError | undefined;

  constructor(options: ReflectorOptions<T>) {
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

  /** Takes a newer state of a known object, from an own write. Tells nobody: the writer knows. */
  put(object: T): void {
    // An object that is unknown was deleted or is still to come: to add it here could raise the dead.
    if (this.store.get(object.namespace, object.name)?.uid === object.uid) this.#cache.store.set(object);
  }

  /** Watches until the signal aborts. Never throws. */
  async run(signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      const pause = await this.#listAndWatch(signal);
      if (pause > 0) await this.#options.clock.sleep(pause, signal).catch(() => {});
    }
  }

  /** The state where it is needed, then changes until the stream ends or fails. Answers how long to wait for the next. */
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
      // A restarted server has forgotten the version. Another backoff would leave the cache stale with no trouble reported.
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

  /** Whether the stream that has just ended did its work for a while: then its end is nothing that anybody has to know. */
  #wasStable(): boolean {
    const { monotonic } = this.#options.clock.now();
    const wasStable = this.#cache.version !== undefined && monotonic - (this.#openedAt ?? monotonic) >= stableAfter;
    if (wasStable) this.#backoff.reset();
    return wasStable;
  }

  /** What a failure says about the next try, and when that is to come. */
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
   * Throws `KubeError`: `gone` when the server is at an older version than this one. So it is after etcd was restored from a
   * backup, and a watch from a version that is still to come hears nothing, not even an error.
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
      // Silence alone is no trouble: whether anybody is there, the next watch shows.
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
    this.#cache.apply(toWatchEvent(value, this.#what));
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

  /** A listener's fault must not end the watch. */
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
