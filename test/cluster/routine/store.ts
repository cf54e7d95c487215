import type { RaftClusterStatus } from '../../../src/api/raftcluster.ts';
import { etcdCluster } from '../../testbed/etcd-cluster.ts';
import type { KubeObject, KubeRef, Manifest } from '../../testbed/kube-object.ts';
import { waitUntil } from '../../testbed/wait-until.ts';
import type { Cluster } from '../cluster.ts';
import type { ClusterPod } from '../pods/pods.ts';
import { withMarks } from '../pods/store-pods.ts';

export const STORE = 'etcd';
export const WAIT = { timeout: 150_000, interval: 500 };
export const RAFT_CLUSTERS = { apiVersion: 'raftcluster.dev/v1alpha1', kind: 'RaftCluster' };

export interface RaftCluster extends KubeObject {
  readonly status?: RaftClusterStatus;
}

/** What a store's pod template has beyond the usual one. */
interface Template {
  readonly nodeSelector?: Readonly<Record<string, string>>;
  /** An image that has to be pulled. */
  readonly image?: string;
}

interface SetSpec {
  readonly template: { readonly spec: { readonly containers: readonly object[] } };
}

/** A real etcd of three voters with its RaftCluster, in a namespace of its own. */
export class Store {
  readonly namespace: string;
  readonly #cluster: Cluster;

  constructor(cluster: Cluster, namespace: string) {
    this.#cluster = cluster;
    this.namespace = namespace;
  }

  get pods(): readonly ClusterPod[] {
    return this.#cluster.pods.all.filter(({ metadata }) => metadata.namespace === this.namespace);
  }

  get statefulSet(): KubeRef {
    return { apiVersion: 'apps/v1', kind: 'StatefulSet', namespace: this.namespace, name: STORE };
  }

  get raftCluster(): KubeRef {
    return { ...RAFT_CLUSTERS, namespace: this.namespace, name: STORE };
  }

  /** Applies everything at once, as a chart does. With two `replicas`, the third voter starts after `scale`. */
  async install(spec: object, template: Template = {}, replicas = 3): Promise<void> {
    const { namespace } = this;
    const { kube, pods } = this.#cluster;
    await this.#cluster.namespace(namespace);
    const plain = etcdCluster({ namespace, name: STORE, replicas, initialSize: 3 });
    const manifests = withMarks(plain, pods.folder(namespace)).map((each) => withTemplate(each, template));
    const raftCluster = {
      ...RAFT_CLUSTERS,
      metadata: { namespace, name: STORE },
      spec: { store: { type: 'Etcd' }, members: [{ statefulSet: STORE }], removal: { mode: 'Automatic' }, ...spec },
    };
    await kube.apply([...manifests, raftCluster]);
  }

  scale(replicas: number): Promise<void> {
    return this.#cluster.kube.scale(this.namespace, STORE, replicas);
  }

  async useImage(image: string): Promise<void> {
    const spec = { template: { spec: { containers: [{ name: STORE, ...pulling(image) }] } } };
    await this.#cluster.kube.patch(this.statefulSet, { spec }, 'strategic-merge');
  }

  async kubectl(...args: readonly string[]): Promise<void> {
    const { code, stderr } = await this.#cluster.kubectl(['-n', this.namespace, ...args]);
    if (code !== 0) throw new Error(`kubectl ${args.join(' ')}: ${stderr}`);
  }

  async scheduled(count: number): Promise<void> {
    await this.until(`${count} scheduled pods`, () => this.pods.filter(({ spec }) => spec.nodeName).length === count);
  }

  async healthy(voters = 3): Promise<void> {
    await this.reports(
      `${voters} live voters`,
      (status) => status.voters === voters && status.liveVoters === voters && readyOf(status) === 'True/Healthy',
    );
  }

  async reports(what: string, holds: (status: RaftClusterStatus) => boolean): Promise<void> {
    await this.until(what, async () =>
      holds((await this.#cluster.kube.get<RaftCluster>(this.raftCluster)).status ?? {}),
    );
  }

  async until(what: string, holds: () => boolean | Promise<boolean>): Promise<void> {
    await waitUntil(`${what} in ${this.namespace}`, WAIT, holds);
  }
}

/** `True/Healthy` */
export function readyOf({ conditions = [] }: RaftClusterStatus): string | undefined {
  const ready = conditions.find(({ type }) => type === 'Ready');
  return ready && `${ready.status}/${ready.reason}`;
}

function withTemplate(manifest: Manifest, { nodeSelector, image }: Template): Manifest {
  if (manifest.kind !== 'StatefulSet') return manifest;
  const spec = manifest['spec'] as SetSpec;
  const [container] = spec.template.spec.containers;
  const containers = [{ ...container, ...(image !== undefined && pulling(image)) }];
  const template = { ...spec.template, spec: { ...spec.template.spec, nodeSelector, containers } };
  return { ...manifest, spec: { ...spec, template } };
}

function pulling(image: string): object {
  return { image, imagePullPolicy: 'IfNotPresent' };
}
