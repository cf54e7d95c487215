import { deadlines } from '../../api/deadlines.ts';
import { clipped, limits } from '../../api/limits.ts';
import type { Wait } from '../../api/status-waits.ts';
import { parseTime } from '../../ports/wall-time.ts';
import { ordinalOfPod } from '../assess/absentees.ts';
import type { ClusterAssessment } from '../assess/assess.ts';
import type { Assessment } from '../assess/assessment.ts';
import { harmfulRequest } from '../assess/late-removal.ts';
import { isJoining } from '../assess/standings.ts';
import { isPlannedDeletion } from '../checks/delay-checks.ts';
import { podGone } from '../checks/kubernetes-checks.ts';
import { automatic, hourlyLimit } from '../checks/pace-checks.ts';
import { minVoters } from '../checks/store-checks.ts';
import { groupsToMove } from '../data/evacuation-checks.ts';
import { isDesired } from '../model/observation.ts';
import type { PodFacts } from '../model/observation.ts';
import { continueWait, countsFrom, storedWait } from '../model/wait.ts';
import type { Context } from '../state/context.ts';
import type { Target } from '../state/target.ts';
import { isStartPending } from '../views/cold-start.ts';
import { isHibernating } from '../views/hibernation.ts';
import { groupCountOf, holdingsOf } from '../views/replicas.ts';
import { ordinalIn } from '../views/responses.ts';
import { bypassedPods } from './disruption/budget/bypass.ts';
import type { GuardReport } from './disruption/guard-state.ts';
import type { ScalingPlan } from './scaling.ts';
import { lastPodOf } from './step/context.ts';

/** All unfinished work with its deadlines. Whether work exists follows from Kubernetes, so an outage does not hide it. */
export function waitsAfter(cluster: ClusterAssessment, scaling: ScalingPlan | undefined, guard: GuardReport): Wait[] {
  const { context, assessments } = cluster;
  if (isHibernating(context.facts, context.settings)) return [];
  if (isStartPending(context)) return [continueWait({ kind: 'Start' }, context)];
  const ofMembers = assessments.flatMap((member) => {
    const moving = evacuation(member.target, context);
    return [departure(member, moving, context), moving].filter((wait) => wait !== undefined);
  });
  const others = [request(context), resize(scaling, ofMembers, cluster), rollout(guard, context)];
  const all = [...ofMembers, ...others, ...replacements(cluster), ...joins(cluster)];
  return all.filter((wait) => wait !== undefined).slice(0, limits.waits);
}

/** A member that is to leave waits for its pod to be deleted, and then for its removal. */
function departure(assessment: Assessment, moving: Wait | undefined, context: Context): Wait | undefined {
  const { facts, settings, memory } = context;
  const { target, refusal } = assessment;
  const { id: member } = target;
  if (!mayLeave(assessment, context)) return undefined;
  const stored = storedWait('PodDeletion', facts, member) ?? storedWait('Removal', facts, member);
  if (!stored && refusal.verdict !== 'Waiting' && !memory.absenceTimers.has(target.absenceKey)) return undefined;
  const pod = target.pod === undefined ? 'absent' : facts.pods.get(target.pod);
  if (pod === undefined && stored) return stored;
  if (!target.formerDisk && podGone(target, context)) {
    const own = typeof pod === 'object' ? pod.graceEndsAt : undefined;
    // With OrderedReady, a pod is deleted only after those above it.
    const expectedUntil = (since: number) => (own === undefined ? gracePeriods(since, context) : [own]);
    return continueWait({ kind: 'PodDeletion', member, expectedUntil }, context);
  }
  const delay = isPlannedDeletion(target, context) ? 0 : settings.delay;
  const expectedUntil = (since: number) => [
    since + delay,
    ...endOfHourlyLimit(target, since, context),
    ...(moving ? [countsFrom('Evacuation', moving)] : []),
  ];
  // Decommissioning a member starts its delay again.
  const goal = `delay ${settings.delay / 1000}s${target.decommission === 'open' ? ', decommissioned' : ''}`;
  const isHeld = isInOutage(context) || awaitsUser(assessment, context);
  return continueWait({ kind: 'Removal', member, goal, isHeld, delay, expectedUntil }, context);
}

/** The last two checks are repeated here, because the fresh silence after an election hides their verdict. */
function awaitsUser({ target, refusal: { verdict, reason } }: Assessment, context: Context): boolean {
  if (verdict === 'Blocked' && (reason === 'DataAtRisk' || !deadlines[reason].includes('Removal'))) return true;
  return [minVoters, automatic].some((check) => check(target, context) !== undefined);
}

function isInOutage({ state }: Context): boolean {
  return state.leader === undefined;
}

function mayLeave({ target, live }: Assessment, { facts }: Context): boolean {
  if (isDesired(target.podOrdinal, facts)) return target.formerDisk !== undefined && !live;
  return target.podOrdinal !== undefined || target.decommission === 'open';
}

/** Begins with the first request or move. Until then, the removal or the scaling step has the deadline. */
function evacuation(target: Target, context: Context): Wait | undefined {
  const { id: member } = target;
  const { facts, memory, state } = context;
  const stored = storedWait('Evacuation', facts, member);
  if (!state.leader) return stored && continueWait({ kind: 'Evacuation', member, isHeld: true }, context);
  const tracked = memory.evacuations?.get(member);
  if (!tracked) return undefined;
  const holdings = holdingsOf(member, facts);
  const isMoving = holdings.kind === 'known' && holdings.groups.length > groupsToMove(target, context).length;
  if (!stored && !tracked.wasRequested && !isMoving) return undefined;
  return continueWait({ kind: 'Evacuation', member, remaining: groupCountOf(member, facts) }, context);
}

/** A request that has expired without a verified result. Its member may no longer be listed. */
function request(context: Context): Wait | undefined {
  const { removalProgress: progress, facts } = context;
  // A new operator process waits for the request to expire again.
  const isOpen = progress.kind === 'inFlight' && (progress.overdue || storedWait('Request', facts) !== undefined);
  if (!isOpen && !harmfulRequest(context)) return undefined;
  return continueWait({ kind: 'Request', isHeld: isInOutage(context) }, context);
}

function resize(
  scaling: ScalingPlan | undefined,
  ofMembers: readonly Wait[],
  { context, assessments }: ClusterAssessment,
): Wait | undefined {
  const { facts, settings } = context;
  const { size } = settings;
  if (!size || !scaling || scaling.finding.status === 'True' || scaling.finding.reason === 'ScalingOverruled')
    return undefined;
  const work = {
    kind: 'Scaling',
    goal: `generation ${facts.cluster.generation}`,
    isHeld: isInOutage(context),
  } as const;
  const set = facts.sets.get(size.set);
  if (typeof set !== 'object') return continueWait(work, context);
  const leaving = size.replicas < set.replicas && assessments.find(({ target }) => target.pod === lastPodOf(set));
  const expectedUntil = (since: number) => [
    ...gracePeriods(since, context),
    ...(leaving ? endOfHourlyLimit(leaving.target, since, context) : []),
    ...ofMembers.flatMap((wait) => progressOf(wait, context)),
  ];
  return continueWait({ ...work, remaining: Math.abs(size.replicas - set.replicas), expectedUntil }, context);
}

/** A learner that never starts is added and removed again and again, which is no progress. */
function progressOf(wait: Wait, { raft }: Context): readonly number[] {
  const { kind, member } = wait;
  const hasRun = raft.configuration.some(({ id, neverRan }) => id === member && neverRan !== true);
  return hasRun && (kind === 'Removal' || kind === 'Evacuation') ? [countsFrom(kind, wait)] : [];
}

/** A rollout that the guard holds. The others are the concern of Kubernetes. */
function rollout({ status }: GuardReport, context: Context): Wait | undefined {
  const { rollouts = [] } = status ?? {};
  if (rollouts.length === 0 || bypassedPods(context).length > 0) return undefined;
  const outdated = podsIn(context).filter((pod) =>
    rollouts.some((each) => ordinalIn(each.statefulSet, pod.name) !== undefined && pod.revision !== each.revision),
  );
  const goal = clipped(rollouts.map(({ revision }) => revision).join());
  const expectedUntil = (since: number) => gracePeriods(since, context);
  const isHeld = isInOutage(context);
  return continueWait({ kind: 'Rollout', goal, isHeld, remaining: outdated.length, expectedUntil }, context);
}

/**
 * One for each pod that `kubectl raft replace` holds. Where members have to be added, it lasts until the new pod has a vote,
 * because nothing else tells its learner from one that a user wants.
 */
function replacements({ context, assessments }: ClusterAssessment): readonly Wait[] {
  const { facts, settings, traits } = context;
  const held = podsIn(context).filter(({ name, isBeingReplaced }) => isBeingReplaced && ordinalOfPod(name, settings));
  const names = held.map(({ name }) => name).toSorted();
  const joining = (facts.cluster.status.waits ?? [])
    .flatMap(({ kind, member }) => (kind === 'Replacement' && traits.joining ? String(member) : []))
    .filter((pod) => isDesired(ordinalOfPod(pod, settings), facts))
    .filter(
      (pod) => !assessments.some(({ target, suffrage, live }) => target.pod === pod && suffrage === 'Voter' && live),
    );
  // A pod can be held until those before it are replaced, so their progress counts for it.
  const goal = clipped(`held: ${names.join() || 'none'}`);
  const expectedUntil = () => held.flatMap(({ graceEndsAt }) => graceEndsAt ?? []);
  return [...new Set([...names, ...joining])]
    .toSorted()
    .map((member) => continueWait({ kind: 'Replacement', member, goal, expectedUntil }, context));
}

/** Each desired pod waits to be created, and then to become a full member. Only a leader can show that it is not one. */
function joins({ context, standings }: ClusterAssessment): readonly Wait[] {
  const { facts } = context;
  const isHeld = isInOutage(context);
  const waits: Wait[] = [];
  let uncreated = 0;
  for (const [member, standing] of standings.pods) {
    const isAbsent = standing === 'Queued' || standing === 'Uncreated';
    uncreated = isAbsent ? uncreated + 1 : 0;
    // A pod that is reported as missing keeps its wait, so that a restart does not make it new.
    const continues = (isJoining(standing) || standing === 'Missing') && storedWait('Join', facts, member);
    if (!continues && (isHeld || !isJoining(standing))) continue;
    waits.push(continueWait({ kind: 'Join', member, isHeld, remaining: uncreated }, context));
    if (standing === 'Uncreated' || (isAbsent && storedWait('PodCreation', facts, member)))
      waits.push(continueWait({ kind: 'PodCreation', member }, context));
  }
  return waits;
}

/** Only of pods that are older than the wait, so that a pod that is deleted again and again counts once. */
function gracePeriods(since: number, context: Context): readonly number[] {
  return podsIn(context).flatMap(({ graceEndsAt, createdAt = since }) =>
    createdAt <= since ? (graceEndsAt ?? []) : [],
  );
}

function podsIn({ facts }: Context): readonly PodFacts[] {
  return [...facts.pods.values()].filter((pod) => pod !== 'absent');
}

/** Failed requests count against the limit too, and would postpone the deadline forever. */
function endOfHourlyLimit(target: Target, since: number, context: Context): readonly number[] {
  const { facts, now } = context;
  const { removal, removals = [] } = facts.cluster.status;
  const failed = removals.filter(
    ({ member, result, startedAt }) =>
      member === target.id && result === 'NotRemoved' && Number(parseTime(startedAt)) >= since,
  );
  const until = failed.length > 0 || removal ? undefined : hourlyLimit(target, context)?.until;
  return until === undefined ? [] : [Math.round(now.wall + until - now.monotonic)];
}
