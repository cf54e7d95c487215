import { isReady } from './sets/pod-of-set.ts';
import { requestAnnotation } from '../../../src/api/annotations.ts';
import type { RaftClusterSpec } from '../../../src/api/raftcluster.ts';
import type { Key, Objects } from './storage/objects.ts';
import type { ClusterObject, Draft, SetObject, SetSpec } from './storage/objects-of.ts';
import { type Flaw, flawAnnotation } from './workload.ts';

const actor = 'user';

/** A StatefulSet as a user specifies it. */
export interface DesiredSet extends Key {
  readonly replicas: number;
  readonly start?: number;
  readonly parallel?: boolean;
  /** Seconds between SIGTERM and SIGKILL. Default: 30. */
  readonly grace?: number;
  /** Whether its pods have PVCs. Default: true. */
  readonly keepsData?: boolean;
  /** Of an Arc node. As in Arc's chart, the pod template shows it. */
  readonly role?: string | undefined;
  /** Whether a pod that is scaled away loses its data. Default: false. */
  readonly dropsScaled?: boolean;
}

/** Actions of users and their tools. Each takes effect immediately, and does nothing if the object does not exist. */
export class Users {
  readonly #objects: Objects;
  #restarts = 0;

  constructor(objects: Objects) {
    this.#objects = objects;
  }

  createSet(desired: DesiredSet): SetObject {
    return this.#objects.create('statefulsets', draftOf(desired), actor);
  }

  /** The scale subresource, as kubectl, an HPA or KEDA uses it. */
  scale(set: Key, replicas: number, by: string = actor): void {
    this.editSet(set, (spec) => ({ ...spec, replicas }), by);
  }

  /** Raising it condemns the lowest ordinals. */
  setStart(set: Key, start: number): void {
    this.editSet(set, (spec) => ({ ...spec, ordinals: { start } }));
  }

  /** Pods below this ordinal keep the old template. */
  setPartition(set: Key, partition: number): void {
    this.editSet(set, (spec) => ({ ...spec, updateStrategy: { type: 'RollingUpdate', rollingUpdate: { partition } } }));
  }

  /** A number of pods, or a percentage of them: what a rolling update may have down at once. */
  setMaxUnavailable(set: Key, maxUnavailable: number | string): void {
    const rollingUpdate = { partition: 0, maxUnavailable };
    this.editSet(set, (spec) => ({ ...spec, updateStrategy: { type: 'RollingUpdate', rollingUpdate } }));
  }

  /** Pods keep the old template until they are deleted. */
  setOnDelete(set: Key): void {
    this.editSet(set, (spec) => ({ ...spec, updateStrategy: { type: 'OnDelete' } }));
  }

  /** `type: RollingUpdate` without a `rollingUpdate` block, as many charts write it. */
  setBareRollingUpdate(set: Key): void {
    this.editSet(set, (spec) => ({ ...spec, updateStrategy: { type: 'RollingUpdate' } }));
  }

  /** `kubectl rollout restart` */
  restart(set: Key): void {
    this.editSet(set, (spec) => this.#restarted(spec));
  }

  breakTemplate(set: Key, flaw: Flaw): void {
    this.editSet(set, (spec) => annotated(spec, flawAnnotation, flaw));
  }

  /** Takes the flaw out. If nothing else has changed, the revision is the one before `breakTemplate`. */
  revertTemplate(set: Key): void {
    this.editSet(set, (spec) => annotated(spec, flawAnnotation, undefined));
  }

  /** Without a value, it removes the annotation. */
  annotateSet(set: Key, key: string, value: string | undefined): void {
    this.#objects.change('statefulsets', set, actor, ({ metadata, ...object }) => {
      const { [key]: _, ...others } = metadata.annotations ?? {};
      const annotations = value === undefined ? others : { ...others, [key]: value };
      return { ...object, metadata: { ...metadata, annotations } };
    });
  }

  /** This starts a rollout. */
  annotateTemplate(set: Key, key: string, value: string | undefined): void {
    this.editSet(set, (spec) => annotated(spec, key, value));
  }

  editSet(set: Key, edit: (spec: SetSpec) => SetSpec, by: string = actor): void {
    this.#objects.change('statefulsets', set, by, (object) => ({ ...object, spec: edit(object.spec) }));
  }

  /** With `orphan` its pods keep running. Returns the argument for `recreateSet`. */
  deleteSet(set: Key, pods: 'follow' | 'orphan' | 'first' = 'follow'): SetObject | undefined {
    const object = this.#objects.get('statefulsets', set.namespace, set.name);
    const propagationPolicy = ({ follow: 'Background', orphan: 'Orphan', first: 'Foreground' } as const)[pods];
    if (object !== undefined) this.#objects.delete('statefulsets', set, actor, { propagationPolicy });
    return object;
  }

  /** Recreates it with the same name and a new UID. Throws `Refusal` while the old one exists. */
  recreateSet({ metadata, spec }: SetObject, replicas = spec.replicas): SetObject {
    const { name, namespace = '', labels = {} } = metadata;
    const draft = { metadata: { name, namespace, labels }, spec: { ...spec, replicas } };
    return this.#objects.create('statefulsets', draft, actor);
  }

  /** As `recreateSet`, with a new template. */
  recreateSetUpdated(set: SetObject): SetObject {
    return this.recreateSet({ ...set, spec: this.#restarted(set.spec) });
  }

  /** As `recreateSetUpdated`, with a second entry in volumeClaimTemplates. */
  recreateSetWithSnapshots(set: SetObject): SetObject {
    const volumeClaimTemplates = [...(set.spec.volumeClaimTemplates ?? []), { metadata: { name: 'snapshots' } }];
    return this.recreateSetUpdated({ ...set, spec: { ...set.spec, volumeClaimTemplates } });
  }

  /** Omitted fields of `spec` get their defaults. */
  createCluster({ namespace, name }: Key, spec: object): ClusterObject {
    return this.#objects.create('raftclusters', { metadata: { namespace, name }, spec }, actor);
  }

  editCluster(cluster: Key, edit: (spec: RaftClusterSpec) => RaftClusterSpec): void {
    this.#objects.change('raftclusters', cluster, actor, (object) => ({ ...object, spec: edit(object.spec) }));
  }

  /** `kubectl scale raft`, or an autoscaler; `statefulSet` where the spec has several. */
  wantSize(cluster: Key, replicas: number, statefulSet?: string, known: RaftClusterSpec['scaling'] = {}): void {
    this.editCluster(cluster, (spec) => ({
      ...spec,
      replicas,
      ...(statefulSet !== undefined && { scaling: { statefulSet, ...known } }),
    }));
  }

  suspend(cluster: Key, suspend: boolean): void {
    this.editCluster(cluster, (spec) => ({ ...spec, suspend }));
  }

  setMode(cluster: Key, mode: RaftClusterSpec['removal']['mode']): void {
    this.editCluster(cluster, (spec) => ({ ...spec, removal: { ...spec.removal, mode } }));
  }

  /** `10s` to `1h` */
  setDelay(cluster: Key, delay: string): void {
    this.editCluster(cluster, (spec) => ({ ...spec, removal: { ...spec.removal, delay } }));
  }

  decommission(cluster: Key, ids: readonly string[]): void {
    this.editCluster(cluster, (spec) => ({ ...spec, decommission: [...ids] }));
  }

  deleteCluster(cluster: Key): ClusterObject | undefined {
    const object = this.#objects.get('raftclusters', cluster.namespace, cluster.name);
    if (object !== undefined) this.#objects.delete('raftclusters', cluster, actor);
    return object;
  }

  /** Without its status, as from a manifest in Git. */
  recreateCluster({ metadata, spec }: ClusterObject): ClusterObject {
    return this.createCluster({ namespace: metadata.namespace ?? '', name: metadata.name }, spec);
  }

  annotateCluster(cluster: Key, value: string, by: string = actor, annotation = 'example.com/seen'): void {
    this.#objects.change('raftclusters', cluster, by, (object) => ({
      ...object,
      metadata: { ...object.metadata, annotations: { ...object.metadata.annotations, [annotation]: value } },
    }));
  }

  /** Requests an immediate reconcile. Each new value triggers one. */
  request(cluster: Key, value: string): void {
    this.annotateCluster(cluster, value, actor, requestAnnotation);
  }

  /** Another controller that keeps rewriting an annotation. Returns a function that stops it. */
  annotateEvery(cluster: Key, period = 2_000, annotation?: string): () => void {
    let isOver = false;
    let count = 0;
    const again = (): void => {
      if (isOver) return;
      this.annotateCluster(cluster, String(++count), 'annotator', annotation);
      this.#objects.timeline.after(period, again);
    };
    again();
    return () => {
      isOver = true;
    };
  }

  /** Creates the Secret, or changes it. */
  setSecret({ namespace, name }: Key, values: Readonly<Record<string, string>>): void {
    const entries = Object.entries(values).map(([key, value]) => [key, Buffer.from(value).toString('base64')]);
    const data: unknown = Object.fromEntries(entries);
    if (this.#objects.get('secrets', namespace, name) === undefined)
      this.#objects.create('secrets', { metadata: { namespace, name }, data }, actor);
    else this.#objects.change('secrets', { namespace, name }, actor, (secret) => ({ ...secret, data }));
  }

  deleteSecret(secret: Key): void {
    if (this.#objects.get('secrets', secret.namespace, secret.name) !== undefined)
      this.#objects.delete('secrets', secret, actor);
  }

  /** `kubectl delete pod`, with the grace period of the pod. */
  deletePod(pod: Key): void {
    if (this.#objects.get('pods', pod.namespace, pod.name) !== undefined) this.#objects.delete('pods', pod, actor);
  }

  /** The eviction subresource without a disruption budget: a deletion of exactly this pod, if it is Ready. */
  evictPod(key: Key): void {
    const pod = this.#objects.get('pods', key.namespace, key.name);
    if (pod !== undefined && isReady(pod)) this.#objects.delete('pods', key, actor, { uid: pod.metadata.uid });
  }

  /**
   * `--force --grace-period=0`: the object is removed at once, and its process may keep running (see
   * `Kubelets.linger`).
   */
  forceDeletePod(pod: Key): void {
    if (this.#objects.get('pods', pod.namespace, pod.name) !== undefined)
      this.#objects.delete('pods', pod, actor, { gracePeriodSeconds: 0 });
  }

  #restarted(spec: SetSpec): SetSpec {
    return annotated(spec, 'kubectl.kubernetes.io/restartedAt', `restart-${++this.#restarts}`);
  }
}

/** Sets an annotation of the pod template, or removes it. */
function annotated({ template, ...spec }: SetSpec, key: string, value: string | undefined): SetSpec {
  const { annotations: { [key]: _, ...others } = {}, ...rest } = template.metadata;
  const annotations = value === undefined ? others : { ...others, [key]: value };
  const metadata = Object.keys(annotations).length === 0 ? rest : { ...rest, annotations };
  return { ...spec, template: { ...template, metadata } };
}

function draftOf(desired: DesiredSet): Draft {
  const { namespace, name, replicas, start = 0, parallel = false, grace = 30 } = desired;
  const { keepsData = true, dropsScaled = false, role } = desired;
  const containers = role && { containers: [{ name: 'store', env: [{ name: 'ARC_CLUSTER_ROLE', value: role }] }] };
  const labels = { app: name };
  return {
    metadata: { namespace, name, labels },
    spec: {
      replicas,
      serviceName: name,
      podManagementPolicy: parallel ? 'Parallel' : 'OrderedReady',
      ...(start > 0 && { ordinals: { start } }),
      selector: { matchLabels: labels },
      template: { metadata: { labels }, spec: { terminationGracePeriodSeconds: grace, ...containers } },
      ...(keepsData && { volumeClaimTemplates: [{ metadata: { name: 'data' } }] }),
      persistentVolumeClaimRetentionPolicy: { whenScaled: dropsScaled ? 'Delete' : 'Retain', whenDeleted: 'Retain' },
    },
  };
}
