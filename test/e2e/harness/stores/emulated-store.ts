import type { Manifest } from '../../../testbed/kube-object.ts';
import { emulatedCluster } from '../../../testbed/emulated-cluster.ts';
import type { EmulatedSet, EmulatedStoreName } from '../../../testbed/emulated-cluster.ts';
import { EmulatedNode } from '../../../testbed/emulated-node.ts';
import { Store } from './store.ts';
import type { StoreOptions } from './store.ts';
import type { Suite } from '../suite.ts';

/** One StatefulSet of `arcd` pods that emulate rqlite or OpenBao. */
export class EmulatedStore extends Store {
  readonly #store: EmulatedStoreName;
  /** The number of pods that bootstrapped the cluster. */
  #initialSize: number | undefined;

  constructor(suite: Suite, namespace: string, options: StoreOptions, store: EmulatedStoreName) {
    super(suite, namespace, options);
    this.#store = store;
  }

  protected override manifests(size: Pick<EmulatedSet, 'namespace' | 'name' | 'replicas'>): readonly Manifest[] {
    const { leave, tokenSecret, emulated: { usersSecret, flags = [] } = {} } = this.options;
    this.#initialSize ??= size.replicas;
    return emulatedCluster({
      store: this.#store,
      ...size,
      flags,
      initialSize: this.#initialSize,
      ...(leave && { leave }),
      ...(tokenSecret !== undefined && { tokenSecret }),
      ...(usersSecret !== undefined && { usersSecret }),
    });
  }

  protected override nodeAt(address: string): EmulatedNode {
    return new EmulatedNode(this.#store, address, this.options.emulated?.access);
  }
}
