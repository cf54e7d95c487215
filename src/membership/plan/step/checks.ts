import { sentences, text } from '../../../api/advice/text.ts';
import { labelOf } from '../../../api/text.ts';
import { describePending, harmfulRequest } from '../../assess/late-removal.ts';
import { describeVerdict } from '../../assess/member-assessment.ts';
import { isExpectedBack } from '../../assess/member-liveness.ts';
import { isShrinking, knownSet, rollingIn } from '../../assess/min-safe-replicas.ts';
import { hasLostDisk } from '../../checks/disk-checks.ts';
import { conflictIn } from '../../checks/identity-checks.ts';
import { hourlyLimit, waitForInFlight } from '../../checks/pace-checks.ts';
import { leaderAccepts } from '../../checks/store-checks.ts';
import { dataPolicyOf } from '../../data/policies.ts';
import { versionRemoves } from '../../data/replica-risk.ts';
import type { Refusal } from '../../model/check.ts';
import { symptom } from '../../model/explanation.ts';
import type { Explanation } from '../../model/explanation.ts';
import { desiredPodsOf } from '../../model/observation.ts';
import type { SetFacts } from '../../model/observation.ts';
import { leavingPod } from '../../state/planned-removal.ts';
import type { Target } from '../../state/target.ts';
import { quorumOf } from '../../views/quorum.ts';
import { blocked, fromRemoval, lastMember, lastPodOf, nextPodOf, podsNotLive, waiting } from './context.ts';
import type { ScalingContext, ScalingStep, StepChecks } from './context.ts';

/** The operator is allowed to act. Every action begins with these. */
export const permissionChecks = [
  ['notDeleting', notDeleting],
  ['automatic', automatic],
  ['notRefused', notRefused],
  ['soleOwner', soleOwner],
] as const satisfies StepChecks;

/** Nothing else is changing the cluster. */
export const stabilityChecks = [
  ['nothingInFlight', nothingInFlight],
  ['noPendingRemoval', noPendingRemoval],
  ['setsStable', setsStable],
  ['noLostDisk', noLostDisk],
] as const satisfies StepChecks;

function notDeleting(_: ScalingStep, { context: { facts } }: ScalingContext): Refusal | undefined {
  return facts.cluster.deleting ? blocked('The RaftCluster is being deleted.') : undefined;
}

function automatic(_: ScalingStep, { context: { settings } }: ScalingContext): Refusal | undefined {
  return settings.automatic
    ? undefined
    : blocked(sentences('spec.removal.mode is Observe.', symptom({ kind: 'ScalingObserved' })));
}

/** The API server or the store did not refuse this step a moment ago. */
function notRefused({ to }: ScalingStep, { context: { memory, now } }: ScalingContext): Refusal | undefined {
  const { refusedStep: refused } = memory;
  if (refused?.to !== to || refused.until <= now.monotonic) return undefined;
  return (refused.isLasting === false ? waiting : blocked)(refused.message, refused.until);
}

/** Two RaftClusters with different sizes for one StatefulSet would scale it back and forth forever. */
function soleOwner(_: ScalingStep, { context: { facts, settings } }: ScalingContext): Refusal | undefined {
  const message = conflictIn(facts, settings);
  return message === undefined ? undefined : blocked(message);
}

export function leaderVerified(_: ScalingStep, { context: { state } }: ScalingContext): Refusal | undefined {
  const problem = state.problem ?? state.disagreement;
  return problem && waiting(problem.message);
}

export function nothingInFlight(_: ScalingStep, { context }: ScalingContext): Refusal | undefined {
  return fromRemoval(waitForInFlight(context));
}

/** One change at a time: a member that is to be removed counts until it is gone. */
export function noPendingRemoval({ to }: ScalingStep, scaling: ScalingContext): Refusal | undefined {
  const { assessments, next, set, context } = scaling;
  const { facts, settings, raft } = context;
  if (next?.kind === 'leftover') return waiting(`The store's leftover records of ${next.id} must be cleaned up first.`);
  // The learner that was added for the pod of this step has no pod yet, and is not leaving.
  const coming = to > set.replicas && settings.size?.addsMembers === true ? nextPodOf(set) : undefined;
  const learners = raft.configuration.filter(({ neverRan, suffrage }) => neverRan === true && suffrage !== 'Voter');
  const isComing = ({ id, pod }: Target) => pod === coming && learners.some((learner) => learner.id === id);
  const leaving = assessments.find(
    ({ target, refusal: { verdict } }) =>
      (verdict === 'Waiting' || verdict === 'Removing') &&
      !isExpectedBack(target, { facts, settings }) &&
      !isComing(target),
  );
  return leaving && waiting(text`${labelOf(leaving.target)} is still a member. ${describeVerdict(leaving)}`);
}

/** With `addMembers` a pod cannot become a member by itself, and the operator adds none to a recreated StatefulSet. */
function notAccepted({ name }: SetFacts, { set, assessments, context }: ScalingContext): Refusal {
  const message = `StatefulSet ${name} was recreated, and is not scaled until each of its pods is a live member.`;
  const pods = desiredPodsOf(set);
  const outside = pods.find((pod) =>
    assessments.every((member) => member.target.pod !== pod || member.suffrage !== 'Voter'),
  );
  const isStuck = name === set.name && context.settings.size?.addsMembers === true && outside !== undefined;
  if (!isStuck) return waiting(message);
  return blocked(sentences(message, symptom({ kind: 'CannotAddMember', pod: outside, cause: 'SetRecreated' })));
}

/** No StatefulSet of the spec is shrinking or rolling, and its controller has observed its spec. */
function setsStable({ to }: ScalingStep, scaling: ScalingContext): Refusal | undefined {
  const { facts, settings, acceptedSets } = scaling.context;
  for (const target of settings.statefulSets) {
    const set = knownSet(target, facts);
    if (!set || set.deleting) return waiting(`StatefulSet ${target.set} does not exist or is being deleted.`);
    if (acceptedSets.get(set.name)?.uid !== set.uid) return notAccepted(set, scaling);
    const isSeen = set.observedGeneration >= set.generation;
    // A pod that is not a voter never becomes Ready. It holds up a rolling update until it is deleted, or added and
    // promoted.
    const unblocksRollout =
      lastPodOf(set) === leavingPod(facts, settings) || (set === scaling.set && to === set.replicas);
    const isRolling = rollingIn(set, facts, settings) > 0 && !unblocksRollout;
    const guarded = isRolling && settings.disruptionGuard?.rollouts === true && seeGuard;
    if (!isSeen || isShrinking(set, facts.pods) || isRolling)
      return waiting(sentences(`StatefulSet ${set.name} is still being updated.`, guarded, stuckSurplus(set, scaling)));
  }
  return undefined;
}

const seeGuard = 'The DisruptionGuarded condition says what its rollout waits for.';

/** With OrderedReady, a pod that can never join keeps the next one from being deleted. Empty if either is a member. */
function stuckSurplus(set: SetFacts, { assessments, context }: ScalingContext): Explanation {
  const { facts, state } = context;
  const [last, surplus] = [lastPodOf(set), nextPodOf(set)];
  const isLeftOut = (name: string) => {
    const pod = facts.pods.get(name);
    const isUnready = typeof pod === 'object' && !pod.terminating && pod.ready !== true;
    return isUnready && assessments.every(({ target }) => target.pod !== name);
  };
  if (set.isParallel === true || !state.committed || !isLeftOut(last) || !isLeftOut(surplus)) return '';
  return sentences(
    `With OrderedReady, pod ${surplus} is not deleted while pod ${last} is not Ready. Neither is a member.`,
    symptom({ kind: 'SurplusPodStuck', pod: surplus }),
  );
}

/** A member that may return with an empty disk must not get the deciding vote in any change. */
function noLostDisk(_: ScalingStep, { assessments, context }: ScalingContext): Refusal | undefined {
  const lost = assessments.find(
    ({ target, refusal: { reason } }) => reason === 'MayHaveLostDisk' || hasLostDisk(target, context),
  );
  return lost && waiting(`${labelOf(lost.target)} may have lost its volume. See its entry in status.members.`);
}

/** Every desired pod is a live member. */
export function allLive(_: ScalingStep, scaling: ScalingContext): Refusal | undefined {
  const [pod] = podsNotLive(scaling);
  if (pod === undefined) return undefined;
  const why = scaling.absentees.find((absentee) => absentee.pod === pod)?.message;
  return waiting(sentences(`Pod ${pod} is not a live member yet.`, why));
}

/** Quorum holds even if the new voter never starts. A single voter cannot meet that, so it is exempt. */
export function quorumAfterJoin(_: ScalingStep, { context: { raft } }: ScalingContext): Refusal | undefined {
  const { voters, liveVoters } = raft;
  const needed = quorumOf(voters.length + 1);
  if (voters.length === 1 || liveVoters.length >= needed) return undefined;
  return waiting(`Only ${liveVoters.length} of ${voters.length} voters are live. Adding a voter requires ${needed}.`);
}

/** Every action of a step down begins with these, whether it concerns the pod, its member or its leadership. */
export const stepDownChecks = [
  ...permissionChecks,
  ['leaderVerified', leaderVerified],
  ...stabilityChecks,
  ['minVotersMet', minVotersMet],
  ['unprotected', unprotected],
  ['minVotersKept', minVotersKept],
  ['removable', removable],
  ['dataKept', dataKept],
  ['leaderCanStop', leaderCanStop],
  ['hourlyLimit', withinHourlyLimit],
] as const satisfies StepChecks;

/** Below `minVoters`, `minSafeReplicas` keeps every pod, even that of a non-voter. */
function minVotersMet(_: ScalingStep, { context: { raft, settings } }: ScalingContext): Refusal | undefined {
  const { length: voters } = raft.voters;
  if (voters >= settings.minVoters) return undefined;
  return blocked(`The cluster has ${voters} voters, but spec.removal.minVoters is ${settings.minVoters}.`);
}

function unprotected({ to }: ScalingStep, scaling: ScalingContext): Refusal | undefined {
  const member = lastMember(scaling);
  if (!member || !scaling.memberSet.protectedOrdinals.has(scaling.set.start + to)) return undefined;
  return blocked(`${labelOf(member.target)} is protected (spec.members[].protectedOrdinals).`);
}

function minVotersKept(_: ScalingStep, scaling: ScalingContext): Refusal | undefined {
  const { raft, settings } = scaling.context;
  const member = lastMember(scaling);
  const left = raft.voters.length - 1;
  if (member?.suffrage !== 'Voter' || left >= settings.minVoters) return undefined;
  const label = labelOf(member.target);
  return blocked(`Removing ${label} would leave ${left} voters, but spec.removal.minVoters is ${settings.minVoters}.`);
}

/**
 * A store that evacuates must be able to remove the member afterwards. That takes a supported version, the permission,
 * and a list of all groups, without which those of a stopped member are unknown.
 */
function removable(_: ScalingStep, scaling: ScalingContext): Refusal | undefined {
  const { context } = scaling;
  const member = lastMember(scaling);
  const { evacuation } = dataPolicyOf(context);
  if (!member || !evacuation) return undefined;
  const refusal = fromRemoval(leaderAccepts(member.target, context) ?? versionRemoves(context));
  const unlisted = evacuation.refuseUnlisted(context);
  return refusal ?? (unlisted && (unlisted.verdict === 'Blocked' ? blocked : waiting)(unlisted.message));
}

/** A late request would drop the replicas that the member takes on after its return. */
export function noLateRemoval(_: ScalingStep, { context }: ScalingContext): Refusal | undefined {
  const request = harmfulRequest(context);
  return request && waiting(describePending(request, context));
}

/** A step down that would strand data, or whose removal would be blocked, must not start. */
function dataKept(_: ScalingStep, scaling: ScalingContext): Refusal | undefined {
  const member = lastMember(scaling);
  const risk = member && dataPolicyOf(scaling.context).scaleDownRisk(member.target, scaling.context);
  return risk === undefined ? undefined : blocked(sentences(risk, symptom({ kind: 'LastPodHoldsData' })));
}

/**
 * Where a member id belongs to a disk, a new leader may accept an empty member under its old id, which loses acknowledged
 * writes. So the leader is stopped only while no member is missing.
 */
function leaderCanStop(step: ScalingStep, scaling: ScalingContext): Refusal | undefined {
  const { traits, raft } = scaling.context;
  const isLeader = raft.leader?.view.memberId === lastMember(scaling)?.target.id;
  return traits.idBoundToVolume && isLeader ? allLive(step, scaling) : undefined;
}

/** The member must be removable right away. Otherwise it would count as a dead voter until the hourly limit allows. */
function withinHourlyLimit(_: ScalingStep, scaling: ScalingContext): Refusal | undefined {
  const member = lastMember(scaling);
  return member && fromRemoval(hourlyLimit(member.target, scaling.context));
}
