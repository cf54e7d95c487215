import type { Memory } from '../state/memory.ts';
import type { PodDisk } from '../model/disks.ts';
import type { RemovalFacts } from '../model/observation.ts';
import { refuse } from '../model/check.ts';
import type { Refusal } from '../model/check.ts';
import type { Target } from '../state/target.ts';

interface Inputs {
  readonly facts: RemovalFacts;
  /** A running timer means that this process has watched the disk since it was lost. */
  readonly memory: Pick<Memory, 'absenceTimers'>;
}

/**
 * For a member whose desired pod exists: passes if every volume on which it was last seen live has been deleted. A new
 * or unbound PVC, an unreachable node and a crash-looping pod are no evidence.
 */
export function diskGone({ formerDisk, pod }: Target, { facts }: Pick<Inputs, 'facts'>): Refusal | undefined {
  const left = formerDisk?.volumes.find(({ uid }) => !facts.disks?.gone.has(uid));
  if (left === undefined) return undefined;
  return kept(pod, `PersistentVolume ${left.name}, which holds its data, may still exist`);
}

/**
 * Passes if the pod has different storage, which holds only what the member's successor wrote. A volume may be
 * recreated on retained storage or from a snapshot, and a member may have rejoined under its old ID while the operator
 * was not watching.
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

/** The current pod's disk, or why it is unknown. */
function diskOf({ pod: name }: Target, { pods, disks }: RemovalFacts): PodDisk | string {
  const pod = pods.get(String(name));
  const disk = disks?.pods.get(String(name));
  if (disk && 'unknown' in disk) return disk.unknown;
  return disk && typeof pod === 'object' && disk.podUid === pod.uid ? disk : 'the volume has not been read yet';
}

/** Whether the member's pod is desired, and the disk that held its data is verified as lost. */
export function hasLostDisk(target: Target, context: Inputs): boolean {
  return target.formerDisk !== undefined && !diskGone(target, context) && !diskNew(target, context);
}
