import { labelOf } from '../../api/text.ts';
import type { Reason } from '../../api/reasons.ts';
import { dataPolicyOf } from '../data/policies.ts';
import { firstFailure } from '../model/check.ts';
import { removalChecks } from '../checks/removal-checks.ts';
import type { Member } from '../model/evidence.ts';
import { knownMembers } from '../model/identity.ts';
import type { Context } from '../state/context.ts';
import type { Unsettled } from '../state/memory.ts';
import { isBeingRemoved, isVerified } from '../state/removal-progress.ts';
import { lastingProblemOf } from '../state/replica-problems.ts';
import { byRemovalOrder, leftoverTargets, memberTargets } from '../state/target.ts';
import type { Target } from '../state/target.ts';
import { absenteesIn } from './absentees.ts';
import type { Absentee } from './absentees.ts';
import type { Assessment } from './assessment.ts';
import { assessMember } from './member-assessment.ts';
import { setRows } from './min-safe-replicas.ts';
import type { SetRow } from './min-safe-replicas.ts';
import { isJoining, standingsOf } from './standings.ts';
import type { Roster, Standings } from './standings.ts';

/** The state of a cluster as the planner and the status see it. */
export interface ClusterAssessment {
  /** A removal that this observation verified is already listed among the finished ones. */
  readonly context: Context;
  /** The first member, in removal order, that passes every removal check. */
  readonly next: Target | undefined;
  readonly assessments: readonly Assessment[];
  readonly absentees: readonly Absentee[];
  readonly standings: Standings;
  readonly setRows: readonly SetRow[];
  readonly unsettled: Unsettled | undefined;
}

export function assess(context: Context): ClusterAssessment {
  const next = nextTarget(context);
  const assessments = shownMembers(context).map((member) => assessMember(member, context, next));
  const ended = withFinishedRemoval(context);
  const absentees = absenteesIn(ended, new Set(assessments.map(({ target }) => target.name)));
  const standings = standingsOf({ members: assessments.map((each) => rosterRow(each, ended)), absentees }, ended);
  const unsettled = unsettledIn({ context, assessments, absentees, standings });
  return { context: ended, next, assessments, absentees, standings, setRows: setRows(ended), unsettled };
}

function rosterRow({ target, suffrage, live, refusal }: Assessment, context: Context): Roster['members'][number] {
  const { id, name, podOrdinal } = target;
  const { state, raft } = context;
  // A member that keeps no data sends the leader no changes of it.
  const isUnregistered =
    live &&
    state.leader?.view.unregistered?.has(id) === true &&
    !raft.views.some(({ view }) => view.keepsNoData?.has(id));
  return {
    id,
    name,
    statefulSet: podOrdinal?.set,
    ordinal: podOrdinal?.ordinal,
    suffrage,
    live,
    verdict: refusal.verdict,
    replicaProblem: lastingProblemOf(id, context),
    isUnregistered,
  };
}

function nextTarget(context: Context): Target | undefined {
  return [...memberTargets(context), ...leftoverTargets(context)]
    .toSorted(byRemovalOrder(context))
    .find((target) => firstFailure(removalChecks, target, context) === undefined);
}

/**
 * The members to show: those in the configuration, or the last known ones without it. A member that is being removed
 * stays until its removal is verified.
 */
function shownMembers({ raft, facts, removalProgress }: Context): readonly Member[] {
  const known = knownMembers(facts, raft.configuration);
  const missing = knownMembers(facts, []).filter(
    ({ id }) =>
      isBeingRemoved(id, removalProgress) && !isVerified(removalProgress) && !known.some((member) => member.id === id),
  );
  return [...known, ...missing].toSorted((a, b) => (labelOf(a) < labelOf(b) ? -1 : 1));
}

function withFinishedRemoval(context: Context): Context {
  const { removalProgress, facts } = context;
  if (removalProgress.kind !== 'removed' && removalProgress.kind !== 'notRemoved') return context;
  const { removal: _, removals = [], ...known } = facts.cluster.status;
  const status = { ...known, removals: [...removals, removalProgress.finished] };
  return { ...context, facts: { ...facts, cluster: { ...facts.cluster, status } } };
}

/** The reasons for keeping a member whose pod is desired. */
const desiredReasons: ReadonlySet<Reason> = new Set(['InRange', 'MayHaveLostDisk']);

/**
 * Problems that may resolve without an event. They are polled often at first, then less often. Any change restarts that
 * pace: a silent member that starts to respond may be live a moment later.
 */
function unsettledIn({
  context,
  assessments,
  absentees,
  standings,
}: Pick<ClusterAssessment, 'context' | 'assessments' | 'absentees' | 'standings'>): Unsettled | undefined {
  const { state, raft, settings, pendingRemovals, memory, now } = context;
  const missing = assessments.filter(
    ({ target, refusal }) => desiredReasons.has(refusal.reason) && !raft.live.has(target.id),
  );
  const notLive = missing.map(({ target: { id } }) => `${id} ${raft.notLiveReasons.get(id) ?? 'silent'}`);
  const mayJoin = absentees
    .filter(({ inRange, why }) => inRange && !['NotClustered', 'OtherId', 'Leaving'].includes(why))
    .filter(({ pod }) => standings.pods.get(pod) !== 'Outside')
    .map(({ pod, why }) => `${pod} ${why}`);
  for (const { live, target } of assessments) {
    const standing = standings.pods.get(String(target.pod));
    if (live && standing && isJoining(standing)) mayJoin.push(`${target.id} ${standing}`);
  }
  const pending = pendingRemovals.map(({ member }) => `${member} pending`);
  const moving = [...(memory.evacuations ?? [])].map(([id, { since }]) => `${id} moved ${since}`);
  // The disruption budget opens when they have caught up.
  const lagging = settings.disruptionGuard ? dataPolicyOf(context).laggingVoters(context) : [];
  // Further polls tell a lasting problem from a brief one.
  const impaired = [...(memory.replicaProblems?.keys() ?? [])];
  if (memory.copies?.differences.some(({ isLasting }) => !isLasting)) impaired.push('copies');
  const problems = [state.problem?.reason, state.disagreement?.reason];
  const wrong = [...problems, ...notLive, ...mayJoin, ...pending, ...moving, ...lagging, ...impaired].filter(Boolean);
  if (wrong.length === 0) return undefined;
  const what = wrong.join(', ');
  const awaitsPods =
    memory.absenceTimers.size === 0 &&
    missing.filter(({ target }) => hasNoAddress(target, context)).length === wrong.length;
  const isSame = memory.unsettled?.what === what && (memory.unsettled.awaitsPods === true) === awaitsPods;
  return isSame ? memory.unsettled : { what, since: now.monotonic, ...(awaitsPods && { awaitsPods }) };
}

function hasNoAddress({ pod: name }: Target, { facts }: Context): boolean {
  const pod = facts.pods.get(String(name));
  return pod === 'absent' || pod?.ip === null;
}
