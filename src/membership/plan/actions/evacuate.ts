import { sentences } from '../../../api/advice/text.ts';
import { labelOf } from '../../../api/text.ts';
import { firstFailure } from '../../model/check.ts';
import type { CheckTable } from '../../model/check.ts';
import { dataSafe } from '../../checks/data-checks.ts';
import { heldBy } from '../../data/accepted-loss.ts';
import { evacuationChecks, groupsToMove } from '../../data/evacuation-checks.ts';
import { removalChecks } from '../../checks/removal-checks.ts';
import { evacuationState } from '../../data/replica-risk.ts';
import type { Evacuate } from '../../model/action.ts';
import type { Explanation } from '../../model/explanation.ts';
import type { Context } from '../../state/context.ts';
import { evacuationDueAt } from '../../data/evacuations.ts';
import { byRemovalOrder, memberTargets } from '../../state/target.ts';
import type { Target } from '../../state/target.ts';
import { recipient } from '../../views/leadership.ts';
import { blocked, waiting } from '../step/context.ts';
import type { MemberStep, ScalingOutcome, ScalingContext } from '../step/context.ts';

/** A dead member is evacuated only if nothing but its replicas keeps it from being removed. */
const deadMemberChecks: CheckTable<Target, Context> = [
  ...removalChecks.filter(([, check]) => check !== dataSafe),
  ...evacuationChecks,
];

/** Evacuates the first dead member that has replicas to move. */
export function planDeadEvacuation(context: Context): Evacuate | undefined {
  if (!context.facts.replicaPlacement) return undefined;
  const target = memberTargets(context)
    .toSorted(byRemovalOrder(context))
    .find((each) => groupsToMove(each, context).length > 0 && !firstFailure(deadMemberChecks, each, context));
  return target && evacuationOf(target, { pod: target.pod }, context);
}

/** Evacuates the member whose pod stops next. The step has passed its own checks, and `risk` names what the member holds. */
export function planStepEvacuation(
  { to, member: { target } }: MemberStep,
  risk: Explanation,
  scaling: ScalingContext,
): ScalingOutcome {
  const { context, set } = scaling;
  const obstacle = firstFailure(evacuationChecks, target, context);
  if (obstacle?.verdict === 'Blocked') return blocked(heldBy(risk, obstacle.message));
  const state = evacuationState(target, obstacle, context);
  const message = sentences(risk, state.message);
  const isDue = !obstacle && groupsToMove(target, context).length > 0;
  const action = isDue && evacuationOf(target, { pod: undefined, preflight: { set: set.name, to } }, context);
  const isOverdue = state.verdict === 'Blocked';
  if (action) return { action, message, isOverdue };
  return isOverdue ? blocked(message) : waiting(message, evacuationDueAt(target, context.memory));
}

/** Milliseconds between two requests. A group that is created meanwhile may be placed on the member again. */
const repeatAfter = 5000;

function evacuationOf(
  target: Target,
  details: Pick<Evacuate, 'pod' | 'preflight'>,
  context: Context,
): Evacuate | undefined {
  const { state, memory, now } = context;
  if (!state.leader || now.monotonic < (memory.lastEvacuation?.at ?? -Infinity) + repeatAfter) return undefined;
  const groups = groupsToMove(target, context).length;
  return {
    kind: 'Evacuate',
    id: target.id,
    label: labelOf(target),
    groups,
    leader: recipient(state.leader),
    ...details,
  };
}
