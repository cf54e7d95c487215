import { placeOf } from '../model/identity.ts';
import { podName } from '../model/observation.ts';
import type { SizeRecord } from '../model/records.ts';
import { plannedRemoval } from '../state/leaving.ts';
import { isUndoDue } from './actions/restore-pod.ts';
import { lastPodOf } from './scaling-context.ts';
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
  const { set, desired, context } = scaling;
  const { facts, settings, judgement } = context;
  if (isUndoDue(scaling)) return facts.cluster.status.removals?.at(-1)?.planned ? set.revision : undefined;
  const removal = plannedRemoval(facts, settings);
  const pod = facts.pods.get(lastPodOf(set));
  // Unless the pod is to go, it is meant to become a member again.
  if (!removal || typeof pod !== 'object' || desired >= set.replicas) return undefined;
  const isListed = judgement.configuration.some(({ id, name }) => {
    const place = placeOf(name, settings);
    return id !== removal.member && place !== undefined && podName(place.set, place.ordinal) === pod.name;
  });
  return isListed ? pod.revision : undefined;
}
