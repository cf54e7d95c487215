import { formatTime } from '../../../../src/ports/wall-time.ts';
import { epoch } from '../../engine/process.ts';
import type { Objects } from '../storage/objects.ts';
import type { Draft, PodObject, SetObject } from '../storage/objects-of.ts';
import { keyOf } from '../storage/stored.ts';

/** A PersistentVolume. Its storage may have belonged to another PV before. */
export interface Volume {
  readonly name: string;
  readonly uid: string;
  /** Identifies the underlying disk: the same value means the same data. */
  readonly storage: string;
}

interface Claim {
  readonly uid: string;
  readonly madeAt: number;
  readonly volume: Volume;
  /** Restored from a snapshot. */
  readonly isFilled: boolean;
  /** When it was deleted. The `pvc-protection` finalizer keeps it until its pod is gone. */
  readonly deletedAt?: number;
}

/** Where a pod keeps its data. */
export interface Mount {
  readonly storage: string;
  /** Why the data is lost when the pod is deleted. */
  readonly doom: 'has no PVC' | 'has a Terminating PVC' | undefined;
  /** When its PVC was deleted. */
  readonly doomedAt?: number | undefined;
}

/** PVCs and PVs: which disk each pod uses, and when that disk is deleted. */
export class Volumes {
  readonly #objects: Objects;
  /** How many volumes each pod name has had. */
  readonly #counts = new Map<string, number>();
  /** By pod name. Created with the first pod that needs one. */
  readonly #claims = new Map<string, Claim>();
  readonly #volumes = new Map<string, Volume & { readonly madeAt: number }>();
  /** When the last PV of each storage was deleted. */
  readonly #forgottenAt = new Map<string, number>();
  /** UIDs of pods whose disk is deleted with them. */
  readonly #condemned = new Set<string>();
  #isPublished = false;

  constructor(objects: Objects) {
    this.#objects = objects;
    objects.watch('pods', ({ before, after }) => {
      if (before === undefined || after !== undefined) return;
      const isDeleted = this.#claims.get(before.key)?.deletedAt !== undefined;
      if (this.#condemned.delete(before.object.metadata.uid) || isDeleted) this.discard(before.namespace, before.name);
    });
  }

  diskOf({ metadata }: PodObject): string {
    const { name, namespace = '', uid, ownerReferences = [] } = metadata;
    const owner = ownerReferences.find(({ controller }) => controller === true)?.name ?? '';
    const claims = this.#objects.get('statefulsets', namespace, owner)?.spec.volumeClaimTemplates;
    if (claims === undefined) return uid;
    const claim =
      this.#claims.get(keyOf(namespace, name)) ?? this.claim(namespace, name, this.#newVolume(namespace, name));
    return claim.volume.storage;
  }

  /** Unlike `diskOf`, it provisions nothing. Undefined if the pod's PVC does not exist yet. */
  mountOf({ metadata: { namespace = '', name, uid }, spec }: PodObject): Mount | undefined {
    if (spec.volumes?.[0]?.persistentVolumeClaim === undefined) return { storage: uid, doom: 'has no PVC' };
    const claim = this.#claims.get(keyOf(namespace, name));
    const doom = claim?.deletedAt === undefined ? undefined : 'has a Terminating PVC';
    return claim && { storage: claim.volume.storage, doom, doomedAt: claim.deletedAt };
  }

  /** The storage of every PersistentVolume, whether or not a pod uses it. */
  get storages(): readonly string[] {
    return [...this.#volumes.values()].map(({ storage }) => storage);
  }

  /** `kubectl delete pvc`, for the PVC of this pod name. It stays Terminating while the pod exists. */
  deleteClaim(namespace: string, name: string): void {
    const key = keyOf(namespace, name);
    const claim = this.#claims.get(key);
    if (!this.#objects.get('pods', namespace, name)) return this.discard(namespace, name);
    if (!claim || claim.deletedAt !== undefined) return;
    this.#claims.set(key, { ...claim, deletedAt: this.#objects.timeline.now });
    this.#store(key);
  }

  /** Called when a pod is scaled away. With `whenScaled: Delete` its disk is deleted too. */
  condemn({ spec }: SetObject, { metadata }: PodObject): void {
    if (spec.persistentVolumeClaimRetentionPolicy?.whenScaled === 'Delete') this.#condemned.add(metadata.uid);
  }

  /** The next pod of this name gets an empty disk. */
  discard(namespace: string, name: string): void {
    const volume = this.release(namespace, name);
    if (volume) this.forget(volume);
  }

  /** Like `discard`, but the PV is retained and can be bound again. */
  release(namespace: string, name: string): Volume | undefined {
    const key = keyOf(namespace, name);
    const volume = this.#claims.get(key)?.volume;
    this.#claims.delete(key);
    this.#store(key);
    return volume;
  }

  /** Deletes the PV object. Its storage may survive. */
  forget({ name, storage }: Volume): void {
    if (this.#volumes.delete(name)) this.#forgottenAt.set(storage, this.#objects.timeline.now);
  }

  /** Creates an unbound PV, as an administrator does. */
  provide(volume: Volume): void {
    if (!this.#volumes.has(volume.name))
      this.#volumes.set(volume.name, { ...volume, madeAt: this.#objects.timeline.now });
  }

  /** Binds the pod's PVC to this volume manually. */
  claim(namespace: string, name: string, volume: Volume, isFilled = false): Claim {
    const { now } = this.#objects.timeline;
    this.provide(volume);
    const claim = { uid: `${name}-claim-${now}`, madeAt: now, volume, isFilled };
    this.#claims.set(keyOf(namespace, name), claim);
    this.#store(keyOf(namespace, name));
    return claim;
  }

  /** Whether any PV refers to this storage. */
  holds(storage: string): boolean {
    return [...this.#volumes.values()].some((volume) => volume.storage === storage);
  }

  /** Whether any PV has referred to this storage at some moment since `from`. */
  heldSince(storage: string, from: number): boolean {
    return this.holds(storage) || (this.#forgottenAt.get(storage) ?? -Infinity) > from;
  }

  /**
   * Starts storing PVCs as objects, for lists and watches. This waits for the first such request: every write draws
   * random delays, which would change the runs in which nothing watches PVCs.
   */
  publish(): void {
    if (this.#isPublished) return;
    this.#isPublished = true;
    for (const key of this.#claims.keys()) this.#store(key);
  }

  /** The PersistentVolumeClaim as the API server returns it, if it exists. A PVC for snapshots mirrors the one for data. */
  claimObject(namespace: string, name: string): Draft | undefined {
    const pod = name.replace(/^(?:data|snapshots)-/, '');
    const claim = this.#claims.get(keyOf(namespace, pod));
    if (!claim) return undefined;
    const { uid, madeAt, deletedAt, volume, isFilled } = claim;
    const stored = this.#objects.get('persistentvolumeclaims', namespace, name);
    return {
      kind: 'PersistentVolumeClaim',
      apiVersion: 'v1',
      metadata: {
        namespace,
        name,
        uid,
        resourceVersion: stored?.metadata.resourceVersion ?? '1',
        creationTimestamp: formatTime(epoch + madeAt),
        labels: { app: pod.replace(/-\d+$/, '') },
        finalizers: ['kubernetes.io/pvc-protection'],
        ...(deletedAt !== undefined && { deletionTimestamp: formatTime(epoch + deletedAt) }),
      },
      spec: { volumeName: volume.name, ...(isFilled && { dataSource: { kind: 'VolumeSnapshot' } }) },
      status: { phase: 'Bound' },
    };
  }

  volumeObject(name: string): object | undefined {
    const volume = this.#volumes.get(name);
    if (!volume) return undefined;
    const claim = [...this.#claims.values()].find((each) => each.volume.name === name);
    return {
      kind: 'PersistentVolume',
      apiVersion: 'v1',
      metadata: {
        name,
        uid: volume.uid,
        resourceVersion: '1',
        creationTimestamp: formatTime(epoch + volume.madeAt),
      },
      spec: { csi: { driver: 'disks', volumeHandle: volume.storage }, claimRef: { uid: claim?.uid } },
    };
  }

  /** Brings the stored PVC of a pod name up to date. */
  #store(podKey: string): void {
    if (!this.#isPublished) return;
    const [kind, actor, objects] = ['persistentvolumeclaims', 'volume-controller', this.#objects] as const;
    const [namespace = '', pod] = podKey.split('/');
    const key = { namespace, name: `data-${pod}` };
    const claim = this.claimObject(namespace, key.name);
    const stored = objects.get(kind, namespace, key.name);
    const isSame = stored?.metadata.uid === claim?.metadata.uid;
    if (stored && !isSame) {
      if (stored.metadata.deletionTimestamp === undefined) objects.delete(kind, key, actor);
      objects.change(kind, key, actor, (old) => ({ ...old, metadata: { ...old.metadata, finalizers: [] } }));
    }
    if (claim && !isSame) objects.create(kind, claim, actor, claim.metadata.uid);
    if (claim?.metadata.deletionTimestamp !== undefined) objects.delete(kind, key, 'user');
  }

  #newVolume(namespace: string, name: string): Volume {
    const key = keyOf(namespace, name);
    const count = this.#counts.get(key) ?? 0;
    this.#counts.set(key, count + 1);
    const volume = `pv-${name}-${count}`;
    return { name: volume, uid: `${volume}-uid`, storage: `data-${name}.${namespace}#${count}` };
  }
}
