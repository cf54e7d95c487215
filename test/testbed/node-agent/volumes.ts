import { chmodSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { KubeClient } from '../kube-client.ts';
import type { KubeObject } from '../kube-object.ts';
import type { RunFolder } from '../run-folder.ts';
import type { Mount } from './mounts.ts';
import type { Container, KeyPath, Pod, Volume } from './pod.ts';

interface Keyed extends KubeObject {
  /** base64 in a Secret. */
  readonly data?: Readonly<Record<string, string>>;
}

/** The folder that is deleted with the pod. It holds its emptyDirs and Secret files. */
export function podFolder(run: RunFolder, pod: Pod): string {
  return run.folder('pods', pod.metadata.uid ?? 'none');
}

/** Populates a pod's volumes, and returns their paths by name. Throws while a referenced object is missing. */
export async function fillVolumes(kube: KubeClient, run: RunFolder, pod: Pod): Promise<ReadonlyMap<string, string>> {
  const folders = new Map<string, string>();
  for (const volume of pod.spec.volumes ?? []) folders.set(volume.name, await fill(kube, run, pod, volume));
  return folders;
}

export function mountsOf(container: Container, folders: ReadonlyMap<string, string>): Mount[] {
  return (container.volumeMounts ?? []).map(({ name, mountPath, subPath }) => {
    const folder = folders.get(name);
    if (folder === undefined) throw new Error(`container ${container.name} mounts ${name}, which is not a volume`);
    const hostPath = join(folder, subPath ?? '');
    if (subPath !== undefined) mkdirSync(dirname(hostPath), { recursive: true });
    return { mountPath, hostPath };
  });
}

async function fill(kube: KubeClient, run: RunFolder, pod: Pod, volume: Volume): Promise<string> {
  const namespace = pod.metadata.namespace ?? 'default';
  const own = join(podFolder(run, pod), volume.name);
  mkdirSync(own, { recursive: true });
  if (volume.persistentVolumeClaim !== undefined) {
    return claimFolder(kube, run, namespace, volume.persistentVolumeClaim.claimName);
  }
  if (volume.secret !== undefined) {
    const { secretName, optional, items } = volume.secret;
    const data = await dataOf(kube, 'Secret', namespace, secretName, optional);
    writeKeys(own, data, items);
  } else if (volume.configMap !== undefined) {
    const { name, optional, items } = volume.configMap;
    const data = await dataOf(kube, 'ConfigMap', namespace, name, optional);
    writeKeys(own, data, items);
  } else if (volume.projected !== undefined) {
    // The other sources belong to the ServiceAccount token that the API server adds to every pod; nothing here reads it.
    for (const { name, optional, items } of (volume.projected.sources ?? []).flatMap(({ secret }) => secret ?? []))
      writeKeys(own, await dataOf(kube, 'Secret', namespace, name, optional), items);
  } else if (volume.emptyDir === undefined) {
    throw new Error(`the node agent has no such volume: ${JSON.stringify(volume)}`);
  }
  return own;
}

interface Claim extends KubeObject {
  readonly spec: { readonly storageClassName?: string; readonly volumeName?: string };
}

interface BoundVolume extends KubeObject {
  readonly spec: { readonly local?: { readonly path: string } };
}

/** The folder of every `local` volume with this path. */
export function localFolder(run: RunFolder, path: string): string {
  return run.folder('local', path);
}

/**
 * A recreated PVC is a new, empty disk, so its folder is named after its UID. A PVC with a storage class instead uses
 * the folder of its bound volume, for as long as that exists.
 */
async function claimFolder(kube: KubeClient, run: RunFolder, namespace: string, name: string): Promise<string> {
  const claim = await kube.get<Claim>({ apiVersion: 'v1', kind: 'PersistentVolumeClaim', namespace, name });
  const { storageClassName, volumeName } = claim.spec;
  if (storageClassName === undefined) return run.folder('claims', namespace, `${name}-${claim.metadata.uid}`);
  if (volumeName === undefined) throw new Error(`claim ${name} is not bound`);
  const volume = await kube.get<BoundVolume>({ apiVersion: 'v1', kind: 'PersistentVolume', name: volumeName });
  if (volume.spec.local) return localFolder(run, volume.spec.local.path);
  return run.folder('volumes', `${volumeName}-${volume.metadata.uid}`);
}

/** The decoded keys of a Secret or ConfigMap; none when it is optional and missing. */
export async function dataOf(
  kube: KubeClient,
  kind: 'Secret' | 'ConfigMap',
  namespace: string,
  name: string,
  optional = false,
): Promise<Readonly<Record<string, string>>> {
  const found = await kube.find<Keyed>({ apiVersion: 'v1', kind, namespace, name });
  if (found === undefined && !optional) throw new Error(`there is no ${kind} ${name}`);
  const entries = Object.entries(found?.data ?? {});
  return Object.fromEntries(
    entries.map(([key, value]) => [key, kind === 'Secret' ? Buffer.from(value, 'base64').toString() : value]),
  );
}

function writeKeys(
  folder: string,
  data: Readonly<Record<string, string>>,
  items: readonly KeyPath[] | undefined,
): void {
  for (const { key, path } of items ?? Object.keys(data).map((name) => ({ key: name, path: name }))) {
    const value = data[key];
    if (value === undefined) throw new Error(`there is no key ${key}`);
    const file = join(folder, path);
    // Each probe fills the volumes again, while the server may be reading them.
    if (existsSync(file) && readFileSync(file, 'utf8') === value) continue;
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, value);
    chmodSync(file, 0o600);
  }
}
