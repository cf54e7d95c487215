import type { z } from 'zod';

import { conditionTypes } from './status/conditions.ts';
import type { condition } from './status/conditions.ts';

export type ConditionType = (typeof conditionTypes)[number];

export type Condition = z.output<typeof condition>;

/** What a pass concludes; when it became so is up to `setCondition`. */
export type ConditionState = Omit<Condition, 'lastTransitionTime'>;

/** kstatus takes two of these for trouble by their mere presence, so they are listed only while True. */
const onlyWhenTrue: ReadonlySet<ConditionType> = new Set(['SizeContested', 'Reconciling', 'Stalled', 'Suspended']);

/**
 * `previous` with `next` in it, in the order of `conditionTypes`. `lastTransitionTime` moves to `now` (RFC 3339, wall
 * time) only when the condition's status changes; reason, message and observedGeneration are always those of `next`.
 */
export function setCondition(previous: readonly Condition[], next: ConditionState, now: string): Condition[] {
  const updated: Condition[] = [];
  for (const type of conditionTypes) {
    const before = previous.find((known) => known.type === type);
    const after = type === next.type ? withTransitionTime(before, next, now) : before;
    if (after) updated.push(after);
  }
  return updated;
}

/** What becomes of one condition, dated as `setCondition` says; undefined: it is not listed. */
export function withTransitionTime(
  before: Condition | undefined,
  next: ConditionState,
  now: string,
): Condition | undefined {
  if (onlyWhenTrue.has(next.type) && next.status !== 'True') return undefined;
  return { ...next, lastTransitionTime: before?.status === next.status ? before.lastTransitionTime : now };
}
