import type { RunningPod } from '../testbed/node-agent/agent.ts';
import type { Outcome } from './judge/judge.ts';
import type { Site, Store } from './stores/store.ts';

/** The number of latest seconds that decide whether a store is serving. */
const RECENT = 5;

type Pods = Pick<Site, 'namespace' | 'running'>;
type Protocol = Pick<Store, 'collections' | 'write' | 'read'>;

/** Writes once a second to any endpoint that accepts it, and finally reads everything back from every running pod. */
export class Client {
  readonly #site: Pods;
  readonly #store: Protocol;
  readonly #endpoints: () => readonly RunningPod[];
  readonly #acknowledged: { readonly collection: string; readonly id: string }[] = [];
  /** Whether the writes of each second succeeded. Undefined while they are in flight. */
  readonly #results: (boolean | undefined)[] = [];
  readonly #writes: Promise<unknown>[] = [];
  /** By collection, the UID of the pod that acknowledged the last write. */
  readonly #preferred = new Map<string, string>();

  constructor(site: Pods, store: Protocol, endpoints: () => readonly RunningPod[]) {
    this.#site = site;
    this.#store = store;
    this.#endpoints = endpoints;
  }

  get isServing(): boolean {
    const finished = this.#results.filter((result) => result !== undefined);
    return finished.slice(-RECENT).includes(true);
  }

  /** Seconds since the last write that succeeded. */
  get downFor(): number {
    return this.#results.length - 1 - this.#results.lastIndexOf(true);
  }

  /** The seconds in which a write failed. */
  get downAt(): readonly number[] {
    return this.#results.flatMap((result, second) => (result === false ? second : []));
  }

  /** Does not wait for the responses, so both twins are sent the same writes at the same time. */
  tick(): void {
    const second = this.#results.push(undefined) - 1;
    const writes = Promise.all(this.#store.collections.map((collection) => this.#write(collection, String(second))));
    this.#writes.push(writes.then((results) => (this.#results[second] = results.every(Boolean))));
  }

  async finish(): Promise<Pick<Outcome, 'kept' | 'lost' | 'isServing' | 'outage'>> {
    await Promise.all(this.#writes);
    const kept: string[] = [];
    const lost: string[] = [];
    for (const collection of this.#store.collections) {
      const found = await this.#read(collection);
      if (!found && this.isServing) throw new Error(`${this.#site.namespace} accepts writes, but cannot be read`);
      if (!found) continue;
      for (const { id } of this.#acknowledged.filter((write) => write.collection === collection))
        (found.has(id) ? kept : lost).push(`${collection}/${id}`);
    }
    return { kept, lost, isServing: this.isServing, outage: this.downAt.length };
  }

  async #write(collection: string, id: string): Promise<boolean> {
    const endpoints = this.#endpoints();
    const preferred = endpoints.filter(({ uid }) => uid === this.#preferred.get(collection));
    // If this write hangs, the next one tries every endpoint.
    this.#preferred.delete(collection);
    for (const pods of [preferred, endpoints.filter((pod) => !preferred.includes(pod))]) {
      const attempts = pods.map((pod) => this.#store.write(pod, collection, id).then(() => pod.uid));
      const uid = await Promise.any(attempts).catch(() => undefined);
      if (uid === undefined) continue;
      this.#preferred.set(collection, uid);
      this.#acknowledged.push({ collection, id });
      return true;
    }
    return false;
  }

  /** What any pod returns. Undefined if none responds. */
  async #read(collection: string): Promise<ReadonlySet<string> | undefined> {
    for (let attempts = this.isServing ? 3 : 1; attempts > 0; attempts--) {
      const reads = await Promise.allSettled(this.#site.running().map((pod) => this.#store.read(pod, collection)));
      const responses = reads.filter((read) => read.status === 'fulfilled');
      if (responses.length > 0) return new Set(responses.flatMap(({ value }) => value));
    }
    return undefined;
  }
}
