import { labelOf } from '../../api/text.ts';
import type { Reason } from '../../api/reasons.ts';
import { firstFailure } from '../checks/check.ts';
import { removalChecks } from '../checks/removal-checks.ts';
import type { Member } from '../model/evidence.ts';
import { knownMembers } from '../model/identity.ts';
import type { Context } from '../state/context.ts';
import type { Unsettled } from '../state/memory.ts';
import { isBeingRemoved, isVerified } from '../state/removal-progress.ts';
import { byRemovalOrder, leftoverTargets, memberTargets } from '../state/target.ts';
import type { Target } from '../state/target.ts';
import { absenteesIn } from './absentees.ts';
import type { Absentee } from './absentees.ts';
import type { Assessment } from './assessment.ts';
import { assessMember } from './member-assessment.ts';
import { setRows } from './min-safe-replicas.ts';
import type { SetRow } from './min-safe-replicas.ts';

/** The state of a cluster as the planner and the status see it. */
export interface ClusterAssessment {
  /** With a removal that this observation verified already among the finished ones. */
  readonly context: Context;
  /** The first member, in turn, that passes every removal check. */
  readonly next: Target | undefined;
  readonly assessments: readonly Assessment[];
  readonly absentees: readonly Absentee[];
  readonly setRows: readonly SetRow[];
  readonly unsettled: Unsettled | undefined;
}

export function assess(context: Context): ClusterAssessment {
  const next = nextTarget(context);
  const assessments = shownMembers(context).map((member) => assessMember(member, context, next));
  const ended = withFinishedRemoval(context);
  const absentees = absenteesIn(ended, new Set(assessments.map(({ target }) => target.name)));
  const unsettled = unsettledIn(context, assessments, absentees);
  return { context: ended, next, assessments, absentees, setRows: setRows(ended), unsettled };
}

function nextTarget(context: Context): Target | undefined {
  return [...memberTargets(context), ...leftoverTargets(context)]
    .toSorted(byRemovalOrder(context))
    .find((target) => firstFailure(removalChecks, target, context) === undefined);
}

/**
 * The members shown: the configuration's; while none is known those last known; and the one whose removal is in flight, until
 * it is proven to be none any more.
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

/** Why a member stays whose pod is to be there. */
const desiredReasons: ReadonlySet<Reason> = new Set(['InRange', 'MayHaveLostDisk']);

/**
 * What is not as it should be, and may mend itself without an event: looked at soon at first, then ever more seldom.
 * A member that goes from silence to an answer, say, is something new: it may be live a moment later.
 */
function unsettledIn(
  { state, raft, pendingRemovals, memory, now }: Context,
  assessments: readonly Assessment[],
  absentees: readonly Absentee[],
): Unsettled | undefined {
  const notLive = assessments
    .filter(({ target, refusal }) => desiredReasons.has(refusal.reason) && !raft.live.has(target.id))
    .map(({ target: { id } }) => `${id} ${raft.notLiveReasons.get(id) ?? 'silent'}`);
  const mayJoin = absentees
    .filter(({ inRange, why }) => inRange && !['NotClustered', 'OtherId', 'Leaving'].includes(why))
    .map(({ pod, why }) => `${pod} ${why}`);
  const pending = pendingRemovals.map(({ member }) => `${member} pending`);
  const wrong = [state.problem?.reason, state.disagreement?.reason, ...notLive, ...mayJoin, ...pending].filter(Boolean);
  if (wrong.length === 0) return undefined;
  const what = wrong.join(', ');
  return memory.unsettled?.what === what ? memory.unsettled : { what, since: now.monotonic };
}
