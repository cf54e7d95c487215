/** Stores with every guard, broken in the operator's own model, and the reports of the plugin on them. */
import { raftClusterSpec } from '../../../src/api/raftcluster.ts';
import type { Inspection } from '../../../src/cli/inspect/inspect.ts';
import { textAt } from '../../../src/cli/kube/api.ts';
import { snapshotOf } from '../../../src/cli/kube/snapshot.ts';
import type { Pod, Snapshot } from '../../../src/cli/kube/snapshot.ts';
import { withVerdict } from '../../../src/cli/diagnosis/checks/diagnose-store.ts';
import { diagnosisFromPods } from '../../../src/cli/diagnosis/from-pods.ts';
import { diagnosisFromRaftCluster } from '../../../src/cli/diagnosis/from-raft-cluster.ts';
import type { Report } from '../../../src/cli/diagnosis/report.ts';
import { projectPod } from '../../../src/controller/cache/projections.ts';
import type { CachedSet } from '../../../src/controller/cache/projections.ts';
import { withFailing } from '../../../src/controller/observe/failing-container.ts';
import type * as k8s from '../../../src/kube/models.ts';
import type { ReadFailure } from '../../../src/membership/model/evidence.ts';
import { newMemory } from '../../../src/membership/state/memory.ts';
import { cluster } from '../../membership/cluster.ts';
import type { Cluster } from '../../membership/cluster.ts';
import { Guarded } from '../../membership/plan/disruption/guarded.ts';
import { verifiedBy } from '../../membership/proof.ts';

const guards = {
  scaleDownGuard: 'Enforce',
  disruptionGuard: { evictions: true, rollouts: true },
  deletionGuard: { volumes: true, pods: true, raftCluster: true },
};

export interface Shape {
  readonly type: 'Etcd' | 'Arc';
  /** The replicas of each StatefulSet. */
  readonly sets: Readonly<Record<string, number>>;
  /** The StatefulSet whose pods are not members. */
  readonly outside?: string;
}

export class BrokenStore {
  readonly world: Cluster;
  /** From the last to the first. */
  readonly pods: string[] = [];
  readonly #shape: Shape;
  readonly #guard: Guarded;
  readonly #statuses = new Map<string, object>();

  constructor(shape: Shape) {
    this.#shape = shape;
    this.world = verifiedBy(shape.type === 'Etcd' ? 'quorumRead' : 'comparison', cluster);
    for (const [set, replicas] of Object.entries(shape.sets)) {
      this.world.set(set, { replicas, revision: 'old', claims: ['data'] });
      if (set !== shape.outside) this.world.voters(replicas, set);
      for (let ordinal = 0; ordinal < replicas; ordinal++) this.pods.unshift(`${set}-${ordinal}`);
    }
    for (const pod of this.pods) this.world.responds(pod, { version: shape.type === 'Etcd' ? '3.7.3' : '26.06.3' });
    this.#guard = new Guarded(this.world.spec(guards), guards.disruptionGuard);
    this.#guard.settle();
  }

  /** Gives the pod a status that changes nothing for the operator. */
  run(pod: string, status: object): void {
    this.#statuses.set(pod, status);
  }

  /** Gives the pod this status in Kubernetes, from which the operator's facts follow. */
  stop(pod: string, status: object): void {
    this.#statuses.set(pod, status);
    const [{ adminPort }, { wall }] = [this.world.settings(), this.world.context().now];
    const { ownerUid: _, ...facts } = withFailing(projectPod(this.#object(pod)), adminPort, wall);
    this.world.pod(pod, { ...facts, revision: 'old' });
    this.fail(pod, 'unreachable', 'cannot connect');
  }

  fail(pod: string, failure: ReadFailure, message: string): void {
    this.world.responds(pod, { kind: 'failed', failure, message });
  }

  /** A minute after the failure. */
  reportOn(kind: 'RaftCluster' | 'RaftCluster of an older operator' | 'StatefulSet'): Report {
    const { world } = this;
    const { type, sets } = this.#shape;
    this.#guard.reconcile();
    world.after(60_000);
    this.#guard.reconcile();
    const snapshot = this.snapshot();
    if (kind !== 'StatefulSet') {
      const { findings: _, ...older } = world.status;
      const status = kind === 'RaftCluster' ? world.status : older;
      const members = Object.keys(sets).map((statefulSet) => ({ statefulSet }));
      const spec = raftClusterSpec.parse({ store: { type }, members, ...guards });
      return withVerdict(
        diagnosisFromRaftCluster({ name: 'arc', generation: world.generation, spec, status }, snapshot),
      );
    }
    // The plugin has no history.
    world.spec({ scaleDownGuard: 'Off', disruptionGuard: undefined, deletionGuard: undefined });
    world.status = {};
    world.memory = newMemory(world.uid, world.monotonic, 0);
    const [set] = snapshot.sets.values();
    const inspection = {
      context: world.context(),
      status: world.reconcile().status,
      snapshot,
      discovered: { group: [{ set, type, hints: {} }], port: 2379, credentials: { token: {} } },
      given: { named: Object.keys(sets), flags: {} },
      unreached: new Map(),
      readErrors: [],
      skipped: [],
    } as unknown as Inspection;
    return withVerdict(diagnosisFromPods(inspection));
  }

  snapshot(): Snapshot {
    const { sets, pods } = this.world.observe();
    const readAt = this.world.context().now.wall;
    const existing = [...pods].flatMap(([name, facts]): Pod[] => {
      if (facts === 'absent') return [];
      const object = this.#object(name);
      const { spec, status }: k8s.Pod = object;
      const ownerName = name.replace(/-\d+$/, '');
      const phase = facts.crashLooping === true ? 'CrashLoopBackOff' : (textAt(status, 'phase') ?? 'Running');
      return [{ ...projectPod(object), ...facts, ownerName, spec, status, phase, hasNeverRun: false, readAt }];
    });
    const found = [...sets.values()].flatMap((set) => (set === 'absent' ? [] : { ...set, namespace: 'db' }));
    return snapshotOf('db', found as CachedSet[], new Map(existing.map((pod) => [pod.name, pod])));
  }

  #object(name: string) {
    const nodeName = `ip-10-0-123-4${this.pods.indexOf(name)}.eu-west-1.compute.internal`;
    return {
      metadata: { name, namespace: 'db', uid: `${name}-uid`, resourceVersion: '1' },
      spec: { nodeName, containers: [{ name: 'store' }] },
      status: this.#statuses.get(name) ?? {},
    };
  }
}
