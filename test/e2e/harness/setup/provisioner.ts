import { setTimeout as sleep } from 'node:timers/promises';

import type { KubeClient } from '../../../testbed/kube-client.ts';
import type { KubeObject } from '../../../testbed/kube-object.ts';

interface Claim extends KubeObject {
  readonly spec: { readonly volumeName?: string; readonly storageClassName?: string };
}

interface Volume extends KubeObject {
  readonly spec: { readonly persistentVolumeReclaimPolicy: string };
}

const volumes = { apiVersion: 'v1', kind: 'PersistentVolume' };
/** Milliseconds between polls. */
const pause = 100;

/**
 * Binds each PVC in a namespace to a new volume, and deletes the volume with the PVC, like the reclaim policy Delete.
 */
export class Provisioner {
  readonly #kube: KubeClient;
  readonly #namespace: string;
  readonly #stop = new AbortController();
  /** The UIDs of the PVCs that have a volume. */
  readonly #provisioned = new Set<string>();

  constructor(kube: KubeClient, namespace: string) {
    this.#kube = kube;
    this.#namespace = namespace;
    void this.#run();
  }

  async end(): Promise<void> {
    this.#stop.abort();
    await Promise.all([...this.#provisioned].map(async (uid) => this.#remove(uid)));
  }

  async #run(): Promise<void> {
    while (!this.#stop.signal.aborted) {
      // The namespace may be terminating, or the API server stopping.
      await this.#reconcile().catch(() => undefined);
      await sleep(pause);
    }
  }

  async #reconcile(): Promise<void> {
    const ref = { apiVersion: 'v1', kind: 'PersistentVolumeClaim', namespace: this.#namespace };
    const claims = await this.#kube.list<Claim>(ref);
    const present = new Set(claims.map(({ metadata }) => metadata.uid));
    for (const uid of this.#provisioned)
      if (!present.has(uid) && !(await this.#isRetained(uid))) await this.#remove(uid);
    for (const { metadata, spec } of claims) {
      if (spec.volumeName !== undefined || this.#stop.signal.aborted) continue;
      // That class is for a provisioner of the scene's own.
      if (spec.storageClassName === this.#namespace) continue;
      await this.#provision(metadata);
      await this.#kube.patch({ ...ref, name: metadata.name }, { spec: { volumeName: nameOf(metadata.uid) } });
    }
  }

  async #provision({ name, uid = '' }: Claim['metadata']): Promise<void> {
    this.#provisioned.add(uid);
    const claimRef = { kind: 'PersistentVolumeClaim', namespace: this.#namespace, name, uid };
    const spec = {
      accessModes: ['ReadWriteOnce'],
      capacity: { storage: '1Gi' },
      persistentVolumeReclaimPolicy: 'Delete',
      csi: { driver: 'disks.example.com', volumeHandle: uid },
      claimRef,
    };
    const annotations = { 'pv.kubernetes.io/provisioned-by': spec.csi.driver };
    await this.#kube.apply([{ ...volumes, metadata: { name: nameOf(uid), annotations }, spec }]);
  }

  async #isRetained(uid: string): Promise<boolean> {
    const volume = await this.#kube.find<Volume>({ ...volumes, name: nameOf(uid) });
    return volume?.spec.persistentVolumeReclaimPolicy === 'Retain';
  }

  async #remove(uid: string): Promise<void> {
    await this.#kube.delete({ ...volumes, name: nameOf(uid) });
    this.#provisioned.delete(uid);
  }
}

function nameOf(uid = ''): string {
  return `pvc-${uid}`;
}
