import { formatMilliTime } from '../../ports/wall-time.ts';
import type { Context } from '../state/context.ts';
import type { SetFacts } from '../model/observation.ts';
import type { Size } from '../model/settings.ts';
import { withRelease } from './contested.ts';
import type { Scale } from '../model/action.ts';
import type { SizeRecord } from '../model/records.ts';
import type { ScalingContext } from './scaling-context.ts';

/** The record as it is after an observation. */
export interface Continued {
  readonly record: SizeRecord;
  /** Somebody else gave the set a size that is neither where a step of ours led nor the wanted one. */
  readonly isForeign: boolean;
}

/** A new wish, another set, or a person who asks for a look, makes whatever size there is the start. */
export function continueRecord(
  set: SetFacts,
  { replicas: wanted }: Size,
  { facts: { cluster }, now }: Pick<Context, 'facts' | 'now'>,
): Continued {
  const { scaling, lastHandledReconcileAt } = cluster.status;
  const isAsked = cluster.requestedAt !== undefined && cluster.requestedAt !== lastHandledReconcileAt;
  const isKnown = scaling?.statefulSet === set.name && scaling.uid === set.uid;
  const known = isKnown ? withRelease(scaling, set, isAsked) : undefined;
  const at = formatMilliTime(now.wall);
  if (known?.replicas === set.replicas) return ours({ ...known, wanted, finishedAt: known.finishedAt ?? at });
  // The step that was begun may still be on its way.
  if (known?.finishedAt === undefined && known?.from === set.replicas) return ours({ ...known, wanted });
  if (known?.wanted === wanted && set.replicas !== wanted && !isAsked) {
    // Should the set return to where our step led, then by somebody else's doing.
    const { from: _, ...record } = known;
    return { record, isForeign: true };
  }
  const { name: statefulSet, uid, replicas } = set;
  const found = { statefulSet, uid, wanted, replicas, startedAt: at, finishedAt: at, ...learntIn(known) };
  return ours(withRelease(found, set));
}

/** What the next record takes over. */
function learntIn(record: SizeRecord | undefined): Pick<SizeRecord, 'removedMembers' | 'released'> {
  const { removedMembers, released } = record ?? {};
  return { ...(removedMembers && { removedMembers }), ...(released && { released }) };
}

function ours(record: SizeRecord): Continued {
  return { record, isForeign: false };
}

/** The action that scales the StatefulSet to `to`, with the record that is stored before it. */
export function stepTo(to: number, { set, record: known, context }: ScalingContext): Scale {
  const { statefulSet, uid, wanted } = known;
  const { replicas: from } = set;
  const startedAt = formatMilliTime(context.now.wall);
  const record = { statefulSet, uid, wanted, from, replicas: to, startedAt, ...learntIn(known) };
  return { kind: 'Scale', set: statefulSet, from, to, record };
}

/** The record that is stored before a learner is added or promoted. */
export function withLearnerChange(
  learner: { readonly pod: string; readonly member?: string },
  { context, record }: ScalingContext,
): SizeRecord {
  return { ...record, admission: { ...learner, startedAt: formatMilliTime(context.now.wall) } };
}
