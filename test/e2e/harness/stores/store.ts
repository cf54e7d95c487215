import { setTimeout as sleep } from 'node:timers/promises';

import { arcCluster } from '../../../testbed/arc-cluster.ts';
import type { ArcSet } from '../../../testbed/arc-cluster.ts';
import { ArcNode } from '../../../testbed/arc-node.ts';
import type { ArcAccess } from '../../../testbed/arc-node.ts';
import type { EtcdSet } from '../../../testbed/etcd-cluster.ts';
import type { EtcdAccess } from '../../../testbed/etcd-node.ts';
import type { KubeObject, Manifest } from '../../../testbed/kube-object.ts';
import type { NatsSet } from '../../../testbed/nats-cluster.ts';
import type { RunningPod } from '../../../testbed/node-agent/agent.ts';
import type { EmulatedSet } from '../../../testbed/emulated-cluster.ts';
import type { VaultSet } from '../../../testbed/vault-cluster.ts';
import { waitUntil } from '../../../testbed/wait-until.ts';
import type { WeaviateSet } from '../../../testbed/weaviate-cluster.ts';
import { edited, type EditSet } from './edit-set.ts';
import type { Suite } from '../suite.ts';
import type { DataCounts } from '../run/summary.ts';

export type StoreOptions = Omit<ArcSet, 'namespace' | 'name' | 'replicas'> & {
  readonly name?: string;
  readonly edit?: EditSet;
  /** The token in its Secret, for the test's own requests. */
  readonly token?: string;
  /** Options for etcd only. */
  readonly etcd?: Partial<EtcdSet> & { readonly access?: EtcdAccess };
  /** Options of an emulated rqlite or OpenBao. `access` holds the headers that authenticate the test's own requests. */
  readonly emulated?: Pick<EmulatedSet, 'usersSecret' | 'flags'> & {
    readonly access?: Readonly<Record<string, string>>;
  };
  /** Options for Vault only. */
  readonly vault?: Omit<VaultSet, 'namespace' | 'name' | 'replicas'>;
  /** Options for Weaviate only. `access` holds the headers that authenticate the test's own requests. */
  readonly weaviate?: Pick<WeaviateSet, 'basicAuthSecret' | 'voters'> & {
    readonly access?: Readonly<Record<string, string>>;
  };
  /** `dataOn` is the number of pods that get the default streams. Default: all. With 0, there are no streams. */
  readonly nats?: Omit<NatsSet, 'namespace' | 'name' | 'replicas'> & { readonly dataOn?: number };
};

interface StatefulSetObject extends KubeObject {
  readonly spec: { readonly replicas: number };
  readonly status?: {
    readonly observedGeneration?: number;
    readonly readyReplicas?: number;
    readonly updatedReplicas?: number;
    readonly replicas?: number;
  };
}

/** The operations that the nodes of every store support. */
interface StoreNode {
  /** The voters' names, as this node sees them. */
  voters(): Promise<readonly string[]>;
  /** Empty if the node knows no leader. */
  leader(): Promise<string>;
  setFaults(faults: Readonly<Record<string, unknown>>): Promise<void>;
  /** Transfers leadership from this node, which must be the leader, if the store supports that. */
  transferLeadershipTo(name: string): Promise<void>;
}

const waitOptions = { timeout: 120_000, interval: 100 };

/** One StatefulSet of `arcd` pods. */
export class Store {
  readonly name: string;
  /** What `verifyData` found, if this store counts it. */
  verified: DataCounts | undefined;
  readonly #suite: Suite;
  readonly #namespace: string;
  protected readonly options: StoreOptions;

  constructor(suite: Suite, namespace: string, options: StoreOptions) {
    this.#suite = suite;
    this.#namespace = namespace;
    this.options = options;
    this.name = options.name ?? 'arc';
  }

  /** Resolves when all its pods are Ready. */
  async start(replicas: number): Promise<void> {
    await this.create(replicas);
    await this.allReady(replicas);
  }

  /** Resolves when the StatefulSet exists. */
  async create(replicas: number, edit = this.options.edit): Promise<void> {
    const manifests = this.manifests({ namespace: this.#namespace, name: this.name, replicas }).map((each) =>
      edited(each, edit),
    );
    await this.#suite.bed.kube.apply(this.#suite.storeManifests(this.#namespace, manifests));
  }

  /** Applies the same manifests as the same field manager, but without `spec.replicas`. */
  async applyWithoutSize(): Promise<void> {
    const manifests = this.manifests({ namespace: this.#namespace, name: this.name, replicas: 1 });
    const sizeless = manifests.map((manifest) => {
      if (manifest['spec'] === undefined) return manifest;
      const { replicas: _, ...spec } = manifest['spec'] as { readonly replicas?: number };
      return { ...manifest, spec };
    });
    await this.#suite.bed.kube.apply(this.#suite.storeManifests(this.#namespace, sizeless));
  }

  protected manifests(size: Pick<ArcSet, 'namespace' | 'name' | 'replicas'>): readonly Manifest[] {
    return arcCluster({ ...this.options, ...size });
  }

  /** Throws if data that the store acknowledged is missing. Runs at the end of every scenario. */
  async verifyData(): Promise<void> {}

  /** Resolves when the StatefulSet is gone. With `Orphan`, its pods keep running. */
  async delete(propagationPolicy: 'Background' | 'Orphan'): Promise<void> {
    await this.#suite.bed.kube.delete(this.#ref, { propagationPolicy });
    await waitUntil(
      `${this.name} to be deleted`,
      waitOptions,
      async () => (await this.#suite.bed.kube.find(this.#ref)) === undefined,
    );
  }

  async allReady(replicas: number): Promise<void> {
    await waitUntil(`${replicas} Ready pods of ${this.name}`, waitOptions, async () => {
      const { metadata, status } = await this.object();
      const counts = [status?.replicas, status?.readyReplicas, status?.updatedReplicas];
      return status?.observedGeneration === metadata.generation && counts.every((count = 0) => count === replicas);
    });
  }

  object(): Promise<StatefulSetObject> {
    return this.#suite.bed.kube.get<StatefulSetObject>(this.#ref);
  }

  async scaleTo(replicas: number): Promise<void> {
    await this.#suite.bed.kube.scale(this.#namespace, this.name, replicas);
  }

  /** Sets `spec.ordinals.start` and `spec.replicas` in one write. */
  async rangeTo(start: number, replicas: number): Promise<void> {
    await this.#suite.bed.kube.patch(this.#ref, { spec: { replicas, ordinals: { start } } });
  }

  /** As `kubectl rollout restart` does. */
  async restartAll(): Promise<void> {
    const annotations = { 'kubectl.kubernetes.io/restartedAt': new Date().toISOString() };
    await this.#suite.bed.kube.patch(
      this.#ref,
      { spec: { template: { metadata: { annotations } } } },
      'strategic-merge',
    );
  }

  /** From now on, deleted pods get SIGKILL immediately, so they cannot leave the cluster. */
  ungraceful(): void {
    this.#suite.bed.agent.ungraceful(this.#namespace);
  }

  /** Changes the replicas and the pod template in one write, as `helm upgrade` does. */
  async upgradeTo(replicas: number): Promise<void> {
    const annotations = { 'checksum/config': new Date().toISOString() };
    const spec = { replicas, template: { metadata: { annotations } } };
    await this.#suite.bed.kube.patch(this.#ref, { spec }, 'strategic-merge');
  }

  /** Waits until the pod has a process, and sends it SIGKILL. */
  async crash(pod: string): Promise<void> {
    await this.#processOf(pod);
    await this.#suite.bed.agent.kill(this.pod(pod));
  }

  async #processOf(pod: string): Promise<void> {
    await waitUntil(`a process of ${pod}`, waitOptions, () => this.running.some(({ key }) => key === this.pod(pod)));
  }

  /** Kills the pod's process, and keeps it down until `until` resolves. Resolves when it runs again. */
  async downUntil(pod: string, until: () => Promise<unknown>): Promise<void> {
    const { agent } = this.#suite.bed;
    await agent.killAndStayDown(this.pod(pod));
    try {
      await until();
    } finally {
      agent.release(this.pod(pod));
    }
    await this.#processOf(pod);
  }

  /** SIGKILL, and the next process starts after this many milliseconds. */
  async downFor(pod: string, duration: number): Promise<void> {
    await this.downUntil(pod, () => sleep(duration));
  }

  /** Waits until another pod of this name runs than the one that runs now. */
  async replaced(pod: string): Promise<void> {
    const [before] = this.uidsOf([pod]);
    await waitUntil(`a new pod ${pod}`, waitOptions, () => ![undefined, before].includes(this.uidsOf([pod])[0]));
  }

  /** Undefined for a pod that has no process. */
  uidsOf(pods: readonly string[]): readonly (string | undefined)[] {
    return pods.map((pod) => this.running.find(({ key }) => key === this.pod(pod))?.uid);
  }

  /** The key of a pod in the test bed. */
  pod(name: string): `${string}/${string}` {
    return `${this.#namespace}/${name}`;
  }

  get running(): readonly RunningPod[] {
    const prefix = `${this.#namespace}/${this.name}-`;
    return this.#suite.bed.agent.pods.filter(
      ({ key, pid }) => pid !== undefined && key.startsWith(prefix) && /^\d+$/.test(key.slice(prefix.length)),
    );
  }

  node(name: string): ArcNode {
    const found = this.running.find(({ key }) => key === this.pod(name));
    if (!found) throw new Error(`no process runs for ${name}`);
    return new ArcNode(found.address, this.#access);
  }

  get nodes(): readonly StoreNode[] {
    return this.running.map(({ address }) => this.nodeAt(address));
  }

  protected nodeAt(address: string): StoreNode {
    return new ArcNode(address, this.#access);
  }

  /** Waits until all nodes agree on a leader, and returns its ID. */
  async leader(): Promise<string> {
    return waitUntil(`a leader that all nodes of ${this.name} know`, waitOptions, async () => {
      const named = await Promise.all(this.nodes.map((node) => node.leader()));
      return new Set(named).size === 1 && named[0] !== '' && named[0];
    });
  }

  /** Transfers leadership until this node is the leader. */
  async leadBy(name: string): Promise<void> {
    await waitUntil(`${name} to lead`, waitOptions, async () => {
      const leader = await this.leader();
      if (leader === name) return true;
      const process = this.running.find(({ key }) => key === this.pod(leader));
      await (process && this.nodeAt(process.address))?.transferLeadershipTo(name);
      return false;
    });
  }

  /** Waits until every running node lists exactly these voters. */
  async everyNodeLists(voters: readonly string[]): Promise<void> {
    const expected = voters.toSorted().join(', ');
    await waitUntil(`every node of ${this.name} to list ${expected}`, waitOptions, async () => {
      const lists = await Promise.all(this.nodes.map((node) => node.voters()));
      const shown = lists.map((list) => list.toSorted().join(', '));
      if (shown.every((list) => list === expected)) return true;
      throw new Error(shown.join(' | '));
    });
  }

  /** Sets faults on these pods. The default is every running pod, so that the fault applies whichever is the leader. */
  async setFaults(faults: Readonly<Record<string, unknown>>, ...pods: readonly string[]): Promise<void> {
    const chosen = this.running.filter(({ key }) => pods.length === 0 || pods.some((pod) => key === this.pod(pod)));
    await Promise.all(chosen.map(({ address }) => this.nodeAt(address).setFaults(faults)));
  }

  get #access(): ArcAccess {
    const { token, tlsSecret } = this.options;
    return { scheme: tlsSecret === undefined ? 'http' : 'https', ...(token !== undefined && { token }) };
  }

  get #ref() {
    return { apiVersion: 'apps/v1', kind: 'StatefulSet', namespace: this.#namespace, name: this.name };
  }
}
