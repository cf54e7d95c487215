import { type EtcdAccess, EtcdNode } from '../../../testbed/etcd-node.ts';
import { waitUntil } from '../../../testbed/wait-until.ts';
import { measurePause } from './measure-pause.ts';
import { repeated } from './repeated.ts';
import type { Scene } from '../scene.ts';
import type { Store } from '../stores/store.ts';

const all = { key: encoded('w/'), range_end: encoded('w0') };
const waitOptions = { timeout: 60_000, interval: 250 };

/** The number of acknowledged writes, and the keys that are missing or differ on at least one member. */
export interface ReadBack {
  readonly count: number;
  readonly lost: readonly string[];
  /** How many members were read. */
  readonly members: number;
}

/** An etcd client that keeps writing new keys to every running pod in turn, and remembers which were acknowledged. */
export class AcknowledgedWrites {
  readonly #running: () => Store['running'];
  readonly #nodes = new Map<string, readonly EtcdNode[]>();
  readonly #acknowledged: string[] = [];
  readonly #accesses: readonly EtcdAccess[];
  #tries = 0;
  readonly #end: () => Promise<void>;

  /** With `only`, it writes to that pod alone, and reads from it alone. Each request tries all `accesses`. */
  constructor(
    scene: Pick<Scene, 'onCleanup'>,
    store: Pick<Store, 'running'>,
    only?: string,
    accesses: readonly EtcdAccess[] = [{}],
  ) {
    this.#accesses = accesses;
    this.#running = () => store.running.filter(({ key }) => only === undefined || key.endsWith(`/${only}`));
    this.#end = repeated(scene, () => this.#write());
  }

  /** Resolves when at least this many writes have been acknowledged. */
  async reach(count: number): Promise<void> {
    await waitUntil(`${count} acknowledged writes`, waitOptions, async () => {
      await Promise.allSettled(Array.from({ length: 50 }, () => this.#write()));
      return this.#acknowledged.length >= count;
    });
  }

  /** Resolves when this many more have been acknowledged. */
  async more(count: number): Promise<void> {
    await this.reach(this.#acknowledged.length + count);
  }

  measurePause(scene: Pick<Scene, 'onCleanup'>): () => Promise<number> {
    return measurePause(scene, () => this.#write());
  }

  /** Stops writing, and reads everything back from each running pod. A serializable read needs no quorum. */
  async end(consistency: 'linearizable' | 'serializable' = 'linearizable'): Promise<ReadBack> {
    await this.#end();
    const copies = await waitUntil('a read from every member', waitOptions, () =>
      Promise.all(this.#running().map((_, index) => this.#readFrom(index, consistency === 'serializable'))),
    );
    const lost = this.#acknowledged.filter((key) => copies.some((copy) => copy.get(key) !== key));
    return { count: this.#acknowledged.length, lost, members: copies.length };
  }

  /** A linearizable read is served from the member's own data, once it has caught up. */
  async #readFrom(index: number, serializable: boolean): Promise<ReadonlyMap<string, string>> {
    const { kvs = [] } = (await this.#call(index, '/v3/kv/range', { ...all, serializable })) as {
      readonly kvs?: readonly { readonly key: string; readonly value: string }[];
    };
    return new Map(kvs.map(({ key, value }) => [key, value]));
  }

  /** A pod that is stopping or has no quorum acknowledges nothing. */
  async #write(): Promise<void> {
    const number = this.#tries++;
    const key = encoded(`w/${String(number).padStart(8, '0')}`);
    await this.#call(number, '/v3/kv/put', { key, value: key });
    this.#acknowledged.push(key);
  }

  async #call(turn: number, path: string, body: Readonly<Record<string, unknown>>): Promise<unknown> {
    const running = this.#running();
    const address = running[turn % running.length]?.address;
    if (address === undefined) throw new Error('no pod is running');
    const nodes = this.#nodes.get(address) ?? this.#accesses.map((access) => new EtcdNode(address, access));
    this.#nodes.set(address, nodes);
    const calls = nodes.map((node) => node.call(path, body));
    // The first error says more than an AggregateError.
    return Promise.any(calls).catch(() => calls[0]);
  }
}

function encoded(text: string): string {
  return Buffer.from(text).toString('base64');
}
