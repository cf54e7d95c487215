import type { Assessment } from '../../assess/assessment.ts';
import { firstFailure } from '../../model/check.ts';
import type { Refusal } from '../../model/check.ts';
import { outageStart } from '../../model/stored-conditions.ts';
import { isDeletedByLastStep } from '../../state/planned-removal.ts';
import { volumeOf } from '../../views/volumes.ts';
import { nextPodOf, waiting } from '../step/context.ts';
import type { MemberStep, ScalingOutcome, ScalingContext, StepChecks } from '../step/context.ts';
import { noLateRemoval, nothingInFlight, permissionChecks } from '../step/checks.ts';
import { oldPvcs } from './scale-up.ts';
import { stepTo } from '../step/record.ts';

/** When the next pod can return as the member that is still listed for it. Otherwise that member is removed first. */
export const restorableChecks = [
  ['listedNow', listedNow],
  ['setNotDeleting', setNotDeleting],
  ['notDecommissioned', notDecommissioned],
  ['notNewLearner', notNewLearner],
  ['volumeRetained', volumeRetained],
] as const satisfies StepChecks<MemberStep>;

/** The member list does not change, so this needs neither a leader nor live members. It may be what restores quorum. */
export const restorePodChecks = [
  ...permissionChecks,
  ['nothingInFlight', nothingInFlight],
  ['noLateRemoval', noLateRemoval],
] as const satisfies StepChecks;

/** Scales up to bring back the pod of a member that is still listed. Undefined if there is no such member. */
export function planRestorePod(scaling: ScalingContext): ScalingOutcome | undefined {
  const to = scaling.set.replicas + 1;
  const member = membersOfNextPod(scaling).find(
    (each) => firstFailure(restorableChecks, { to, member: each }, scaling) === undefined,
  );
  if (!member) return undefined;
  // A member that never ran has no data of its own, so an existing PVC is that of an earlier member.
  const oldData = neverRan(member, scaling) && !isUndoDue(scaling) ? oldPvcs(scaling) : undefined;
  return (
    firstFailure(restorePodChecks, { to }, scaling) ?? {
      action: { ...stepTo(to, scaling), oldData },
      message: `Restoring pod ${nextPodOf(scaling.set)}, whose member is still listed.`,
    }
  );
}

/** The operator's last step deleted a pod that has since become one of two voters. Without that pod there is no quorum. */
export function isUndoDue(scaling: ScalingContext): boolean {
  const { set, record, context } = scaling;
  const { facts, settings, raft, traits } = context;
  if (raft.voters.length !== 2 || !isDeletedByLastStep(set, set.start + set.replicas, settings.size, record))
    return false;
  // A removed member may still list itself while it stops.
  const isRemoved = (id: string) =>
    !traits.rejoins &&
    facts.cluster.status.removals?.some(({ member, result }) => member === id && result === 'Removed');
  return membersOfNextPod(scaling).some(({ target: { id } }) => raft.voters.includes(id) && !isRemoved(id));
}

function membersOfNextPod({ set, assessments }: ScalingContext): readonly Assessment[] {
  return assessments.filter(({ target }) => target.pod === nextPodOf(set));
}

/** The last known members are not enough. After a restore from backup, the old pods would form a second cluster. */
function listedNow({ member }: MemberStep, { context: { raft } }: ScalingContext): Refusal | undefined {
  const isListed = raft.configuration.some(({ id }) => id === member.target.id);
  return isListed ? undefined : waiting('No pod that responds lists the member.');
}

function setNotDeleting(_: MemberStep, { set }: ScalingContext): Refusal | undefined {
  return set.deleting ? waiting('The StatefulSet is being deleted.') : undefined;
}

function notDecommissioned({ member }: MemberStep): Refusal | undefined {
  return member.target.decommission === 'open' ? waiting('The member is listed in spec.decommission.') : undefined;
}

/** A learner that was added ahead of its pod belongs to an ordinary step up. */
function notNewLearner({ member }: MemberStep, scaling: ScalingContext): Refusal | undefined {
  return member.suffrage !== 'Voter' && neverRan(member, scaling) ? waiting('The member is a new learner.') : undefined;
}

/** Where a member id belongs to a volume, a pod with an empty one cannot start, or rejoins without acknowledged writes. */
function volumeRetained({ member }: MemberStep, scaling: ScalingContext): Refusal | undefined {
  const { set, context } = scaling;
  const { facts, settings } = context;
  const isLost = ['deleted', 'replaced'].includes(volumeOf(member.target, outageStart(facts), facts, settings));
  const isRetained = set.claims.length > 0 && set.deletesClaims !== true && !isLost;
  if (isRetained || !context.traits.idBoundToVolume || neverRan(member, scaling)) return undefined;
  return waiting('The volume of the member was deleted or replaced.');
}

function neverRan({ target }: Assessment, { context: { raft } }: ScalingContext): boolean {
  return raft.configuration.some((member) => member.id === target.id && member.neverRan === true);
}
