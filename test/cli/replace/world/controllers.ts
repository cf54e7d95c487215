import { drop, markDeleted, store, touch } from './api-server.ts';
import type { Etcd } from './etcd.ts';
import { podNames } from './state.ts';
import type { State, Stored } from './state.ts';

/** What Kubernetes does with a StatefulSet's pods and volumes. */
export class Controllers {
  readonly #state: State;
  readonly #etcd: Etcd;

  constructor(state: State, etcd: Etcd) {
    this.#state = state;
    this.#etcd = etcd;
  }

  /** The control plane is faster than the plugin, so this runs after every write. */
  settle(): void {
    let mayCreate = true;
    for (const name of podNames(this.#state.setup)) {
      this.#collect(name);
      this.#reclaim();
      const pod = this.#find('pods', name);
      // The StatefulSet controller also creates the PVCs of a Pending pod, even of one that is terminating.
      if (mayCreate && (!pod || pod.status?.['phase'] === 'Pending')) this.#provision(name);
      if (mayCreate && !pod) this.#createPod(name);
      if (this.#state.setup.isOrdered === true && !(name in this.#state.cluster.running)) mayCreate = false;
    }
  }

  /** The kubelets are slower, and act while the plugin waits. */
  runKubelets(): void {
    for (const pod of Object.values(this.#state.objects['pods'] ?? {})) {
      const { name, deletionTimestamp } = pod.metadata;
      if (pod.spec['nodeName'] !== 'on') continue;
      if (deletionTimestamp === undefined) {
        const pvc = this.#find('persistentvolumeclaims', `data-${name}`);
        if (pvc && pvc.spec['volumeName'] === undefined) continue;
        const runs = name in this.#state.cluster.running || this.#etcd.start(name, this.#diskOf(pod));
        setStatus(pod, runs ? 'running' : 'crashed');
        continue;
      }
      this.#etcd.stop(name);
      setStatus(pod, 'ended');
      markDeleted(this.#state, pod, 0);
    }
    this.settle();
  }

  #collect(name: string): void {
    const { violations, disks } = this.#state;
    const { deletionGracePeriodSeconds, finalizers = [], uid = '' } = this.#find('pods', name)?.metadata ?? {};
    const pvc = this.#find('persistentvolumeclaims', `data-${name}`);
    if (deletionGracePeriodSeconds === 0 && finalizers.length === 0) {
      const keepsData = pvc?.metadata.deletionTimestamp === undefined && this.#isUsed(pvc);
      if (!keepsData && !this.#etcd.hasQuorum) violations.push(`${name} was let go, to start empty without a quorum`);
      if (name in this.#state.cluster.running) violations.push(`${name} was deleted while its process ran`);
      drop(this.#state, 'pods', name);
      Reflect.deleteProperty(disks, uid);
    }
    // PVC protection counts only a pod that is on a node.
    if (pvc?.metadata.deletionTimestamp === undefined || this.#find('pods', name)?.spec['nodeName'] !== undefined)
      return;
    drop(this.#state, 'persistentvolumeclaims', pvc.metadata.name);
  }

  #reclaim(): void {
    const { objects, disks } = this.#state;
    const claimed = new Set(
      Object.values(objects['persistentvolumeclaims'] ?? {}).map(({ spec }) => spec['volumeName']),
    );
    for (const [name, { spec }] of Object.entries(objects['persistentvolumes'] ?? {})) {
      if (claimed.has(name) || spec['persistentVolumeReclaimPolicy'] !== 'Delete') continue;
      drop(this.#state, 'persistentvolumes', name);
      Reflect.deleteProperty(disks, name);
    }
  }

  #isUsed(pvc: Stored | undefined): boolean {
    return this.#state.disks[String(pvc?.spec['volumeName'])]?.member !== undefined;
  }

  #provision(pod: string): void {
    const state = this.#state;
    const name = `data-${pod}`;
    if (state.setup.hasEmptyDir === true) return;
    const pvc =
      this.#find('persistentvolumeclaims', name) ?? store(state, 'persistentvolumeclaims', name, { spec: {} });
    const isFull = Object.keys(state.objects['persistentvolumes'] ?? {}).length >= (state.maxVolumes ?? Infinity);
    if (pvc.spec['volumeName'] !== undefined || isFull) return;
    const volumeName = state.cluster.members.length === 0 ? `pv-${pod}` : `pv-${++state.serial}`;
    pvc.spec['volumeName'] = volumeName;
    const { uid } = pvc.metadata;
    store(state, 'persistentvolumes', volumeName, {
      metadata: { annotations: { 'pv.kubernetes.io/provisioned-by': 'disks.example.com' } },
      spec: {
        persistentVolumeReclaimPolicy: 'Delete',
        claimRef: { namespace: 'demo', name, uid },
        capacity: { storage: '1Gi' },
        hostPath: { path: `/disks/${volumeName}` },
      },
    });
    state.disks[volumeName] = { writes: 0 };
    if (volumeName !== `pv-${pod}`) state.newVolumes.push(pod);
  }

  #createPod(name: string): void {
    const state = this.#state;
    const { stranded, unscheduled, hasEmptyDir, otherStore } = state.setup;
    const set = this.#find('statefulsets', 'db');
    const isOld = this.#find('persistentvolumeclaims', `data-${name}`)?.spec['volumeName'] === `pv-${name}`;
    const isFirst = state.cluster.members.length === 0;
    const hasNode = !isOld || (name !== unscheduled && (name !== stranded || isFirst));
    const source = hasEmptyDir === true ? { emptyDir: {} } : { persistentVolumeClaim: { claimName: `data-${name}` } };
    const template = set?.spec['template'] as { readonly spec: object };
    const { metadata } = store(state, 'pods', name, {
      metadata: {
        labels: { 'controller-revision-hash': String(set?.status?.['updateRevision']) },
        ownerReferences: [{ kind: 'StatefulSet', name: 'db', uid: set?.metadata.uid, controller: true }],
      },
      spec: {
        ...template.spec,
        volumes: [...(otherStore?.volumes ?? []), { name: 'data', ...source }],
        ...(hasNode && { nodeName: isOld && name === stranded ? 'off' : 'on' }),
      },
      status: { phase: 'Pending' },
    });
    if (hasEmptyDir === true) state.disks[metadata.uid] = { writes: 0 };
  }

  #diskOf({ metadata: { name, uid } }: Stored): string {
    const pvc = this.#find('persistentvolumeclaims', `data-${name}`);
    return pvc ? String(pvc.spec['volumeName']) : uid;
  }

  #find(plural: string, name: string): Stored | undefined {
    return this.#state.objects[plural]?.[name];
  }
}

const containerStates = {
  running: { running: {} },
  crashed: { waiting: { reason: 'CrashLoopBackOff' } },
  ended: { terminated: { exitCode: 0 } },
  unknown: { running: {} },
};

export function setStatus(pod: Stored, kind: keyof typeof containerStates): void {
  const containers = pod.spec['containers'] as readonly { readonly name: string }[];
  const status = {
    phase: kind === 'ended' ? 'Succeeded' : 'Running',
    podIP: `127.0.0.${Number(pod.metadata.name.slice('db-'.length)) + 1}`,
    conditions: [{ type: 'Ready', status: kind === 'running' ? 'True' : 'False' }],
    containerStatuses: containers.map(({ name }) => ({ name, state: containerStates[kind] })),
  };
  if (JSON.stringify(pod.status) !== JSON.stringify(status)) touch(Object.assign(pod, { status }));
}
