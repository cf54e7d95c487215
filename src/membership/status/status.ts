import { clipped, limits } from '../../api/limits.ts';
import type { RaftClusterStatus } from '../../api/raftcluster.ts';
import { formatMilliTime } from '../../ports/wall-time.ts';
import type { ClusterAssessment } from '../assess/assess.ts';
import type { Assessment } from '../assess/assessment.ts';
import { memberAdvice } from '../assess/member-advice.ts';
import { describeVerdict } from '../assess/member-assessment.ts';
import { liveMembers, whyNotLive } from '../assess/member-liveness.ts';
import { disksAfter } from '../assess/storage.ts';
import { departureId } from '../checks/data-checks.ts';
import { knownMembers, matchesEntry, nameOf, podOrdinalOf } from '../model/identity.ts';
import { podName } from '../model/observation.ts';
import type { Facts } from '../model/observation.ts';
import type { FinishedRemoval } from '../model/records.ts';
import type { Settings } from '../model/settings.ts';
import type { GuardReport } from '../plan/disruption/guard-state.ts';
import type { ScalingPlan } from '../plan/scaling.ts';
import type { Context } from '../state/context.ts';
import { trimRemovals, withLateRemovals } from '../state/removal-history.ts';
import { isVerified } from '../state/removal-progress.ts';
import { dataCheckAfter } from '../views/history.ts';
import { faultTolerance } from '../views/quorum.ts';
import type { RaftState } from '../views/raft-state.ts';
import { renderConditions } from './conditions/conditions.ts';

/** The whole new status, without the record of an action that is yet to begin. */
export function renderStatus(
  context: Context,
  { assessments, absentees, setRows }: ClusterAssessment,
  scaling: ScalingPlan | undefined,
  guard: GuardReport,
): RaftClusterStatus {
  const { cluster } = context.facts;
  return {
    observedGeneration: cluster.generation,
    ...handled(cluster),
    ...counts(context),
    ...leadershipAfter(context),
    members: assessments.map((assessment) => rowOf(assessment, context)),
    statefulSets: setRows.map(({ row }) => row),
    absentees: absentees
      .slice(0, limits.absentees)
      .map(({ pod, why, message }) => ({ pod, why, message: clipped(message) })),
    decommissioned: decommissionedAfter(context),
    ...sizeAfter(context, scaling),
    ...(guard.status && { disruptionGuard: guard.status }),
    ...disksAfter(context),
    ...dataCheckAfter(context.facts, context.settings, context.raft, context.state.problem),
    ...recordsAfter(context),
    conditions: renderConditions({ context, assessments, absentees, setRows, scaling }, guard.finding),
  };
}

/** Whoever asked for a look sees that it was done. */
export function handled({ requestedAt, status }: Facts['cluster']): Pick<RaftClusterStatus, 'lastHandledReconcileAt'> {
  const lastHandledReconcileAt = requestedAt ?? status.lastHandledReconcileAt;
  return lastHandledReconcileAt === undefined ? {} : { lastHandledReconcileAt };
}

/** The last leader's, also while there is none: by them the next leader is known to lead the same history. */
function leadershipAfter({ state: { leader }, facts }: Context): Pick<RaftClusterStatus, 'term' | 'leaderPodUid'> {
  const { term = '0', leaderPodUid } = facts.cluster.status;
  if (leader) return leader.view.term > 0n ? { term: String(leader.view.term), leaderPodUid: leader.podUid } : {};
  return BigInt(term) > 0n ? { term, ...(leaderPodUid !== undefined && { leaderPodUid }) } : {};
}

/** Numbers that are known. Without a proven leader nobody knows who lives, unless it is proven that there is none. */
function counts(context: Context): RaftClusterStatus {
  const { raft, state, facts } = context;
  const { voters, quorum, liveVoters, configuration } = raft;
  if (voters.length === 0) {
    const { voters: known, quorum: needed } = facts.cluster.status;
    return { ...(known !== undefined && { voters: known }), ...(needed !== undefined && { quorum: needed }) };
  }
  if (state.leader) {
    const { memberId } = state.leader.view;
    const tolerance = faultTolerance(voters.length, liveVoters.length);
    return {
      // The first that people look at: where an id says nothing, whose pod it is does.
      leader: nameOf(memberId, configuration),
      voters: voters.length,
      liveVoters: liveVoters.length,
      quorum,
      faultTolerance: tolerance,
    };
  }
  if (state.quorumHealthy !== 'False') return { voters: voters.length, quorum };
  const live = liveMembers(context);
  const responding = voters.filter((id) => live.has(id)).length;
  return {
    voters: voters.length,
    liveVoters: responding,
    quorum,
    faultTolerance: Math.min(faultTolerance(voters.length, responding), 0),
  };
}

/** The removal in flight, those that are finished, and the clean-ups: what the next pass relies on (removal rule §4). */
export function recordsAfter(
  context: Context,
): Pick<RaftClusterStatus, 'removal' | 'removals' | 'pendingRemovals' | 'leftovers'> {
  const { facts, settings, raft, state, removalProgress, pendingRemovals, now } = context;
  const { leftovers = [] } = facts.cluster.status;
  const removals = withLateRemovals(context);
  const removal = removalProgress.kind === 'inFlight' ? removalProgress.record : undefined;
  const finished =
    removalProgress.kind === 'removed' || removalProgress.kind === 'notRemoved' ? [removalProgress.finished] : [];
  const cleaned =
    removalProgress.kind === 'cleanedUp'
      ? [{ id: removalProgress.record.member, cleanedAt: formatMilliTime(now.wall) }]
      : [];
  const isMember = (id: string) =>
    state.committed !== undefined && raft.configuration.some((member) => member.id === id);
  return {
    ...(removal && { removal }),
    ...(pendingRemovals.length > 0 && { pendingRemovals: [...pendingRemovals] }),
    removals: trimRemovals(
      [...removals.map((known) => withoutReusedPod(known, raft, settings)), ...finished],
      now.wall,
    ),
    // Of an id that is a member again nothing is left over.
    leftovers: [...leftovers.filter(({ id }) => id !== cleaned[0]?.id), ...cleaned].filter(({ id }) => !isMember(id)),
  };
}

/** Once a new member has run in the pod, what it holds is not that of the removed one any more. */
function withoutReusedPod(removal: FinishedRemoval, { configuration }: RaftState, settings: Settings): FinishedRemoval {
  const { pod, ...rest } = removal;
  const isTaken = configuration.some(({ id, name, neverRan = false }) => {
    const podOrdinal = podOrdinalOf(name, settings);
    return (
      !neverRan &&
      id !== removal.member &&
      podOrdinal !== undefined &&
      podName(podOrdinal.set, podOrdinal.ordinal) === pod
    );
  });
  return isTaken ? rest : removal;
}

/** What autoscalers read, and what the next step goes by; nothing where nobody wants a size. */
function sizeAfter(
  { facts, settings: { size } }: Context,
  scaling: ScalingPlan | undefined,
): Partial<Pick<RaftClusterStatus, 'replicas' | 'selector' | 'scaling'>> {
  const set = size && facts.sets.get(size.set);
  if (!scaling) return {};
  const { replicas, selector } = facts.cluster.status;
  return {
    ...(typeof set === 'object'
      ? { replicas: set.statusReplicas, selector: set.selector.length > limits.selector ? '' : set.selector }
      : { ...(replicas !== undefined && { replicas }), ...(selector !== undefined && { selector }) }),
    ...(scaling.record && { scaling: scaling.record }),
  };
}

/** An entry is honoured once its id is proven to be no member; it is forgotten when it leaves the spec. */
function decommissionedAfter({ facts, settings, raft, state, removalProgress }: Context): string[] {
  const before = facts.cluster.status.decommissioned ?? [];
  const removing = knownMembers(facts, []).filter(
    ({ id }) => removalProgress.kind === 'inFlight' && removalProgress.record.member === id,
  );
  const isFinished = (entry: string) =>
    state.committed !== undefined &&
    !isVerified(removalProgress) &&
    ![...raft.configuration, ...removing].some((member) => matchesEntry(entry, member));
  return settings.decommission.filter((entry) => before.includes(entry) || isFinished(entry));
}

export type MemberRow = NonNullable<RaftClusterStatus['members']>[number];

function rowOf(assessment: Assessment, context: Context): MemberRow {
  const { target, suffrage, refusal, live, since, removableAt } = assessment;
  const departure = departureId(target, context);
  const version = context.raft.views.find(({ view }) => view.memberId === target.id)?.view.version;
  return {
    id: target.id,
    ...(target.name !== target.id && target.name !== '' && { name: target.name }),
    suffrage,
    ...(target.podOrdinal && { statefulSet: target.podOrdinal.set, ordinal: target.podOrdinal.ordinal }),
    live,
    ...(version !== undefined && { version }),
    verdict: refusal.verdict,
    reason: refusal.reason,
    since,
    ...(removableAt !== undefined && { removableAt }),
    ...(departure !== undefined && { departure }),
    message: clipped(messageOf(assessment, context)),
  };
}

/** Of a member that stays because its pod is wanted: also why it is of no use as it is, and what would cure it. */
function messageOf(assessment: Assessment, context: Context): string {
  const { target, suffrage, refusal } = assessment;
  const { verdict, reason } = refusal;
  // Who settles says so the same way each time: `removableAt` stands beside it, and events count the repeats.
  const message = reason === 'Settling' ? refusal.message : describeVerdict(assessment);
  const why = verdict === 'Keep' ? whyNotLive({ ...target, suffrage }, context) : undefined;
  return [message, why && `The member ${why}.`, memberAdvice(assessment, context)].filter(Boolean).join(' ');
}
