/** Provisioners whose storage outlives a PersistentVolume. Each serves the class that has the name of the scene's namespace. */
import { rmSync } from 'node:fs';

import type { KubeObject } from '../../testbed/kube-object.ts';
import { localFolder } from '../../testbed/node-agent/volumes.ts';
import { repeated } from '../harness/traffic/repeated.ts';
import type { Scene } from '../harness/scene.ts';
import type { Pvc } from './volumes.ts';

interface LocalVolume extends KubeObject {
  readonly spec: {
    readonly storageClassName?: string;
    readonly persistentVolumeReclaimPolicy: string;
    readonly local: { readonly path: string };
  };
  readonly status?: { readonly phase?: string };
}

const volumes = { apiVersion: 'v1', kind: 'PersistentVolume' };
const provisioner = 'local.example.com';

export async function createClass({ suite }: Scene, name: string, by: string): Promise<void> {
  const kind = { apiVersion: 'storage.k8s.io/v1', kind: 'StorageClass' };
  await suite.bed.kube.apply([{ ...kind, metadata: { name }, provisioner: by, allowVolumeExpansion: true }]);
}

/** As the static local provisioner: erases a released disk, and offers it again under its old name. Returns a way to add one. */
export async function staticDisks(scene: Scene, count: number): Promise<() => void> {
  let disks = count;
  await createClass(scene, scene.namespace, 'kubernetes.io/no-provisioner');
  repeated(scene, async () => {
    const existing = await reclaim(scene);
    const names = Array.from({ length: disks }, (_, index) => `${scene.namespace}-disk-${index}`);
    for (const name of names.filter((each) => !existing.includes(each))) await offer(scene, name, name);
  });
  return () => void disks++;
}

/** As local-path with a `pathPattern`: a recreated PVC gets a new volume in the old directory. */
export async function reusedDirectories(scene: Scene): Promise<void> {
  await provision(scene, 'name', Infinity);
}

/** As LVM on dedicated nodes: a PVC stays Pending while this many volumes exist. */
export async function limitedStorage(scene: Scene, maxVolumes: number): Promise<void> {
  await provision(scene, 'uid', maxVolumes);
}

/** `directory` is the field of a PVC that names its directory. */
async function provision(scene: Scene, directory: 'name' | 'uid', maxVolumes: number): Promise<void> {
  const { suite, namespace } = scene;
  await createClass(scene, namespace, provisioner);
  repeated(scene, async () => {
    const existing = await reclaim(scene);
    const claims = await suite.bed.kube.list<Pvc>({ apiVersion: 'v1', kind: 'PersistentVolumeClaim', namespace });
    const own = claims.filter(({ spec }) => spec.storageClassName === namespace);
    const pending = own.filter(({ metadata }) => !existing.includes(`pvc-${metadata.uid}`));
    for (const { metadata } of pending.slice(0, maxVolumes - existing.length)) {
      const { name, uid } = metadata;
      await offer(scene, `pvc-${uid}`, String(metadata[directory]), { namespace, name, uid });
    }
  });
}

/** Returns the names of the volumes that existed. */
async function reclaim({ suite: { bed }, namespace }: Scene): Promise<readonly string[]> {
  const own = (await bed.kube.list<LocalVolume>(volumes)).filter(({ spec }) => spec.storageClassName === namespace);
  for (const { metadata, spec, status } of own) {
    if (status?.phase !== 'Released' || spec.persistentVolumeReclaimPolicy !== 'Delete') continue;
    rmSync(localFolder(bed.run, spec.local.path), { recursive: true });
    await bed.kube.delete({ ...volumes, name: metadata.name });
  }
  return own.map(({ metadata }) => metadata.name);
}

async function offer({ suite, namespace }: Scene, name: string, directory: string, claimRef?: object): Promise<void> {
  const anyNode = { matchExpressions: [{ key: 'kubernetes.io/hostname', operator: 'Exists' }] };
  const spec = {
    storageClassName: namespace,
    accessModes: ['ReadWriteOnce'],
    capacity: { storage: '1Gi' },
    persistentVolumeReclaimPolicy: 'Delete',
    local: { path: `/${namespace}/${directory}` },
    nodeAffinity: { required: { nodeSelectorTerms: [anyNode] } },
    ...(claimRef && { claimRef }),
  };
  const annotations = { 'pv.kubernetes.io/provisioned-by': provisioner };
  await suite.bed.kube.apply([{ ...volumes, metadata: { name, annotations }, spec }]);
}
