import type { RaftClusterStatus } from '../../api/raftcluster.ts';
import { projectSet } from '../../controller/cache/projections.ts';
import { statefulSets } from '../../kube/resource.ts';
import { assess } from '../../membership/assess/assess.ts';
import type { ClusterAssessment } from '../../membership/assess/assess.ts';
import type { TransferLeadership } from '../../membership/model/action.ts';
import { reportedDirectory } from '../../membership/views/volumes.ts';
import type { AdminNode, StoreDriver, TransferResult } from '../../stores/common/driver.ts';
import { eligiblePods } from '../inspect/inspect.ts';
import type { Inspection } from '../inspect/inspect.ts';
import { withRecordedDifferences } from '../inspect/lasting-copies.ts';
import { observe, withLeader } from '../inspect/observe.ts';
import type { StoreQuery } from '../inspect/observe.ts';
import { readGroupPlacement } from '../inspect/placement.ts';
import { Tunnels } from '../inspect/tunnels.ts';
import { RefusedError } from '../io/outcome.ts';
import type { Session } from '../kube/session.ts';
import { listPods, snapshotOf } from '../kube/snapshot.ts';
import type { Pod, Snapshot } from '../kube/snapshot.ts';
import { readOperator } from './operator-facts.ts';
import type { ManagingOperator } from './operator-facts.ts';
import { readStorage } from './storage.ts';

/** One poll of the store, with what Kubernetes showed before it. */
export interface Poll {
  readonly snapshot: Snapshot;
  readonly cluster: ClusterAssessment;
  readonly unreached: ReadonlyMap<string, string>;
  /** Read after the store. */
  readonly operator: ManagingOperator | undefined;
  /** Milliseconds since the oldest response was requested. */
  readonly age: () => number;
}

/** The store that a restart or a replacement works on. Nothing is cached between two polls. */
export class StoreConnection {
  readonly #session: Session;
  readonly #inspection: Inspection;
  readonly #named: readonly string[];
  readonly #dataDir: string | undefined;
  /** Kept as the operator keeps it: it shows a leader with another history, and spares etcd repeated comparisons. */
  #status: RaftClusterStatus;

  constructor(session: Session, inspection: Inspection, named: readonly string[], dataDir: string | undefined) {
    this.#dataDir = dataDir;
    this.#session = session;
    this.#inspection = inspection;
    this.#named = named;
    this.#status = inspection.status;
  }

  async poll(): Promise<Poll> {
    const { api, clock } = this.#session;
    const snapshot = await this.#snapshot();
    const { eligible, unreached } = eligiblePods(snapshot, this.#named, this.#inspection.discovered.credentials);
    const start = clock.now();
    const { status, context, queriedAt } = await this.#connected(snapshot, eligible, async (query) => {
      // Without its generation the status is never steady, so no earlier read counts as evidence.
      const { observedGeneration: _, ...earlier } = this.#status;
      const observed = await observe({ ...query, status: earlier });
      for (const { name, uid } of eligible) {
        const failure = query.tunnels.failureOf(uid);
        if (failure !== undefined) unreached.set(name, failure);
      }
      return observed;
    });
    this.#status = status;
    // The monotonic clock stops while a laptop sleeps.
    const age = (): number => {
      const { monotonic, wall } = clock.now();
      return Math.max(monotonic - start.monotonic, wall - start.wall) - (queriedAt - start.monotonic);
    };
    return { snapshot, cluster: assess(context), unreached, operator: await readOperator(api, snapshot), age };
  }

  /** Adds what the stop rule needs to know about the data of the pods with these UIDs. That takes more requests than a poll. */
  async withData(poll: Poll, uids: ReadonlySet<string>): Promise<Poll> {
    const { snapshot, cluster } = poll;
    const entries = [...snapshot.pods.values()].flatMap((pod) => {
      const workload =
        uids.has(pod.uid) && this.#inspection.discovered.group.find(({ set }) => set.uid === pod.ownerUid);
      if (!workload) return [];
      const directories = { named: this.#dataDir, reported: reportedDirectory(pod.uid, cluster.context.facts) };
      return readStorage(this.#session.api, workload, pod, directories).then((found) => [pod.uid, found] as const);
    });
    const placement = readGroupPlacement(this.#session, this.inspectionAt(poll), { withConsumers: true });
    const [storage, replicaPlacement] = await Promise.all([Promise.all(entries), placement]);
    const facts = { ...cluster.context.facts, storage: new Map(storage), replicaPlacement };
    const context = withRecordedDifferences({ ...cluster.context, facts }, poll.operator?.differences);
    return { ...poll, cluster: { ...cluster, context } };
  }

  /** The first inspection, with what this poll has found. */
  inspectionAt({ snapshot, cluster, unreached }: Poll): Inspection {
    return { ...this.#inspection, snapshot, context: cluster.context, unreached };
  }

  /** Whether Kubernetes still shows the pods as they were before the poll. */
  async isUnchanged({ snapshot }: Poll): Promise<boolean> {
    return stateOf(await this.#snapshot()) === stateOf(snapshot);
  }

  async transfer(poll: Poll, { to }: Pick<TransferLeadership, 'to'>): Promise<TransferResult> {
    const result = await this.onLeader(poll, async (node, driver) => driver.transferLeadership?.(node, to, () => true));
    return result ?? { kind: 'notSent', message: 'The pod no longer leads.' };
  }

  /** Runs `change` on the leader of this poll. Undefined if that pod no longer leads. */
  async onLeader<T>(
    { snapshot, cluster }: Poll,
    change: (node: AdminNode, driver: StoreDriver) => Promise<T>,
  ): Promise<T | undefined> {
    const leader = snapshot.pods.get(cluster.context.state.leader?.pod ?? '');
    return leader && this.#connected(snapshot, [leader], async (query) => withLeader(query, leader.name, change));
  }

  /** The user confirmed a plan for the StatefulSets as they were, so any change of a spec ends the command. */
  async #snapshot(): Promise<Snapshot> {
    const { api, namespace } = this.#session;
    const [objects, pods] = await Promise.all([api.list(statefulSets, { namespace }), listPods(api, namespace)]);
    const sets = [...this.#inspection.snapshot.sets.values()].map(({ name, uid, generation }) => {
      const object = objects.find(({ metadata }) => metadata.uid === uid);
      const set = object && projectSet(object);
      if (set?.generation === generation && !set.deleting) return set;
      throw new RefusedError(`StatefulSet ${name} was changed or deleted after the plan was made.`);
    });
    return snapshotOf(namespace, sets, pods);
  }

  async #connected<T>(snapshot: Snapshot, pods: readonly Pod[], use: (query: StoreQuery) => Promise<T>): Promise<T> {
    const { api, clock, forward } = this.#session;
    const { access, discovered } = this.#inspection;
    const tunnels = new Tunnels(forward);
    try {
      await tunnels.prepare(pods, discovered.port);
      return await use({ ...access, snapshot, api, tunnels, clock, scaling: undefined });
    } finally {
      tunnels.close();
    }
  }
}

function stateOf({ sets, pods }: Snapshot): string {
  const own = [...pods.values()].filter(({ name }) => sets.has(name.replace(/-\d+$/, '')));
  return JSON.stringify(own.map(({ uid, terminating, ready, stopped }) => [uid, terminating, ready, stopped]));
}
