import { rolloutPolicyName } from '../../../src/api/disruption-guard.ts';
import { startBed } from '../../testbed/bed.ts';
import type { Bed } from '../../testbed/bed.ts';
import type { KubeObject } from '../../testbed/kube-object.ts';
import { waitUntil } from '../../testbed/wait-until.ts';
import { runScript } from '../harness/users/follow-page.ts';
import { raftClusters } from '../harness/invariants/histories.ts';
import { expectKubernetesVersion } from '../harness/run/kubernetes-version.ts';
import { raftClustersServed } from '../harness/setup/served.ts';
import { deletionDenial } from './deletion-denial.ts';
import { typeWarnings } from './type-warnings.ts';
import { statefulSet } from './fixture.ts';

/** The API server discovers new kinds every 30 s. */
const waitOptions = { timeout: 60_000, interval: 200 };
const namespace = 'held';
const pods = { apiVersion: 'v1', kind: 'Pod', namespace };
/** Keeps a deleted object in place while the test needs it. */
const finalizers = ['raftcluster.dev/test'];

/** How a pod and its RaftCluster differ from a running pod that is held. */
export interface Hold {
  readonly spec?: object;
  readonly annotations?: Readonly<Record<string, string>>;
  readonly heldPods?: readonly string[] | 'absent' | 'no status';
  /** The pod's entry in `releasedPods`. The default UID is the pod's. */
  readonly released?: { readonly uid?: string; readonly whileStopped?: boolean };
  /** The states of its containers. */
  readonly containers?: readonly ('running' | 'waiting' | 'terminated')[];
  readonly isReady?: boolean;
  readonly phase?: 'Pending' | 'Failed';
  readonly deleted?: 'Pod' | 'RaftCluster';
}

interface Event extends KubeObject {
  readonly message: string;
}

/** A bed with `config/rbac-disruption`. The RaftCluster `name` holds the pod `name-0`, which no node runs. */
export class HeldPods {
  static readonly namespace = namespace;
  static readonly guard = { evictions: true, rollouts: true };
  readonly bed: Bed;

  private constructor(bed: Bed) {
    this.bed = bed;
  }

  /** Creates `row-0`, `row-1` and so on, and resolves when the policy has seen them all. */
  static async start(holds: readonly Hold[]): Promise<HeldPods> {
    const bed = await startBed({ controllers: ['validatingadmissionpolicy-status-controller'] });
    try {
      const held = new HeldPods(bed);
      await expectKubernetesVersion(bed);
      await bed.namespace(namespace);
      await held.run('kubectl apply --server-side -k crds');
      await raftClustersServed(bed);
      await Promise.all(holds.map((hold, index) => held.#arrange(`row-${index}`, hold)));
      await held.run('kubectl apply -k config/rbac-disruption');
      await held.hold('last');
      return held;
    } catch (error) {
      await bed.stop();
      throw error;
    }
  }

  /** Resolves when the policy holds a new pod. */
  async hold(name: string): Promise<void> {
    await this.#arrange(name, {});
    await this.#held(name);
  }

  /** The same for the pod of a real StatefulSet. Returns the pod's UID. */
  async heldStatefulSet(name: string): Promise<string> {
    await this.bed.kube.apply([statefulSet(namespace, name, { replicas: 1 })]);
    const uid = await waitUntil(`pod ${name}-0`, waitOptions, () => this.uidOf(`${name}-0`));
    await this.#setStatus(name, {});
    await this.#createRaftCluster(name, {});
    await this.#held(name);
    return uid;
  }

  /** The API server's denial of a dry-run deletion of `name-0`, if any. */
  denial(name: string, user?: string): Promise<string | undefined> {
    return deletionDenial(this.bed, namespace, `${name}-0`, user);
  }

  async released(name: string): Promise<void> {
    await waitUntil(`${name}-0 to be released`, waitOptions, async () => (await this.denial(name)) === undefined);
  }

  async uidOf(pod: string): Promise<string | undefined> {
    return (await this.bed.kube.find({ ...pods, name: pod }))?.metadata.uid;
  }

  async replaced(pod: string, uid: string): Promise<void> {
    await waitUntil(`${pod} to be replaced`, waitOptions, async () => ((await this.uidOf(pod)) ?? uid) !== uid);
  }

  /** The message of the StatefulSet's FailedDelete event. */
  failedDelete(name: string): Promise<string> {
    const fieldSelector = `reason=FailedDelete,involvedObject.name=${name}`;
    return waitUntil(`a FailedDelete event of ${name}`, waitOptions, async () => {
      const [event] = await this.bed.kube.list<Event>({ ...pods, kind: 'Event' }, { fieldSelector });
      return event?.message;
    });
  }

  typeWarnings(): ReturnType<typeof typeWarnings> {
    return typeWarnings(this.bed.kube, rolloutPolicyName);
  }

  async deleteCrd(): Promise<void> {
    for (const { metadata } of await this.bed.kube.list({ ...raftClusters, namespace })) {
      await this.bed.kube.patch(
        { ...raftClusters, namespace, name: metadata.name },
        { metadata: { finalizers: null } },
      );
    }
    await this.run('kubectl delete -k crds --timeout=30s');
  }

  run(script: string): Promise<void> {
    return runScript(this.bed, script);
  }

  async #held(name: string): Promise<void> {
    await waitUntil(`${name}-0 to be held`, waitOptions, () => this.denial(name));
  }

  async #arrange(name: string, hold: Hold): Promise<void> {
    const { deleted } = hold;
    const pod = `${name}-0`;
    const labels = { 'statefulset.kubernetes.io/pod-name': pod };
    await this.bed.kube.create({
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: pod, namespace, labels, ...(deleted === 'Pod' && { finalizers }) },
      spec: { containers: [{ name: 'store', image: 'none' }], nodeSelector: { 'kubernetes.io/hostname': 'nowhere' } },
    });
    await this.#setStatus(name, hold);
    await this.#createRaftCluster(name, hold);
    if (deleted === 'Pod') await this.bed.kube.delete({ ...pods, name: pod });
    if (deleted === 'RaftCluster') await this.bed.kube.delete({ ...raftClusters, namespace, name });
  }

  async #setStatus(name: string, { phase, isReady = phase === undefined, containers }: Hold): Promise<void> {
    const containerStatuses = containers?.map((state, index) => ({ name: `c${index}`, state: { [state]: {} } }));
    const status = {
      phase: phase ?? 'Running',
      containerStatuses,
      conditions: [{ type: 'Ready', status: isReady ? 'True' : 'False' }],
    };
    await this.bed.kube.patch({ ...pods, name: `${name}-0` }, { status }, 'merge', 'status');
  }

  async #createRaftCluster(name: string, hold: Hold): Promise<void> {
    const { spec = { disruptionGuard: HeldPods.guard }, annotations = {}, heldPods = [`${name}-0`], deleted } = hold;
    await this.bed.kube.create({
      ...raftClusters,
      metadata: { name, namespace, annotations, ...(deleted === 'RaftCluster' && { finalizers }) },
      spec: { store: { type: 'Etcd' }, members: [{ statefulSet: name }], ...spec },
    });
    if (heldPods === 'no status') return;
    const budget = { podDisruptionBudget: `raftcluster-${name}`, minAvailable: 1, evictionsAllowed: 0 };
    const releasedPods = hold.released && [{ name: `${name}-0`, uid: await this.uidOf(`${name}-0`), ...hold.released }];
    const status = { disruptionGuard: { ...budget, releasedPods, ...(heldPods !== 'absent' && { heldPods }) } };
    await this.bed.kube.patch({ ...raftClusters, namespace, name }, { status }, 'merge', 'status');
  }
}
