import type { Clock } from '../../ports/clock.ts';
import type { Log } from '../../ports/log.ts';
import type { Random } from '../../ports/random.ts';
import { Backoff } from '../backoff.ts';
import type { KubeClient, Selection } from '../kube-client.ts';
import { KubeError } from '../kube-error.ts';
import type { Identified, KubeObject } from '../kube-object.ts';
import { JsonLines } from './json-lines.ts';
import type { ObjectStore, StoreEvent } from './object-store.ts';
import { Replica } from '../replica.ts';
import { describeTarget, type Resource } from '../resource.ts';
import { isRefusal, unlessForbidden } from './refusal.ts';
import { isNewer } from './resource-version.ts';
import { fromTheState, serverVersion } from './server-version.ts';
import { toWatchEvent } from './watch-event.ts';
import { Watchdog } from '../watchdog.ts';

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
  readonly onTrouble: (trouble: KubeError | undefined) => void;
}

export interface ReflectorState {
  /** Whether the store has held a complete state once. */
  readonly synced: boolean;
  /** When the server was last heard, on the monotonic clock. */
  readonly heardAt: number | undefined;
  /** Why the kind cannot be watched at present. */
  readonly trouble: KubeError | undefined;
}

/**
 * Milliseconds without a byte until a stream is replaced by a new one. Nobody may be there any more; or nothing has happened:
 * an API server sends its bookmarks, one a minute, only when it has heard more from etcd than when the watch began, and etcd
 * reports its progress every ten minutes unless it is told otherwise.
 */
const longestSilence = 150_000;
/** The same while the initial state is awaited, which a server that can stream it begins with at once. */
const longestInitialSilence = 30_000;
const longestBackoff = 30_000;
/** A kind that is missing is about to be installed. */
const longestBackoffMissing = 10_000;
/** Milliseconds that a stream must have lived for its end to be no trouble, and for the failures before it to be forgotten. */
const steady = 10_000;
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
  readonly #replica: Replica<T>;
  readonly #backoff: Backoff;
  /** Why the server did not stream the initial state a moment ago: the next one is read in pages, once. */
  #refusal: KubeError | undefined;
  /** How the server gave the state that there is. */
  #stateBy: 'stream' | 'pages' = 'stream';
  #synced = false;
  #heardAt: number | undefined;
  /** When the stream was opened that there is, or was last. */
  #openedAt: number | undefined;
  /** When the server last said, by an event or otherwise, which version it is at. */
  #placedAt = -Infinity;
  #trouble: KubeError | undefined;

  constructor(options: ReflectorOptions<T>) {
    this.#options = options;
    this.#what = `WATCH ${describeTarget(options.resource, { namespace: options.selection.namespace })}`;
    this.#backoff = new Backoff(options.random);
    this.#replica = new Replica({
      clock: options.clock,
      project: options.project,
      emit: (event) => this.#shielded(() => options.onEvent(event)),
      onFault: (error) => this.#fault(error),
    });
  }

  get store(): Pick<ObjectStore<T>, 'get' | 'list' | 'size'> {
    return this.#replica.store;
  }

  get state(): ReflectorState {
    return {
      synced: this.#synced,
      heardAt: this.#heardAt,
      trouble: this.#trouble,
    };
  }

  /** Takes a newer state of a known object, from an own write. Tells nobody: the writer knows. */
  put(object: T): void {
    // An object that is unknown was deleted or is still to come: to add it here could raise the dead.
    if (this.store.get(object.namespace, object.name)?.uid === object.uid) this.#replica.store.set(object);
  }

  /** Watches until the signal aborts. Never throws. */
  async run(signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      const pause = await this.#session(signal);
      if (pause > 0) await this.#options.clock.sleep(pause, signal).catch(() => {});
    }
  }

  /** The state where it is needed, then changes until the stream ends or fails. Answers how long to wait for the next. */
  async #session(signal: AbortSignal): Promise<number> {
    const isStreamed = this.#replica.version === undefined && this.#refusal === undefined;
    const isAfterOutage = this.#replica.version !== undefined && this.#trouble !== undefined;
    this.#openedAt = undefined;
    try {
      await this.#prepare(signal);
      await this.#watch(signal);
      return this.#hasLived() ? 0 : this.#backoff.next(longestBackoff);
    } catch (thrown) {
      const error = KubeError.from(thrown, this.#what);
      const pause = signal.aborted ? 0 : this.#learn(error, isStreamed);
      // A restarted server has forgotten the version. Another backoff would leave the cache stale with no trouble reported.
      return isAfterOutage && error.code === 'gone' ? 0 : pause;
    }
  }

  async #prepare(signal: AbortSignal): Promise<void> {
    const { version } = this.#replica;
    if (version !== undefined) {
      if (this.#options.clock.now().monotonic - this.#placedAt >= longestSilence) await this.#compare(version, signal);
      return;
    }
    this.#replica.restart();
    const refusal = this.#refusal;
    this.#refusal = undefined;
    if (refusal)
      await this.#readPages(signal).catch((error: unknown) => Promise.reject(unlessForbidden(error, refusal)));
  }

  /** Whether the stream that has just ended did its work for a while: then its end is nothing that anybody has to know. */
  #hasLived(): boolean {
    const { monotonic } = this.#options.clock.now();
    const hasLived = this.#replica.version !== undefined && monotonic - (this.#openedAt ?? monotonic) >= steady;
    if (hasLived) this.#backoff.reset();
    return hasLived;
  }

  /** What a failure says about the next try, and when that is to come. */
  #learn(error: KubeError, isStreamed: boolean): number {
    this.#options.log.debug({ code: error.code, error: error.message }, 'Watch interrupted');
    if (isStreamed && this.#replica.version === undefined && isRefusal(error)) {
      this.#refusal = error;
      return 0;
    }
    const hasLived = this.#hasLived();
    // The server no longer knows the version, or never did, or the kind it belonged to was removed.
    if (error.code === 'gone' || error.code === 'invalid' || error.code === 'unknownKind') this.#replica.restart();
    if (hasLived) return 0;
    if (error.code !== 'gone') this.#report(error);
    const longest = error.code === 'unknownKind' ? longestBackoffMissing : longestBackoff;
    return this.#backoff.next(longest, error.retryAfter);
  }

  /**
   * Throws `KubeError`: `gone` when the server is at an older version than this one. So it is after etcd was restored from a
   * backup, and a watch from a version that is still to come hears nothing, not even an error.
   */
  async #compare(version: string, signal: AbortSignal): Promise<void> {
    const { namespace } = this.#options.selection;
    const now = await serverVersion({ ...this.#options, namespace, by: this.#stateBy }, signal);
    this.#hear();
    this.#place();
    if (now !== undefined && isNewer(version, now))
      throw new KubeError('gone', `${this.#what}: the API server went back to resourceVersion ${now} from ${version}`);
  }

  async #readPages(signal: AbortSignal): Promise<void> {
    const { client, resource, selection } = this.#options;
    const options = { timeout: page.timeout, signal };
    let from: string | undefined;
    do {
      const read = await client.list(resource, { ...selection, limit: page.size, from }, options);
      this.#hear();
      for (const object of read.items) this.#replica.take({ kind: 'present', object });
      from = read.continue;
      if (from === undefined) this.#replica.adopt(read.resourceVersion);
    } while (from !== undefined);
    this.#place();
    this.#settle('pages');
  }

  async #watch(signal: AbortSignal): Promise<void> {
    const { client, clock, resource, selection } = this.#options;
    const { version } = this.#replica;
    const query = version === undefined ? fromTheState : { resourceVersion: version, allowWatchBookmarks: true };
    const watchdog = new Watchdog(clock, this.#patience);
    try {
      const stream = await client.watch(resource, selection, query, AbortSignal.any([signal, watchdog.signal]));
      this.#openedAt = clock.now().monotonic;
      watchdog.feed(this.#patience);
      this.#hear();
      if (version !== undefined) this.#report(undefined);
      const events = new JsonLines(maxEventBytes);
      for await (const chunk of stream) {
        this.#hear();
        for (const value of events.push(chunk)) this.#take(value);
        watchdog.feed(this.#patience);
      }
    } catch (error) {
      // Silence alone is no trouble: whether anybody is there, the next watch shows.
      if (!watchdog.signal.aborted) throw error;
    } finally {
      watchdog.stop();
    }
    if (this.#replica.version === undefined && !signal.aborted)
      throw new KubeError('invalid', `${this.#what}: the API server did not finish sending the initial state`);
  }

  /** Milliseconds that a stream may be silent. */
  get #patience(): number {
    return this.#replica.version === undefined ? longestInitialSilence : longestSilence;
  }

  #take(value: unknown): void {
    const collecting = this.#replica.version === undefined;
    this.#replica.take(toWatchEvent(value, this.#what));
    this.#place();
    if (collecting && this.#replica.version !== undefined) this.#settle('stream');
  }

  #settle(by: 'stream' | 'pages'): void {
    this.#stateBy = by;
    this.#report(undefined);
    if (this.#synced) return;
    this.#synced = true;
    this.#shielded(() => this.#options.onSynced());
  }

  #hear(): void {
    this.#heardAt = this.#options.clock.now().monotonic;
  }

  #place(): void {
    this.#placedAt = this.#options.clock.now().monotonic;
  }

  #report(trouble: KubeError | undefined): void {
    const changed = trouble?.code !== this.#trouble?.code;
    this.#trouble = trouble;
    if (changed) this.#shielded(() => this.#options.onTrouble(trouble));
  }

  /** A listener's fault must not end the watch. */
  #shielded(tell: () => void): void {
    try {
      tell();
    } catch (error) {
      this.#fault(error);
    }
  }

  #fault(error: unknown): void {
    this.#options.log.error({ resource: this.#options.resource.plural, error }, 'A watch event handler failed');
  }
}
