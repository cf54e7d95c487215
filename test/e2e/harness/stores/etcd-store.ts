import type { EtcdVersion } from '../../../testbed/build/etcd.ts';
import { etcdCluster } from '../../../testbed/etcd-cluster.ts';
import type { EtcdSet } from '../../../testbed/etcd-cluster.ts';
import { EtcdNode } from '../../../testbed/etcd-node.ts';
import type { EtcdAccess } from '../../../testbed/etcd-node.ts';
import type { Manifest } from '../../../testbed/kube-object.ts';
import type { MemberNames } from './member-names.ts';
import { Store } from './store.ts';
import type { StoreOptions } from './store.ts';
import type { Suite } from '../suite.ts';

interface Kind {
  readonly version: EtcdVersion;
  readonly names: MemberNames;
}

/** One StatefulSet of real etcd pods. It is named `arc` too, because all stores share the scenarios. */
export class EtcdStore extends Store {
  readonly #set: Partial<EtcdSet>;
  readonly #access: EtcdAccess;
  readonly #names: MemberNames;
  /** The number of pods that bootstrapped the cluster. */
  #initialSize: number | undefined;

  constructor(suite: Suite, namespace: string, options: StoreOptions, { version, names }: Kind) {
    super(suite, namespace, options);
    const { leave, podManagement, seedSet, start, tlsSecret } = options;
    const { access = {}, ...own } = options.etcd ?? {};
    this.#set = {
      version,
      // etcd never leaves the cluster by itself. A preStop hook can do that, but it also runs on every restart.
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

  /** Resolves when the name of every member ID is known. */
  override async start(replicas: number): Promise<void> {
    await super.start(replicas);
    if (replicas > 0) await this.leader();
  }

  protected override manifests(size: Pick<EtcdSet, 'namespace' | 'name' | 'replicas'>): readonly Manifest[] {
    // With OrderedReady, each pod must be Ready before the next starts, so the first bootstraps alone and the others
    // join.
    this.#initialSize ??= this.#set.podManagement === 'orderedReady' ? 1 : size.replicas;
    return etcdCluster({ initialSize: this.#initialSize, ...this.#set, ...size });
  }

  protected override nodeAt(address: string): EtcdNode {
    return new NamingNode(address, this.#access, this.#names);
  }
}

/** Records the name of every member ID that it reads. */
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
