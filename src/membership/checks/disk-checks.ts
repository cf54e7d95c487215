import type { Memory } from '../state/memory.ts';
import type { Facts, PodDisk } from '../model/observation.ts';
import { refuse } from './check.ts';
import type { Refusal } from './check.ts';
import type { Target } from '../state/target.ts';

interface Inputs {
  readonly facts: Facts;
  /** Since a loss was sighted this process has watched. */
  readonly memory: Pick<Memory, 'absenceTimers'>;
}

/**
 * Of a wanted T, whose pod exists: every volume on which it was last seen alive exists no more. A claim that is new or
 * unbound, a node that is away and a pod that ends again and again prove nothing.
 */
export function diskGone({ formerDisk, pod }: Target, { facts }: Pick<Inputs, 'facts'>): Refusal | undefined {
  const left = formerDisk?.volumes.find(({ uid }) => !facts.disks?.gone.has(uid));
  if (left === undefined) return undefined;
  return kept(pod, `PersistentVolume ${left.name}, which holds its data, may still exist`);
}

/**
 * The pod has other storage than that, and it is empty but for what T's successor has written. A volume may be made anew for
 * storage that was kept, or from a snapshot; and a member may have been taken in again under its old id while nobody looked.
 */
export function diskNew(target: Target, { facts, memory }: Inputs): Refusal | undefined {
  const { formerDisk, pod, absenceKey } = target;
  if (!formerDisk) return undefined;
  const disk = diskOf(target, facts);
  if (typeof disk === 'string') return kept(pod, `its new volume cannot be verified to be empty: ${disk}`);
  const former = new Set(formerDisk.volumes.map(({ storage }) => storage));
  const same = disk.volumes.find(({ storage }) => former.has(storage));
  if (same) return kept(pod, `PersistentVolume ${same.name} uses the storage on which the member was last seen live`);
  if (disk.doubt === undefined || memory.absenceTimers.has(absenceKey)) return undefined;
  return kept(pod, `its new volume may contain data: ${disk.doubt}`);
}

function kept(pod: string | undefined, why: string): Refusal {
  return refuse('Keep', 'InRange', `Pod ${pod} is desired, and ${why}.`);
}

/** What the pod, as it is now, has for a disk, or why nobody knows. */
function diskOf({ pod: name }: Target, { pods, disks }: Facts): PodDisk | string {
  const pod = pods.get(String(name));
  const disk = disks?.pods.get(String(name));
  if (disk && 'unknown' in disk) return disk.unknown;
  return disk && typeof pod === 'object' && disk.podUid === pod.uid ? disk : 'the volume has not been read yet';
}

/** Whether its pod is wanted, and the disk that held its data is proven to be lost. */
export function hasLostDisk(target: Target, context: Inputs): boolean {
  return target.formerDisk !== undefined && !diskGone(target, context) && !diskNew(target, context);
}
