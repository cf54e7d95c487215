/** The old PersistentVolumes outlive their PVCs. */
import type { Message } from '../../../api/advice/message.ts';
import { step } from '../../../api/advice/step.ts';
import { sentences } from '../../../api/advice/text.ts';
import type * as k8s from '../../../kube/models.ts';
import { persistentVolumeClaims, persistentVolumes } from '../../../kube/resource.ts';
import { RefusedError } from '../../io/outcome.ts';
import { Forbidden } from '../../kube/api.ts';
import type { Api } from '../../kube/api.ts';
import { isSameStorage } from '../read/same-storage.ts';
import type { KeptVolume } from '../read/volumes.ts';
import type { ReplacementRecord } from '../record.ts';

/** The reclaim policy before the replacement. */
const policyAnnotation = 'raftcluster.dev/reclaim-policy';

export async function retainVolume(api: Api, { name, uid, policy }: KeptVolume): Promise<void> {
  const metadata = { uid, annotations: { [policyAnnotation]: policy } };
  await api.patch(persistentVolumes, { name }, { metadata, spec: { persistentVolumeReclaimPolicy: 'Retain' } });
}

/** Undoes `retainVolume` for the volume of a PVC that stays. Returns whether there was anything to undo. */
export async function restorePolicy(api: Api, pvc: k8s.PersistentVolumeClaim): Promise<boolean> {
  const volume = await volumeOf(api, pvc);
  if (!volume || !isRetainedByUs(volume) || volume.spec?.claimRef?.uid !== pvc.metadata.uid) return false;
  await undoRetention(api, volume);
  return true;
}

/** For a volume that `retainVolume` has changed. If its PVC is gone, Kubernetes then erases it. */
export async function undoRetention(api: Api, volume: k8s.PersistentVolume): Promise<void> {
  const { name, resourceVersion, annotations } = volume.metadata;
  const metadata = { resourceVersion, annotations: { [policyAnnotation]: null } };
  const spec = { persistentVolumeReclaimPolicy: annotations?.[policyAnnotation] };
  await api.patch(persistentVolumes, { name }, { metadata, spec });
}

function isRetainedByUs({ metadata }: k8s.PersistentVolume): boolean {
  return metadata.annotations?.[policyAnnotation] !== undefined;
}

/** The backups that we have made, and whose new PVC has no volume. They may take the room that it needs. */
export async function readBlockingVolumes(
  api: Api,
  record: ReplacementRecord,
): Promise<readonly k8s.PersistentVolume[]> {
  const all = await readOldVolumes(api, [record]);
  return all.flatMap((old) =>
    old.kind === 'uncompared' && old.isSuccessorPending && isRetainedByUs(old.object) ? old.object : [],
  );
}

/** What has become of a volume that was retained. */
export type OldVolume = VolumeFate & {
  /** The user has accepted the loss of data that only this volume may have. */
  readonly hasLostData: boolean;
};

type VolumeFate =
  /** It has the recorded UID, no PVC uses it, and the pod's new volume has other storage. */
  | { readonly kind: 'backup'; readonly name: string; readonly object: k8s.PersistentVolume }
  /** The same, but the pod has no new volume yet, or the two cannot be compared. */
  | {
      readonly kind: 'uncompared';
      readonly name: string;
      readonly object: k8s.PersistentVolume;
      readonly isSuccessorPending: boolean;
    }
  /** The pod's new PVC has this volume, or its storage. */
  | { readonly kind: 'reused'; readonly name: string; readonly pvc: string }
  /** Another PVC has it, or can take it. */
  | { readonly kind: 'claimable'; readonly name: string }
  /** Or its reclaim policy is erasing it. A volume with its name may exist, with another UID. */
  | { readonly kind: 'deleted'; readonly name: string }
  | { readonly kind: 'unread'; readonly name: string };

/** Never throws, because it follows a run that may have failed. */
export async function readOldVolumes(api: Api, records: readonly ReplacementRecord[]): Promise<readonly OldVolume[]> {
  const reads = records.flatMap((record) =>
    record.volumes.map(async (name) => ({
      ...(await readOldVolume(api, name, record).catch(() => ({ kind: 'unread', name }) as const)),
      hasLostData: record.losses.length > 0,
    })),
  );
  return Promise.all(reads);
}

/** Throws `RefusedError` if the pod is back on its old storage, so that nothing was replaced. */
export async function requireNewStorage(api: Api, record: ReplacementRecord): Promise<void> {
  for (const name of record.volumes) {
    const old = await readOldVolume(api, name, record).catch((error: unknown) => {
      if (!(error instanceof Forbidden)) throw error;
    });
    if (old?.kind === 'reused')
      throw new StorageReused(
        `Pod ${record.pod} did not get an empty volume: PVC ${old.pvc} has the storage of PersistentVolume ${name}. ` +
          'See docs/guides/replace-member.md#volumes.',
      );
  }
}

/** Another run would find the same. */
export class StorageReused extends RefusedError {}

async function readOldVolume(api: Api, name: string, record: ReplacementRecord): Promise<VolumeFate> {
  const object = await api.find(persistentVolumes, { name });
  if (!object || object.metadata.deletionTimestamp !== undefined) return { kind: 'deleted', name };
  const uid = record.volumeUids?.[name];
  if (uid !== undefined && uid !== object.metadata.uid) return { kind: 'deleted', name };
  const { namespace = '', name: pvc, uid: pvcUid = '' } = object.spec?.claimRef ?? {};
  // Version 0.4.0 recorded only the UID of the PVC, which a released volume still names.
  const isReleased = record.pvcUids.includes(pvcUid);
  if (pvc?.endsWith(`-${record.pod}`) !== true || (uid === undefined && !isReleased))
    return { kind: 'claimable', name };
  const claim = await api.find(persistentVolumeClaims, { namespace, name: pvc });
  const isNew = claim !== undefined && !record.pvcUids.includes(claim.metadata.uid);
  const successor = isNew ? await volumeOf(api, claim) : undefined;
  const isSame = successor && (successor.metadata.name === name || isSameStorage(object, successor));
  if (isSame === true) return { kind: 'reused', name, pvc };
  if (!isReleased) return { kind: 'claimable', name };
  if (object.spec?.persistentVolumeReclaimPolicy !== 'Retain') return { kind: 'deleted', name };
  if (isSame === false) return { kind: 'backup', name, object };
  return { kind: 'uncompared', name, object, isSuccessorPending: isNew && claim.spec?.volumeName === undefined };
}

async function volumeOf(api: Api, { spec }: k8s.PersistentVolumeClaim): Promise<k8s.PersistentVolume | undefined> {
  return spec?.volumeName === undefined ? undefined : api.find(persistentVolumes, { name: spec.volumeName });
}

/** An entry of `keptVolumes` in the JSON output. */
export interface Backup<Words = string> {
  readonly volume: string;
  /** The PVC that `claim` creates for it. */
  readonly pvc: string;
  readonly claim: Words;
  /** Only for a verified backup, once the new member has caught up, and if no loss was accepted. */
  readonly delete?: Words;
}

const bare = { lead: '', form: 'bare', tail: '' } as const;

/** Undefined unless the volume has the old data and no user. */
export function backupOf(old: OldVolume, namespace: string, hasSucceeded: boolean): Backup<Message> | undefined {
  if (old.kind !== 'backup' && old.kind !== 'uncompared') return undefined;
  const { name: volume, uid, annotations } = old.object.metadata;
  const { claimRef, storageClassName = '', accessModes = [], capacity } = old.object.spec ?? {};
  // Unique, because a pod can be replaced more than once.
  const pvc = `${claimRef?.name}-old-${uid.slice(0, 5)}`;
  const request = { storageClassName, accessModes, resources: { requests: { storage: capacity?.['storage'] ?? '1' } } };
  const deletion =
    annotations?.[policyAnnotation] === 'Delete'
      ? step({ kind: 'ReclaimKeptVolume', volume, uid }, bare)
      : step({ kind: 'DeleteKeptVolume', volume }, bare);
  return {
    volume,
    pvc,
    claim: sentences(step({ kind: 'ClaimKeptVolume', namespace, volume, pvc, request }, bare)),
    ...(old.kind === 'backup' && hasSucceeded && !old.hasLostData && { delete: sentences(deletion) }),
  };
}
