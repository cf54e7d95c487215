import { formatMilliTime } from '../../../ports/wall-time.ts';
import type { Scale } from '../../model/action.ts';
import type { SetFacts } from '../../model/observation.ts';
import type { FinishedRemoval, ScalingRecord } from '../../model/records.ts';
import type { DesiredSize } from '../../model/settings.ts';
import type { Context } from '../../state/context.ts';
import { isDeletedByLastStep, plannedRemoval } from '../../state/planned-removal.ts';
import { withRelease } from './contested.ts';
import { lastPodOf, nextPodOf } from './context.ts';
import type { ScalingContext } from './context.ts';

/** The scaling record after an observation. */
interface Continued {
  readonly record: ScalingRecord;
  /** Another client set the replicas, to neither the result of the last step nor `spec.replicas`. */
  readonly isForeign: boolean;
}

/** After a change of `spec.replicas`, a new StatefulSet or a requested reconcile, scaling starts from the current size. */
export function continueRecord(
  set: SetFacts,
  { replicas: desired }: DesiredSize,
  context: Pick<Context, 'facts' | 'memory' | 'now'>,
): Continued {
  const { cluster } = context.facts;
  const { scaling, lastHandledReconcileAt } = cluster.status;
  const isRequested = cluster.requestedAt !== undefined && cluster.requestedAt !== lastHandledReconcileAt;
  const isKnown = scaling?.statefulSet === set.name && scaling.uid === set.uid;
  const known = isKnown ? withRelease(current(scaling, context), set, isRequested) : undefined;
  const at = formatMilliTime(context.now.wall);
  if (known?.replicas === set.replicas) return ours({ ...known, wanted: desired, finishedAt: known.finishedAt ?? at });
  if (known?.finishedAt === undefined && known?.from === set.replicas) {
    if (mayStillApply(known, set, desired, context)) return ours({ ...known, wanted: desired });
    // If the StatefulSet reaches that size later, another client has scaled it.
    const { from: replicas, ...closed } = known;
    return ours({ ...closed, wanted: desired, replicas, finishedAt: at });
  }
  if (known?.wanted === desired && set.replicas !== desired && !isRequested) {
    // Drop `from`: if the StatefulSet returns to that size, another client has scaled it.
    const { from: _, ...record } = known;
    return { record, isForeign: true };
  }
  const { name: statefulSet, uid, replicas } = set;
  const found = { statefulSet, uid, wanted: desired, replicas, startedAt: at, finishedAt: at, ...carriedOver(known) };
  return ours(withRelease(found, set));
}

/** The record without `stopsAt`, which is recomputed, and without a learner change that is over. */
function current(stored: ScalingRecord, { memory }: Pick<Context, 'memory'>): ScalingRecord {
  const { admission, stopsAt: _, ...record } = stored;
  return admission && memory.learnerChange?.isOver === false ? { ...record, admission } : record;
}

/** How long a withdrawn step may take to show in the StatefulSet. Covers the fence and a stale cache. Milliseconds. */
const stepLifetime = 30_000;

/** Whether a step that has not shown in the StatefulSet was neither refused nor withdrawn some time ago. */
function mayStillApply(
  { replicas: to, startedAt }: ScalingRecord,
  { replicas: from }: SetFacts,
  desired: number,
  { memory: { refusedStep }, now }: Pick<Context, 'memory' | 'now'>,
): boolean {
  if (refusedStep?.to === to && refusedStep.until > now.monotonic) return false;
  return Math.sign(desired - from) === to - from || startedAt > formatMilliTime(now.wall - stepLifetime);
}

/** The fields that the next record inherits. */
function carriedOver(record: ScalingRecord | undefined): Pick<ScalingRecord, 'removedMembers' | 'released'> {
  const { removedMembers, released } = record ?? {};
  return { ...(removedMembers && { removedMembers }), ...(released && { released }) };
}

function ours(record: ScalingRecord): Continued {
  return { record, isForeign: false };
}

/** The action that scales the StatefulSet to `to`, with the record that is stored before it. */
export function stepTo(to: number, { set, record: known, context }: ScalingContext): Scale {
  const { statefulSet, uid, stopsAt } = known;
  const { replicas: from } = set;
  const startedAt = formatMilliTime(context.now.wall);
  const record = {
    statefulSet,
    uid,
    wanted: known.wanted,
    from,
    replicas: to,
    startedAt,
    ...carriedOver(known),
    ...(stopsAt !== undefined && { stopsAt }),
  };
  return { kind: 'Scale', set: statefulSet, from, to, record };
}

/** The record that is stored before a learner is added or promoted. */
export function withLearnerChange(
  learner: { readonly pod: string; readonly member?: string },
  { context, record }: ScalingContext,
): ScalingRecord {
  return { ...record, admission: { ...learner, startedAt: formatMilliTime(context.now.wall) } };
}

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
export function withReaddedMember(scaling: ScalingContext): ScalingRecord {
  const revision = revisionThatReadded(scaling);
  return revision === undefined ? scaling.record : { ...scaling.record, removedMembers: { revision, comeBack: true } };
}

function revisionThatReadded(scaling: ScalingContext): string | undefined {
  const { set, desired, record, assessments, context } = scaling;
  const { facts, settings } = context;
  const successorOf = ({ member, pod }: FinishedRemoval) =>
    assessments.find(({ target }) => target.pod === pod && target.id !== member);
  // The pod may add itself while it terminates. A learner there may be one that the operator added.
  const deleted = facts.cluster.status.removals?.findLast(({ planned, pod }) => planned && pod === nextPodOf(set));
  const isDeletedByUs = isDeletedByLastStep(set, set.start + set.replicas, settings.size, record);
  if (deleted && isDeletedByUs && successorOf(deleted)?.suffrage === 'Voter') return set.revision;
  const removal = plannedRemoval(facts, settings);
  const pod = facts.pods.get(lastPodOf(set));
  // Unless the pod is being scaled away, it is meant to become a member again.
  if (!removal || typeof pod !== 'object' || desired >= set.replicas) return undefined;
  return successorOf(removal) && pod.revision;
}
