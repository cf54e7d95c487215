import type { Manifest } from '../../testbed/kube-object.ts';
import { playedCluster } from '../../testbed/played-cluster.ts';
import type { PlayedSet, PlayedStoreName } from '../../testbed/played-cluster.ts';
import { PlayedNode } from '../../testbed/played-node.ts';
import { Store } from './store.ts';
import type { StoreOptions } from './store.ts';
import type { Suite } from './suite.ts';

/** One StatefulSet of `arcd` pods that emulate rqlite or OpenBao. */
export class EmulatedStore extends Store {
  readonly #store: PlayedStoreName;
  /** How many pods made the cluster. */
  #initialSize: number | undefined;

  constructor(suite: Suite, namespace: string, options: StoreOptions, store: PlayedStoreName) {
    super(suite, namespace, options);
    this.#store = store;
  }

  protected override manifests(size: Pick<PlayedSet, 'namespace' | 'name' | 'replicas'>): readonly Manifest[] {
    const { leave, tokenSecret, emulated: { usersSecret, flags = [] } = {} } = this.options;
    this.#initialSize ??= size.replicas;
    return playedCluster({
      store: this.#store,
      ...size,
      flags,
      initialSize: this.#initialSize,
      ...(leave && { leave }),
      ...(tokenSecret !== undefined && { tokenSecret }),
      ...(usersSecret !== undefined && { usersSecret }),
    });
  }

  protected override nodeAt(address: string): PlayedNode {
    return new PlayedNode(this.#store, address, this.options.emulated?.access);
  }
}
