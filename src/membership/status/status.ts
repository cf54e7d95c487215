import { render } from '../../api/advice/message.ts';
import { domainTolerances, liveVotersIn, placementOf } from '../../api/failure-domains.ts';
import { clipped, limits } from '../../api/limits.ts';
import type { RaftClusterStatus } from '../../api/raftcluster.ts';
import { formatMilliTime } from '../../ports/wall-time.ts';
import type { ClusterAssessment } from '../assess/assess.ts';
import { deletionGuardAfter } from '../assess/deletion-guard.ts';
import { liveMembers } from '../assess/member-liveness.ts';
import { disksAfter } from '../assess/storage.ts';
import { dataPolicyOf } from '../data/policies.ts';
import { removalAccessError } from '../diagnose/conditions/health.ts';
import { diagnose } from '../diagnose/diagnose.ts';
import { withLook } from '../diagnose/pods/looks.ts';
import type { Diagnosis } from '../diagnose/diagnose.ts';
import { knownMembers, matchesEntry, nameOf, podOfMember } from '../model/identity.ts';
import type { Facts } from '../model/observation.ts';
import type { FinishedRemoval } from '../model/records.ts';
import type { Settings } from '../model/settings.ts';
import type { GuardReport } from '../plan/disruption/guard-state.ts';
import type { Plan } from '../plan/plan.ts';
import type { ScalingPlan } from '../plan/scaling.ts';
import type { Context } from '../state/context.ts';
import { copyCheckAfter } from '../state/copy-history.ts';
import { trimRemovals, withLateRemovals } from '../state/removal-history.ts';
import { isVerified } from '../state/removal-progress.ts';
import { lastingProblemOf } from '../state/replica-problems.ts';
import { silenceToStore } from '../state/silence-timers.ts';
import { coldStartAfter } from '../views/cold-start.ts';
import { dataCheckAfter } from '../views/history.ts';
import { faultTolerance } from '../views/quorum.ts';
import type { RaftState } from '../views/raft-state.ts';
import { selfReportOf } from '../views/self-report.ts';
import { renderConditions } from './conditions.ts';
import { findingsField } from './findings.ts';
import { renderSetRows } from './set-rows.ts';

/** The whole new status, without the record of an action that is yet to begin. */
export function renderStatus(
  context: Context,
  assessed: ClusterAssessment,
  { scaling, guard, waits }: Pick<Plan, 'scaling' | 'waits'> & { readonly guard: GuardReport },
): RaftClusterStatus {
  const { cluster } = context.facts;
  const accessError = removalAccessError(context);
  const deletionGuard = deletionGuardAfter(context);
  const diagnosis = diagnose({ ...assessed, context, scaling, guard, waits });
  const members = diagnosis.members.map((member) => rowOf(member, context));
  const known = counts(context);
  return {
    observedGeneration: cluster.generation,
    ...handled(cluster),
    ...known,
    ...domainTolerances(liveVotersIn({ leader: known.leader, members }), context.raft.quorum),
    ...leadershipAfter(context),
    members,
    statefulSets: renderSetRows(assessed),
    absentees: diagnosis.absentees.slice(0, limits.absentees).map(({ pod, why, message }) => ({
      pod,
      why,
      ...selfReportOf(pod, context.raft),
      message: clipped(render(message)),
    })),
    ...(accessError !== undefined && { removalAccessError: clipped(accessError) }),
    ...(context.facts.certificates && { certificates: context.facts.certificates }),
    decommissioned: decommissionedAfter(context),
    ...sizeAfter(context, scaling),
    ...(guard.status && { disruptionGuard: guard.status }),
    ...(deletionGuard && { deletionGuard }),
    ...disksAfter(context),
    ...dataCheckAfter(context.facts, context.settings, context.raft, context.state.problem),
    ...copyCheckAfter(context.memory),
    ...(!hasStayingQuorum(context) && coldStartAfter(context)),
    ...(waits.length > 0 && { waits }),
    ...recordsAfter(context),
    ...findingsField(diagnosis.findings.map((finding) => withLook(finding, { ...assessed, context }))),
    conditions: renderConditions(diagnosis, context),
  };
}

/** The pods of a store that was just scaled to 0 keep their leader while they terminate. */
function hasStayingQuorum({ state, raft }: Context): boolean {
  return state.leader !== undefined && raft.stayingVoters.size >= raft.quorum;
}

/** Acknowledges a requested reconcile. */
export function handled({ requestedAt, status }: Facts['cluster']): Pick<RaftClusterStatus, 'lastHandledReconcileAt'> {
  const lastHandledReconcileAt = requestedAt ?? status.lastHandledReconcileAt;
  return lastHandledReconcileAt === undefined ? {} : { lastHandledReconcileAt };
}

/** Keeps the last leader's term and pod during an outage. They show whether the next leader has the same history. */
function leadershipAfter({ state: { leader }, facts }: Context): Pick<RaftClusterStatus, 'term' | 'leaderPodUid'> {
  const { term = '0', leaderPodUid } = facts.cluster.status;
  if (leader) return leader.view.term > 0n ? { term: String(leader.view.term), leaderPodUid: leader.podUid } : {};
  return BigInt(term) > 0n ? { term, ...(leaderPodUid !== undefined && { leaderPodUid }) } : {};
}

/** The known counts. Live voters are known only with a verified leader, or if it is verified that there is none. */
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
      // Users read this first, so show the pod's name instead of an opaque ID.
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

/** Drops what only a poll with a verified leader can show. */
export function withoutLiveCounts(status: RaftClusterStatus): RaftClusterStatus {
  const { leader: _leader, liveVoters: _live, faultTolerance: _pods, ...rest } = status;
  const { nodeFaultTolerance: _nodes, zoneFaultTolerance: _zones, findings: _findings, ...known } = rest;
  return known;
}

/** The records that the next reconcile relies on: removals in flight, finished or pending, and cleanups. */
export function recordsAfter(
  context: Context,
): Pick<RaftClusterStatus, 'removal' | 'removals' | 'pendingRemovals' | 'leftovers'> {
  const { facts, settings, raft, state, removalProgress, pendingRemovals, now } = context;
  const { leftovers = [] } = facts.cluster.status;
  const removals = withLateRemovals(context, dataPolicyOf(context).expiryOf);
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
    // An ID that is a member again is no longer a leftover.
    leftovers: [...leftovers.filter(({ id }) => id !== cleaned[0]?.id), ...cleaned].filter(({ id }) => !isMember(id)),
  };
}

/** Drops the pod from a removal once a new member has run in it, because its data is no longer the removed member's. */
function withoutReusedPod(removal: FinishedRemoval, { configuration }: RaftState, settings: Settings): FinishedRemoval {
  const { pod, ...rest } = removal;
  const isTaken = configuration.some(
    ({ id, name, neverRan }) => !neverRan && id !== removal.member && podOfMember(name, settings) === pod,
  );
  return pod !== undefined && isTaken ? rest : removal;
}

/** The fields for autoscalers and for the next scaling step. Empty unless `spec.replicas` is set. */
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

/** An entry is honoured once it is verified that no member matches it. It is forgotten when it leaves the spec. */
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

function rowOf(assessment: Diagnosis['members'][number], context: Context): MemberRow {
  const { target, suffrage, refusal, live, isDead, since, removableAt } = assessment;
  const departure = dataPolicyOf(context).departureId(target, context);
  const silence = silenceToStore(target, context.memory, context);
  const replicaProblem = lastingProblemOf(target.id, context);
  const version = context.raft.views.find(({ view }) => view.memberId === target.id)?.view.version;
  return {
    id: target.id,
    ...(target.name !== target.id && target.name !== '' && { name: target.name }),
    suffrage,
    ...(target.podOrdinal && { statefulSet: target.podOrdinal.set, ordinal: target.podOrdinal.ordinal }),
    ...placementOf(context.facts.pods.get(target.pod ?? '')),
    live,
    ...(isDead && { dead: true }),
    ...(context.memory.outlivedPods?.has(target.id) === true && { outlivedPod: true }),
    ...(version !== undefined && { version }),
    ...selfReportOf(target.pod, context.raft),
    ...(replicaProblem !== undefined && { replicaProblem }),
    verdict: refusal.verdict,
    reason: refusal.reason,
    since,
    ...(removableAt !== undefined && { removableAt }),
    ...(silence && { silence }),
    ...(departure !== undefined && { departure }),
    message: clipped(render(assessment.message)),
  };
}
