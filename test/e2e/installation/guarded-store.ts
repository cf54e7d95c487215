import { deletionsIn } from '../harness/invariants/deletions.ts';
import type { Deletion } from '../harness/invariants/deletions.ts';
import { requestAnnotation } from '../../../src/api/annotations.ts';
import type { RaftClusterStatus } from '../../../src/api/raftcluster.ts';
import type { Bed } from '../../testbed/bed.ts';
import type { KubeObject } from '../../testbed/kube-object.ts';
import { waitUntil } from '../../testbed/wait-until.ts';
import { arcKind } from './store-kinds.ts';
import type { StoreKind, StoreNode } from './store-kinds.ts';

const waitOptions = { timeout: 90_000, interval: 250 };
const raftClusters = { apiVersion: 'raftcluster.dev/v1alpha1', kind: 'RaftCluster' };

interface RaftClusterObject extends KubeObject {
  readonly status?: RaftClusterStatus;
}

/** A store and its RaftCluster in their own namespace, for an installed operator to manage. */
export class GuardedStore {
  readonly namespace: string;
  readonly #bed: Bed;
  readonly #kind: StoreKind;

  private constructor(bed: Bed, namespace: string, kind: StoreKind) {
    this.#bed = bed;
    this.#kind = kind;
    this.namespace = namespace;
  }

  /**
   * Resolves when all nodes are voters. There is no RaftCluster yet. Deleted pods are killed without leaving the
   * cluster.
   */
  static async start(bed: Bed, namespace: string, replicas: number, kind = arcKind): Promise<GuardedStore> {
    const store = new GuardedStore(bed, await bed.namespace(namespace), kind);
    bed.agent.ungraceful(namespace);
    await bed.kube.apply(kind.manifests(namespace, replicas));
    await waitUntil(`${replicas} voters in ${namespace}`, waitOptions, async () => {
      const lists = await Promise.all(store.#nodes.map((node) => node.voters()));
      return lists.length === replicas && lists.every((voters) => voters.length === replicas);
    });
    return store;
  }

  async guard(): Promise<void> {
    const spec = {
      store: { type: this.#kind.type },
      members: [{ statefulSet: 'arc' }],
      admin: { ...this.#kind.admin, pollInterval: '10s', removeTimeout: '120s' },
      removal: { delay: '10s' },
    };
    await this.#bed.kube.apply([{ ...raftClusters, metadata: { name: 'arc', namespace: this.namespace }, spec }]);
  }

  /** Deletes the namespace, so that its pods use no CPU during later tests. */
  async end(): Promise<void> {
    await this.#bed.kube.delete({ apiVersion: 'v1', kind: 'Namespace', name: this.namespace });
  }

  async scaleTo(replicas: number): Promise<void> {
    await this.#bed.kube.scale(this.namespace, 'arc', replicas);
  }

  async scaleOnceAllowed(replicas: number): Promise<void> {
    await waitUntil(`the scale-down guard to allow ${replicas} pods`, waitOptions, () =>
      this.scaleTo(replicas).then(() => true),
    );
  }

  /** Returns a status that the running operator wrote. `request` must differ from the last one. */
  async reconciled(request: string): Promise<RaftClusterStatus> {
    const metadata = { annotations: { [requestAnnotation]: request } };
    await this.#bed.kube.patch({ ...raftClusters, namespace: this.namespace, name: 'arc' }, { metadata });
    return this.becomes(`the request "${request}"`, (status) => status.lastHandledReconcileAt === request);
  }

  /** The next removal request has no effect and gets no response. */
  async hangNextRemoval(): Promise<void> {
    await Promise.all(this.#nodes.map((node) => node.setFaults({ delete: 'hang', count: 1 })));
  }

  /** Does what a request that hangs would do if it took effect late. */
  async removeLate(id: string): Promise<void> {
    await Promise.all(this.#nodes.map((node) => node.setFaults({})));
    await waitUntil(`the removal of ${id}`, waitOptions, async () => {
      const results = await Promise.all(this.#addresses.map((address) => this.#kind.remove(address, id)));
      return results.includes(true);
    });
  }

  async patch(spec: object): Promise<void> {
    await this.#bed.kube.patch({ ...raftClusters, namespace: this.namespace, name: 'arc' }, { spec });
  }

  /** Waits until a removal request is in flight. */
  async inMidRemoval(): Promise<void> {
    await this.becomes('a removal in flight', ({ removal }) => removal?.phase === 'Removing');
    await waitUntil('the DELETE', waitOptions, () => this.deletions.some(({ endedAt }) => endedAt === undefined));
  }

  /** Returns the first status that `holds`. */
  async becomes(what: string, holds: (status: RaftClusterStatus) => boolean): Promise<RaftClusterStatus> {
    const ref = { ...raftClusters, namespace: this.namespace, name: 'arc' };
    return waitUntil(`RaftCluster ${this.namespace}/arc to show ${what}`, waitOptions, async () => {
      const { status = {} } = await this.#bed.kube.get<RaftClusterObject>(ref);
      if (holds(status)) return status;
      throw new Error(JSON.stringify(status.conditions));
    });
  }

  get deletions(): readonly Deletion[] {
    return deletionsIn(this.#bed.requestLog(this.namespace));
  }

  /** The voters, once every running node agrees on them. */
  async voters(): Promise<readonly string[]> {
    return waitUntil(`all nodes of ${this.namespace} to agree`, waitOptions, async () => {
      const [first = [], ...others] = await Promise.all(this.#nodes.map((node) => node.voters()));
      return others.every((list) => list.join() === first.join()) && first;
    });
  }

  get #nodes(): readonly StoreNode[] {
    return this.#addresses.map((address) => this.#kind.nodeAt(address));
  }

  get #addresses(): readonly string[] {
    return this.#bed.agent.pods
      .filter(({ key, ready }) => ready && key.startsWith(`${this.namespace}/arc-`))
      .map(({ address }) => address);
  }
}

/** Whether the status is Ready with no removal in flight. */
export function isReady({ conditions = [], removal }: RaftClusterStatus): boolean {
  return removal === undefined && conditions.some(({ type, status }) => type === 'Ready' && status === 'True');
}
