/** The old PersistentVolumes outlive their PVCs. */
import type { Message } from '../../../api/advice/message.ts';
import { step } from '../../../api/advice/step.ts';
import { sentences } from '../../../api/advice/text.ts';
import { persistentVolumes } from '../../../kube/resource.ts';
import type { Api } from '../../kube/api.ts';
import type { KeptVolume } from '../read/volumes.ts';

/** The reclaim policy before the replacement. */
const policyAnnotation = 'raftcluster.dev/reclaim-policy';

export async function retainVolume(api: Api, { name, uid, policy }: KeptVolume): Promise<void> {
  const metadata = { uid, annotations: { [policyAnnotation]: policy } };
  await api.patch(persistentVolumes, { name }, { metadata, spec: { persistentVolumeReclaimPolicy: 'Retain' } });
}

/** An entry of `keptVolumes` in the JSON output. */
export interface Backup<Words = string> {
  readonly volume: string;
  /** The PVC that `claim` creates for it. */
  readonly pvc: string;
  readonly claim: Words;
  readonly delete: Words;
}

const bare = { lead: '', form: 'bare', tail: '' } as const;

/** Leaves out a volume that no longer exists or cannot be read. The plan has named it. */
export async function readBackups(
  api: Api,
  namespace: string,
  volumes: readonly string[],
): Promise<readonly Backup<Message>[]> {
  const results = await Promise.allSettled(volumes.map(async (volume) => readBackup(api, namespace, volume)));
  return results.flatMap((result) => (result.status === 'fulfilled' ? (result.value ?? []) : []));
}

async function readBackup(api: Api, namespace: string, volume: string): Promise<Backup<Message> | undefined> {
  const found = await api.find(persistentVolumes, { name: volume });
  if (!found) return undefined;
  const { claimRef, storageClassName = '', accessModes = [], capacity } = found.spec ?? {};
  // Unique, because a pod can be replaced more than once.
  const pvc = `${claimRef?.name ?? 'volume'}-old-${found.metadata.uid.slice(0, 5)}`;
  const request = { storageClassName, accessModes, resources: { requests: { storage: capacity?.['storage'] ?? '1' } } };
  const isProvisioned = found.metadata.annotations?.[policyAnnotation] === 'Delete';
  return {
    volume,
    pvc,
    claim: sentences(step({ kind: 'ClaimKeptVolume', namespace, volume, pvc, request }, bare)),
    delete: sentences(step({ kind: isProvisioned ? 'ReclaimKeptVolume' : 'DeleteKeptVolume', volume }, bare)),
  };
}
