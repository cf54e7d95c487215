import type { EtcdVersion } from '../../testbed/build/etcd.ts';
import { etcdCluster } from '../../testbed/etcd-cluster.ts';
import type { EtcdSet } from '../../testbed/etcd-cluster.ts';
import { EtcdNode } from '../../testbed/etcd-node.ts';
import type { EtcdAccess } from '../../testbed/etcd-node.ts';
import type { Manifest } from '../../testbed/kube-object.ts';
import type { MemberNames } from './member-names.ts';
import { Store } from './store.ts';
import type { StoreOptions } from './store.ts';
import type { Suite } from './suite.ts';

interface Kind {
  readonly version: EtcdVersion;
  readonly names: MemberNames;
}

/** One StatefulSet of real etcd pods. It is named `arc` too, because all stores share the scenarios. */
export class EtcdStore extends Store {
  readonly #set: Partial<EtcdSet>;
  readonly #access: EtcdAccess;
  readonly #names: MemberNames;
  /** How many pods made the cluster. */
  #initialSize: number | undefined;

  constructor(suite: Suite, namespace: string, options: StoreOptions, { version, names }: Kind) {
    super(suite, namespace, options);
    const { leave, podManagement, seedSet, start, tlsSecret } = options;
    const { access = {}, ...own } = options.etcd ?? {};
    this.#set = {
      version,
      // By itself etcd never leaves: only a hook does it, and then at every restart too.
      ...(leave === 'graceful' && { leave: 'preStop' }),
      ...(podManagement && { podManagement }),
      ...(seedSet !== undefined && { seedSet }),
      ...(start !== undefined && { start }),
      ...(tlsSecret !== undefined && { tlsSecret }),
      ...own,
    };
    this.#access = access;
    this.#names = names;
  }

  /** Its members are known by name then. */
  override async start(replicas: number): Promise<void> {
    await super.start(replicas);
    await this.leader();
  }

  protected override manifests(size: Pick<EtcdSet, 'namespace' | 'name' | 'replicas'>): readonly Manifest[] {
    // One after the other, each has to be Ready before the next: only a cluster of one gets so far, and the others join it.
    this.#initialSize ??= this.#set.podManagement === 'orderedReady' ? 1 : size.replicas;
    return etcdCluster({ initialSize: this.#initialSize, ...this.#set, ...size });
  }

  protected override nodeAt(address: string): EtcdNode {
    return new NamingNode(address, this.#access, this.#names);
  }
}

/** Tells the scene whose ids it has seen. */
class NamingNode extends EtcdNode {
  readonly #names: MemberNames;

  constructor(address: string, access: EtcdAccess, names: MemberNames) {
    super(address, access);
    this.#names = names;
  }

  override async members(): ReturnType<EtcdNode['members']> {
    const members = await super.members();
    this.#names.learn(members);
    return members;
  }
}
