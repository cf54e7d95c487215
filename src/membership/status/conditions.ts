import { render } from '../../api/advice/message.ts';
import type { Message } from '../../api/advice/message.ts';
import { setCondition, withTransitionTime } from '../../api/conditions.ts';
import type { Condition, ConditionState, ConditionType } from '../../api/conditions.ts';
import { clipped } from '../../api/limits.ts';
import { formatTime } from '../../ports/wall-time.ts';
import type { Diagnosis } from '../diagnose/diagnose.ts';
import type { ConditionReport } from '../model/records.ts';
import type { Context } from '../state/context.ts';

export function renderConditions({ conditions }: Diagnosis, { facts, now }: Context): Condition[] {
  const time = formatTime(now.wall);
  return [...conditions]
    .map(([type, reported]) => {
      const before = facts.cluster.status.conditions?.find((known) => known.type === type);
      return withTransitionTime(before, stateOf(type, reported, facts), time);
    })
    .filter((condition) => condition !== undefined);
}

/** `conditions` with one type set to `finding`, or removed if that is undefined. */
export function withCondition(
  conditions: readonly Condition[],
  type: ConditionType,
  finding: ConditionReport<Message> | undefined,
  { facts, now }: Pick<Context, 'facts' | 'now'>,
): Condition[] {
  if (!finding) return conditions.filter((condition) => condition.type !== type);
  return setCondition(conditions, stateOf(type, finding, facts), formatTime(now.wall));
}

function stateOf(
  type: ConditionType,
  { status, reason, message }: ConditionReport<Message>,
  facts: Context['facts'],
): ConditionState {
  return { type, status, reason, message: clipped(render(message)), observedGeneration: facts.cluster.generation };
}
