import type { Finished, SizeRecord } from '../model/records.ts';
import { isTakenByUs, plannedRemoval } from '../state/leaving.ts';
import { lastPodOf, nextPodOf } from './scaling-context.ts';
import type { ScalingContext } from './scaling-context.ts';

/**
 * Whether a pod of the current template was seen to add its removed member again. The opposite cannot be observed: a start
 * script that fails before it adds the member looks just like one that never adds it. So `comeBack: false`, which earlier
 * versions stored, is ignored.
 */
export function wasReadded({ set, record: { removedMembers }, context: { facts } }: ScalingContext): boolean {
  const pod = facts.pods.get(lastPodOf(set));
  const revisions = [set.revision, typeof pod === 'object' ? pod.revision : undefined];
  return removedMembers?.comeBack === true && revisions.includes(removedMembers.revision);
}

/** The record, with a note if the member that a step down removed is listed again under a new id. */
export function withReaddedMember(scaling: ScalingContext): SizeRecord {
  const revision = revisionThatReadded(scaling);
  return revision === undefined ? scaling.record : { ...scaling.record, removedMembers: { revision, comeBack: true } };
}

function revisionThatReadded(scaling: ScalingContext): string | undefined {
  const { set, desired, record, assessments, context } = scaling;
  const { facts, settings } = context;
  const successorOf = ({ member, pod }: Finished) =>
    assessments.find(({ target }) => target.pod === pod && target.id !== member);
  // The pod may add itself while it terminates. A learner there may be one that the operator added.
  const deleted = facts.cluster.status.removals?.findLast(({ planned, pod }) => planned && pod === nextPodOf(set));
  const isDeletedByUs = isTakenByUs(set, set.start + set.replicas, settings.size, record);
  if (deleted && isDeletedByUs && successorOf(deleted)?.suffrage === 'Voter') return set.revision;
  const removal = plannedRemoval(facts, settings);
  const pod = facts.pods.get(lastPodOf(set));
  // Unless the pod is to go, it is meant to become a member again.
  if (!removal || typeof pod !== 'object' || desired >= set.replicas) return undefined;
  return successorOf(removal) && pod.revision;
}
