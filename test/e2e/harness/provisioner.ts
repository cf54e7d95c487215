import { setTimeout as sleep } from 'node:timers/promises';

import type { KubeClient } from '../../testbed/kube-client.ts';
import type { KubeObject } from '../../testbed/kube-object.ts';

interface Claim extends KubeObject {
  readonly spec: { readonly volumeName?: string };
}

interface Volume extends KubeObject {
  readonly spec: { readonly persistentVolumeReclaimPolicy: string };
}

const volumes = { apiVersion: 'v1', kind: 'PersistentVolume' };
/** Milliseconds between two looks. */
const pause = 100;

/** Gives each claim of a namespace a volume, which goes with it, as a storage class with the policy Delete does. */
export class Provisioner {
  readonly #kube: KubeClient;
  readonly #namespace: string;
  readonly #stop = new AbortController();
  /** By UID of the claim. */
  readonly #made = new Set<string>();

  constructor(kube: KubeClient, namespace: string) {
    this.#kube = kube;
    this.#namespace = namespace;
    void this.#run();
  }

  async end(): Promise<void> {
    this.#stop.abort();
    await Promise.all([...this.#made].map(async (uid) => this.#remove(uid)));
  }

  async #run(): Promise<void> {
    while (!this.#stop.signal.aborted) {
      // The namespace, or the API server, may be on its way out.
      await this.#look().catch(() => undefined);
      await sleep(pause);
    }
  }

  async #look(): Promise<void> {
    const ref = { apiVersion: 'v1', kind: 'PersistentVolumeClaim', namespace: this.#namespace };
    const claims = await this.#kube.list<Claim>(ref);
    const present = new Set(claims.map(({ metadata }) => metadata.uid));
    for (const uid of this.#made) if (!present.has(uid) && !(await this.#isRetained(uid))) await this.#remove(uid);
    for (const { metadata, spec } of claims) {
      if (spec.volumeName !== undefined || this.#stop.signal.aborted) continue;
      await this.#make(metadata);
      await this.#kube.patch({ ...ref, name: metadata.name }, { spec: { volumeName: nameOf(metadata.uid) } });
    }
  }

  async #make({ name, uid = '' }: Claim['metadata']): Promise<void> {
    this.#made.add(uid);
    const claimRef = { kind: 'PersistentVolumeClaim', namespace: this.#namespace, name, uid };
    const spec = {
      accessModes: ['ReadWriteOnce'],
      capacity: { storage: '1Gi' },
      persistentVolumeReclaimPolicy: 'Delete',
      csi: { driver: 'disks.example.com', volumeHandle: uid },
      claimRef,
    };
    await this.#kube.apply([{ ...volumes, metadata: { name: nameOf(uid) }, spec }]);
  }

  async #isRetained(uid: string): Promise<boolean> {
    const volume = await this.#kube.find<Volume>({ ...volumes, name: nameOf(uid) });
    return volume?.spec.persistentVolumeReclaimPolicy === 'Retain';
  }

  async #remove(uid: string): Promise<void> {
    await this.#kube.delete({ ...volumes, name: nameOf(uid) });
    this.#made.delete(uid);
  }
}

function nameOf(uid = ''): string {
  return `pvc-${uid}`;
}
