import type { Manifest } from '../../../testbed/kube-object.ts';
import { weaviateCluster } from '../../../testbed/weaviate-cluster.ts';
import type { WeaviateSet } from '../../../testbed/weaviate-cluster.ts';
import { WeaviateNode } from '../../../testbed/weaviate-node.ts';
import { waitUntil } from '../../../testbed/wait-until.ts';
import { Store } from './store.ts';

/** One StatefulSet of real Weaviate pods. */
export class WeaviateStore extends Store {
  /** The number of pods that bootstrapped the cluster. */
  #voters: number | undefined;

  /**
   * Weaviate cannot transfer leadership, so this forces elections until `name` wins. The pods' election timeouts decide
   * the winner: see `electionTimeoutOf` in the test bed.
   */
  override async leadBy(name: string): Promise<void> {
    for (let leader = await this.leader(); leader !== name; leader = await this.leader()) {
      const pods = this.running.map(({ key }) => key.slice(key.indexOf('/') + 1));
      if (name === pods.toSorted()[0]) await Promise.all(pods.map((pod) => this.crash(pod)));
      else await this.downUntil(leader, () => this.#successorOf(leader));
    }
  }

  async #successorOf(leader: string): Promise<void> {
    await waitUntil(`a successor of ${leader}`, { timeout: 60_000 }, async () => (await this.leader()) !== leader);
  }

  protected override manifests(size: Pick<WeaviateSet, 'namespace' | 'name' | 'replicas'>): readonly Manifest[] {
    const { weaviate: { basicAuthSecret, voters = size.replicas } = {} } = this.options;
    this.#voters ??= voters;
    return weaviateCluster({
      ...size,
      voters: this.#voters,
      ...(basicAuthSecret !== undefined && { basicAuthSecret }),
    });
  }

  protected override nodeAt(address: string): WeaviateNode {
    return new WeaviateNode(address, this.options.weaviate?.access);
  }
}
