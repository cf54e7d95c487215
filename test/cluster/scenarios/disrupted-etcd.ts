import { deletionDenial } from '../../e2e/guard/deletion-denial.ts';
import { expectSafe } from '../../e2e/harness/invariants/unsafe.ts';
import { AcknowledgedWrites } from '../../e2e/harness/traffic/acknowledged-writes.ts';
import { runScript } from '../../e2e/harness/users/follow-page.ts';
import { leastTolerance } from '../../e2e/harness/invariants/least-tolerance.ts';
import type { RaftCluster } from '../../e2e/harness/raft-cluster.ts';
import { ids } from '../../e2e/harness/scene.ts';
import type { Healthy, Scene } from '../../e2e/harness/scene.ts';
import type { Store } from '../../e2e/harness/stores/store.ts';
import { waitUntil } from '../../testbed/wait-until.ts';
import type { ClusterPod } from '../pods/pods.ts';
import { clusterOf } from './cluster-of.ts';

const waitOptions = { timeout: 90_000, interval: 250 };
const DEAD_VOTERS = new Set(['arc-3', 'arc-4']);

/** What a client and the API server saw during one drain or rollout. */
export interface Disruption {
  /** The lowest number of running voters above the quorum. Negative: quorum was lost. */
  readonly leastTolerance: number;
  readonly allowed: number;
  readonly refused: number;
}

/** A real etcd under a writing client, for drains and rollouts with real kubectl. */
export class DisruptedEtcd {
  readonly store: Store;
  readonly raft: RaftCluster;
  readonly #scene: Scene;
  readonly #writes: AcknowledgedWrites;

  private constructor(scene: Scene, { store, raft }: Healthy) {
    this.store = store;
    this.raft = raft;
    this.#scene = scene;
    this.#writes = new AcknowledgedWrites(scene, store);
  }

  /** In Observe mode, so that dead voters stay until `removeDeadVoters`. */
  static async start(scene: Scene, voters: number): Promise<DisruptedEtcd> {
    const etcd = new DisruptedEtcd(scene, await scene.healthy(voters, { removal: { mode: 'Observe' } }));
    scene.skipTimings();
    etcd.raft.changedByOthers();
    await etcd.#writes.reach(500);
    return etcd;
  }

  /** Resolves when the admission policy holds the pods. */
  async enableGuard(): Promise<void> {
    const { suite, namespace } = this.#scene;
    await suite.permit('rbac-disruption');
    await this.#patch({ disruptionGuard: { evictions: true, rollouts: true } });
    await waitUntil('the policy to hold arc-0', waitOptions, () => deletionDenial(suite.bed, namespace, 'arc-0'));
    await this.kubectl('wait raft/arc --for=condition=DisruptionGuarded --timeout=90s');
  }

  async disableGuard(): Promise<void> {
    await this.#patch({ disruptionGuard: null });
    await this.raft.becomes('no guard', ({ disruptionGuard }) => disruptionGuard === undefined);
  }

  /** Scales five pods to three. Quorum is still three. */
  async leaveDeadVoters(): Promise<void> {
    await this.store.scaleTo(3);
    await this.raft.verdictIs('arc-3', 'Blocked', 'ObserveOnly');
    await this.raft.becomes('no tolerance', ({ voters, faultTolerance }) => voters === 5 && faultTolerance === 0);
  }

  async removeDeadVoters(): Promise<void> {
    await this.#patch({ removal: { mode: 'Automatic' } });
  }

  /** Drains the store's pods from the node that has most of them. Returns those pods. */
  async drain(): Promise<readonly ClusterPod[]> {
    const onSameNode = (pod: ClusterPod) => this.pods.filter(({ spec }) => spec.nodeName === pod.spec.nodeName);
    const [drained = []] = this.pods.map(onSameNode).toSorted((a, b) => b.length - a.length);
    const node = drained[0]?.spec.nodeName ?? '';
    try {
      await this.kubectl(`drain ${node} --pod-selector=app=arc --delete-emptydir-data --timeout=200s`);
    } finally {
      await this.kubectl(`uncordon ${node}`);
    }
    return drained;
  }

  async restart(): Promise<void> {
    await this.kubectl('rollout restart statefulset/arc');
    await this.kubectl('rollout status statefulset/arc --timeout=200s');
  }

  /** Runs `disrupt` until all three pods are Ready again, and adds its figures to the suite's report. */
  async measure(title: string, disrupt: () => Promise<unknown>): Promise<Disruption> {
    const { store } = this;
    const [began, before] = [performance.now(), this.evictions.length];
    const anyNode = { voters: () => Promise.any(store.nodes.map((node) => node.voters())) };
    const [tolerance, pause] = [leastTolerance(this.#scene, store, anyNode), this.#writes.measurePause(this.#scene)];
    await disrupt();
    await store.allReady(3);
    const seconds = (performance.now() - began) / 1_000;
    const statuses = this.evictions.slice(before);
    const [allowed, refused] = [201, 429].map((code) => statuses.filter((status) => status === code).length);
    const result = { leastTolerance: await tolerance(), allowed: allowed ?? 0, refused: refused ?? 0 };
    clusterOf(this.#scene).disruptions.push(
      `${title}: ${seconds.toFixed(1)} s, ${allowed} evictions allowed, ${refused} refused, least tolerance ` +
        `${result.leastTolerance}, longest write pause ${((await pause()) / 1_000).toFixed(1)} s`,
    );
    return result;
  }

  /** Expects that every member has every acknowledged write, and that only dead voters were removed. */
  async expectNoLoss(voters: number): Promise<void> {
    await this.store.everyNodeLists(ids(voters));
    const { count, ...readBack } = await this.#writes.end();
    clusterOf(this.#scene).disruptions.push(`  ${count} writes acknowledged, ${readBack.lost.length} lost`);
    expectSafe(readBack).toEqual({ lost: [], members: 3 });
    // A pod's request log is deleted with the pod, so some of the removals may be missing.
    this.#scene.expectDeletes(this.#scene.deletions.filter(({ member }) => DEAD_VOTERS.has(member)));
  }

  /** The status code of each eviction request so far. */
  get evictions(): readonly number[] {
    const { suite, namespace } = this.#scene;
    return suite.bed
      .auditLog()
      .filter((entry) => entry.subresource === 'eviction' && entry.namespace === namespace)
      .map(({ status }) => status);
  }

  get pods(): readonly ClusterPod[] {
    const { namespace } = this.#scene;
    return clusterOf(this.#scene).cluster.pods.all.filter(({ metadata }) => metadata.namespace === namespace);
  }

  /** Those of these pods that still exist and are not terminating. */
  stillRunning(pods: readonly ClusterPod[]): readonly string[] {
    const uids = new Set(pods.map(({ metadata }) => metadata.uid));
    return this.pods
      .filter(({ metadata }) => uids.has(metadata.uid) && metadata.deletionTimestamp === undefined)
      .map(({ metadata }) => metadata.name)
      .toSorted();
  }

  kubectl(command: string): Promise<void> {
    return runScript(this.#scene.suite.bed, `kubectl -n ${this.#scene.namespace} ${command}`);
  }

  #patch(spec: object): Promise<void> {
    return this.kubectl(`patch raft arc --type=merge -p '${JSON.stringify({ spec })}'`);
  }
}
