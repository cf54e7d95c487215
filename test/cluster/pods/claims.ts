import { chmodSync } from 'node:fs';
import type { KubeClient } from '../../testbed/kube-client.ts';
import type { KubeObject } from '../../testbed/kube-object.ts';
import { watch } from '../../testbed/kube-watch.ts';
import type { RunFolder } from '../../testbed/run-folder.ts';
import { waitUntil } from '../../testbed/wait-until.ts';

const TIMEOUT = 60_000;

interface Claim extends KubeObject {
  readonly spec: { readonly volumeName?: string };
}

/** Creates a hostPath volume, which all nodes can reach, for every PVC. Kubernetes itself binds them. */
export function provideVolumes(kube: KubeClient, run: RunFolder, signal: AbortSignal): Promise<void> {
  const changed = (claim: Claim): void => {
    if (claim.spec.volumeName !== undefined) return;
    const provided = () => provide(kube, run, claim).then(() => true);
    // Retries, because the API server may be down for a while. A final failure shows as a pod that waits for its
    // volume.
    void waitUntil(claim.metadata.name, { timeout: TIMEOUT, interval: 500, signal }, provided).catch(() => undefined);
  };
  const claims = { apiVersion: 'v1', kind: 'PersistentVolumeClaim' };
  return watch<Claim>(kube, claims, { changed, gone: () => undefined }, signal);
}

interface Volume extends KubeObject {
  readonly spec: { readonly claimRef?: { readonly name: string; readonly namespace: string; readonly uid?: string } };
}

async function provide(kube: KubeClient, run: RunFolder, { metadata }: Claim): Promise<void> {
  const { name, namespace = 'default', uid = '' } = metadata;
  const volumes = await kube.list<Volume>({ apiVersion: 'v1', kind: 'PersistentVolume' });
  // A volume is already bound to this PVC, or reserved for it.
  const isServed = volumes.some(
    ({ spec: { claimRef } }) =>
      claimRef?.name === name && claimRef.namespace === namespace && (claimRef.uid ?? uid) === uid,
  );
  if (isServed) return;
  const path = run.folder('volumes', namespace, `${name}-${uid}`);
  chmodSync(path, 0o777);
  const claimRef = { apiVersion: 'v1', kind: 'PersistentVolumeClaim', namespace, name, uid };
  await kube.apply([
    {
      apiVersion: 'v1',
      kind: 'PersistentVolume',
      metadata: { name: `volume-${uid}`, annotations: { 'pv.kubernetes.io/provisioned-by': 'disks.example.com' } },
      spec: {
        capacity: { storage: '1Gi' },
        accessModes: ['ReadWriteOnce'],
        persistentVolumeReclaimPolicy: 'Retain',
        hostPath: { path },
        claimRef,
      },
    },
  ]);
}
