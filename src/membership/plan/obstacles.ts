import { labelOf } from '../../api/label.ts';
import { dataRisk } from '../checks/data-checks.ts';
import { hasLostDisk } from '../checks/disk-checks.ts';
import { conflictIn } from '../checks/identity-checks.ts';
import { formatMilliTime } from '../../ports/wall-time.ts';
import { budget, quietness } from '../checks/pace-checks.ts';
import type { Target } from '../state/target.ts';
import { podName } from '../model/observation.ts';
import type { SetFacts } from '../model/observation.ts';
import type { MemberSet } from '../model/settings.ts';
import { knownSet } from '../assess/min-safe-replicas/margin.ts';
import { rollingIn } from '../assess/min-safe-replicas/rolling.ts';
import { isShrinking } from '../assess/min-safe-replicas/scale-down.ts';
import { isToReturn } from '../assess/not-live.ts';
import { outlookOf } from '../assess/member-assessment.ts';
import { quorum } from '../views/quorum.ts';
import { leavingPod } from '../state/leaving.ts';
import { staysOut } from './removed-members.ts';
import type { SizeRecord } from '../model/records.ts';
import type { Assessment } from '../assess/assessment.ts';
import type { ClusterAssessment } from '../assess/assess.ts';

/** Why a step is not taken now. */
export interface Obstacle {
  readonly message: string;
  /** It does not pass by itself: a person has to change something. */
  readonly isLasting?: boolean;
  /** When time alone may end it, monotonic milliseconds. */
  readonly until?: number | undefined;
}

export interface Scene extends ClusterAssessment {
  /** The identity of this process, as records name it. */
  readonly holder: string;
  readonly set: SetFacts;
  readonly target: MemberSet;
  readonly record: SizeRecord;
}

/** Of how many pods of the set there are to be how many. */
export interface Change {
  readonly from: number;
  readonly to: number;
}

type Rule = (change: Change, scene: Scene) => Obstacle | undefined;

/** What holds up any step, then what holds up one of its direction; the first counts. */
export function obstacleTo(change: Change, scene: Scene): Obstacle | undefined {
  const own = change.to < change.from ? [sparable, dataKept, leaderKept, affordable] : [allLive, quorumAfterwards];
  return first([permitted, alone, led, quiet, nobodyLeaves, setsAtRest, disksKept, ...own], change, scene);
}

/** What holds up a place for a pod that is wanted already, or its vote. */
export function obstacleToAdmission(change: Change, scene: Scene): Obstacle | undefined {
  return first([permitted, alone, quiet, nobodyLeaves, setsAtRest, disksKept, quorumAfterwards], change, scene);
}

/** What holds up a request to take a place back. */
export function obstacleToRequest(change: Change, scene: Scene): Obstacle | undefined {
  return first([permitted, alone, led, quiet], change, scene);
}

/** What keeps the set from being lowered although its last pod may go. */
export function obstacleToLowering(change: Change, scene: Scene): Obstacle | undefined {
  return first([floorKept, floorTold, returnAwaited], change, scene);
}

/** What a set that has its size still lacks. */
export function whatIsMissing(scene: Scene): Obstacle | undefined {
  const { replicas } = scene.set;
  return first([led, nobodyLeaves, allLive], { from: replicas, to: replicas }, scene);
}

function first(rules: readonly Rule[], change: Change, scene: Scene): Obstacle | undefined {
  for (const rule of rules) {
    const obstacle = rule(change, scene);
    if (obstacle) return obstacle;
  }
  return undefined;
}

function permitted({ to }: Change, { context: { facts, settings, memory, now } }: Scene): Obstacle | undefined {
  if (facts.cluster.deleting) return { message: 'The RaftCluster is being deleted.', isLasting: true };
  if (!settings.automatic) return { message: 'spec.removal.mode is Observe.', isLasting: true };
  const { refusedStep: refused } = memory;
  return refused?.to === to && refused.until > now.monotonic ? { isLasting: true, ...refused } : undefined;
}

/** Two RaftClusters that want one set to have two sizes would never end. */
function alone(_: Change, { context: { facts, settings } }: Scene): Obstacle | undefined {
  const message = conflictIn(facts, settings);
  return message === undefined ? undefined : { message, isLasting: true };
}

function led(_: Change, { context: { state } }: Scene): Obstacle | undefined {
  const problem = state.problem ?? state.disagreement;
  return problem && { message: problem.message };
}

function quiet(_: Change, { context }: Scene): Obstacle | undefined {
  const refusal = quietness(context);
  return refusal && { message: refusal.message, until: refusal.until };
}

/** One at a time: a vote that is to go counts until it is gone. */
export function nobodyLeaves({ from, to }: Change, { assessments, next, set, context }: Scene): Obstacle | undefined {
  const { facts, settings, judgement } = context;
  if (next?.kind === 'leftover') return { message: `What the store still keeps of ${next.id} is cleaned up first.` };
  // The pod that this step makes has its place already.
  const coming = to > from && settings.size?.addsMembers === true ? podName(set.name, set.start + from) : undefined;
  const places = judgement.configuration.filter(({ neverRan, suffrage }) => neverRan === true && suffrage !== 'Voter');
  const isComing = ({ id, pod }: Target) => pod === coming && places.some((place) => place.id === id);
  const leaving = assessments.find(
    ({ target, refusal: { verdict } }) =>
      (verdict === 'Waiting' || verdict === 'Removing') &&
      !isToReturn(target, { facts, settings }) &&
      !isComing(target),
  );
  return leaving && { message: `${labelOf(leaving.target)} is still a member: ${outlookOf(leaving)}` };
}

/** The sets stand still, as the caches and the StatefulSet controller know them. */
function setsAtRest(_: Change, { context }: Scene): Obstacle | undefined {
  const { facts, settings, trust } = context;
  for (const target of settings.targets) {
    const set = knownSet(target, facts);
    if (!set || set.deleting) return { message: `StatefulSet ${target.set} does not exist, or is being deleted.` };
    const isSeen = set.observedGeneration >= set.generation && trust.get(set.name)?.uid === set.uid;
    // A pod that cannot start any more holds up a rolling update for ever, unless it goes.
    const isRolling = rollingIn(set, facts.pods) > 0 && lastPodOf(set) !== leavingPod(facts, settings);
    if (!isSeen || isShrinking(set, facts.pods) || isRolling)
      return { message: `StatefulSet ${set.name} does not stand still yet.` };
  }
  return undefined;
}

/** A member that may come back with an empty disk must meet no change that it could decide. */
function disksKept(_: Change, { assessments, context }: Scene): Obstacle | undefined {
  const lost = assessments.find(
    ({ target, refusal: { reason } }) => reason === 'MayHaveLostDisk' || hasLostDisk(target, context),
  );
  return lost && { message: `${labelOf(lost.target)} may have lost its disk: ${lost.refusal.message}` };
}

/** The member of the set's last pod, if it is one; of several with its name the one that lives. */
export function lastMember({ set, assessments }: Pick<Scene, 'set' | 'assessments'>): Assessment | undefined {
  const own = assessments.filter(({ target: { place } }) => {
    return place?.set === set.name && podName(place.set, place.ordinal) === lastPodOf(set);
  });
  return own.find(({ live }) => live) ?? own[0];
}

export function lastPodOf({ name, start, replicas }: SetFacts): string {
  return podName(name, start + replicas - 1);
}

/** What no other moment would change: the pod may never go, or too few voters would be left. */
function sparable(_: Change, scene: Scene): Obstacle | undefined {
  const { set, target, context } = scene;
  const { settings, judgement } = context;
  const lasting = (message: string): Obstacle => ({ message, isLasting: true });
  const { length: voters } = judgement.voters;
  // The floor keeps every pod then.
  if (voters < settings.minVoters)
    return lasting(`There are ${voters} voters; spec.removal.minVoters is ${settings.minVoters}.`);
  const voter = lastMember(scene);
  if (voter?.suffrage !== 'Voter') return undefined;
  const who = labelOf(voter.target);
  const left = voters - 1;
  if (target.protectedOrdinals.has(set.start + set.replicas - 1))
    return lasting(`${who} is protected (spec.members[].protectedOrdinals).`);
  if (left < settings.minVoters)
    return lasting(`Without ${who}, ${left} voters are left; spec.removal.minVoters is ${settings.minVoters}.`);
  return undefined;
}

/** A step down whose removal would be blocked must not start. */
function dataKept(_: Change, { set, context }: Scene): Obstacle | undefined {
  const cause = dataRisk(context);
  if (cause === undefined) return undefined;
  return { message: `Removing ${lastPodOf(set)} could destroy the data it holds: ${cause}.`, isLasting: true };
}

/** Before its pod or after it, the vote has to go soon: a dead one would count until the budget lets it go. */
function affordable(_: Change, scene: Scene): Obstacle | undefined {
  const member = lastMember(scene);
  const refusal = member && budget(member.target, scene.context);
  return refusal && { message: refusal.message, until: refusal.until };
}

/**
 * Where an id belongs to a disk, a leader that goes may let a member in that has lost its own, under its old id, and what was
 * acknowledged is lost: nobody may be missing then.
 */
function leaderKept(change: Change, scene: Scene): Obstacle | undefined {
  const { traits, judgement } = scene.context;
  const isLeader = judgement.leader?.view.memberId === lastMember(scene)?.target.id;
  return traits.lostDisk && isLeader ? allLive(change, scene) : undefined;
}

/** The floor that is published for others holds for the operator, too. */
function floorKept({ to }: Change, { set, setRows }: Scene): Obstacle | undefined {
  const isKept = setRows.some(({ row }) => row.name === set.name && to >= row.minSafeReplicas);
  return isKept ? undefined : { message: 'Too few voters are live for one to go.' };
}

/** The guard judges the operator, too, and by what it has been told. Milliseconds until it has heard. */
const hearsay = 100;

function floorTold({ to }: Change, { set, context }: Scene): Obstacle | undefined {
  const { facts, settings, now } = context;
  const told = facts.cluster.status.statefulSets?.find(({ name }) => name === set.name);
  if (leavingPod(facts, settings) === undefined || !told || told.minSafeReplicas <= to) return undefined;
  return { message: 'That its last pod can be spared is published first.', until: now.monotonic + hearsay };
}

/** A pod whose vote is gone, and that has not started again after so long, is waited for no more. Milliseconds. */
const returnPatience = 60_000;
const returnPoll = 1000;

/** Whoever wants a single voter needs to know of the last two what only a pod that starts again can show. */
function returnAwaited(_: Change, { set, record, context }: Scene): Obstacle | undefined {
  const { facts, settings, memory, now } = context;
  const pod = leavingPod(facts, settings);
  if (pod === undefined || settings.size?.replicas !== 1 || staysOut(pod, record, context) !== undefined)
    return undefined;
  const from = formatMilliTime(now.wall - returnPatience);
  const isRecent = facts.cluster.status.removals?.some((removal) => removal.pod === pod && removal.finishedAt > from);
  if (memory.watched?.startedAt === undefined || !isRecent) return undefined;
  const message = `${lastPodOf(set)} is a member no more; whether it stays so shows when it has started again.`;
  return { message, until: now.monotonic + returnPoll };
}

/** Every pod that is wanted is a live member before another one is. */
export function allLive(
  _: Change,
  { context: { facts, settings }, assessments, absentees }: Scene,
): Obstacle | undefined {
  const live = new Set(
    assessments.flatMap(({ live: isLive, target: { pod } }) => (isLive && pod !== undefined ? pod : [])),
  );
  for (const target of settings.targets) {
    const set = knownSet(target, facts);
    for (let ordinal = set?.start ?? 0; set && ordinal < set.start + set.replicas; ordinal++) {
      const pod = podName(set.name, ordinal);
      if (live.has(pod)) continue;
      const why = absentees.find((absentee) => absentee.pod === pod)?.message;
      return { message: `${pod} is no live member yet.${why === undefined ? '' : ` ${why}`}` };
    }
  }
  return undefined;
}

/** A new voter counts before it is live. Of one voter that cannot be had: until the second is live, neither may fail. */
function quorumAfterwards(_: Change, { context: { judgement } }: Scene): Obstacle | undefined {
  const { voters, liveVoters } = judgement;
  if (voters.length === 1 || liveVoters.length >= quorum(voters.length + 1)) return undefined;
  return { message: 'Too few voters are live for another one to join.' };
}
