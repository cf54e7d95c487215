import type { Context } from '../state/context.ts';
import type { Target } from '../state/target.ts';
import { isExpectedBack } from './member-liveness.ts';

/**
 * Whether a voter's store exits by itself in a loop, in a desired pod and beside a verified quorum, in a store whose IDs belong to volumes
 * (`idBoundToVolume`). Without that quorum, the old member may not be removed.
 */
export function mayHaveLostDisk(target: Target, context: Context): boolean {
  const { facts, state, traits, raft } = context;
  const { id, pod } = target;
  if (!traits.idBoundToVolume || !state.committed || pod === undefined || !isExpectedBack(target, context))
    return false;
  const found = facts.pods.get(pod);
  if (typeof found !== 'object' || found.crashLooping !== true || found.failing?.killer === 'memory') return false;
  const member = raft.configuration.find((listed) => listed.id === id);
  // A member that never ran has no volume to lose. A learner's pod often crash-loops until the moment it is added.
  return member?.suffrage === 'Voter' && member.neverRan !== true && !raft.live.has(id);
}
