import type { Wait } from '../../api/status-waits.ts';
import type { ClusterAssessment } from '../assess/assess.ts';
import type { Action } from '../model/action.ts';
import { isOverdue } from '../model/wait.ts';
import { planGuard } from './disruption/guard.ts';
import type { GuardPlan } from './disruption/guard.ts';
import { planDeadEvacuation } from './actions/evacuate.ts';
import { planRemoval } from './actions/remove-member.ts';
import { asOverdue, planScaling } from './scaling.ts';
import type { ScalingPlan } from './scaling.ts';
import { waitsAfter } from './waits.ts';

export interface Plan {
  readonly action: Action | undefined;
  /** Undefined unless `spec.replicas` is set. */
  readonly scaling: ScalingPlan | undefined;
  readonly guard: GuardPlan;
  readonly waits: Wait[];
}

/** The next action, and the deadlines of the work that remains. No action depends on a deadline. */
export function plan(cluster: ClusterAssessment, holder: string): Plan {
  const { action, scaling, guard } = chooseAction(cluster, holder);
  const waits = waitsAfter(cluster, scaling, guard);
  const isLate = scaling && isOverdue('Scaling', waits, cluster.context.now);
  return { action, scaling: isLate ? asOverdue(scaling, cluster) : scaling, guard, waits };
}

/**
 * Chooses at most one action: restoring a member's pod, else removing or evacuating a dead member, else what the disruption
 * guard allows of a scaling step and of its own actions. The first two only improve fault tolerance, so they need no budget.
 */
function chooseAction(cluster: ClusterAssessment, holder: string): Omit<Plan, 'waits'> {
  const { next, context } = cluster;
  const scaling = planScaling(cluster, holder);
  if (scaling?.isUrgent) return { action: scaling.action, scaling, guard: planGuard(cluster, undefined) };
  if (next) return { action: planRemoval(next, context, holder), scaling, guard: planGuard(cluster, undefined) };
  const evacuation = planDeadEvacuation(context);
  if (evacuation) return { action: evacuation, scaling, guard: planGuard(cluster, undefined) };
  const guard = planGuard(cluster, scaling?.action);
  const { action, stepWaits } = guard;
  if (!scaling?.action || stepWaits === undefined) return { action, scaling, guard };
  return { action, scaling: planScaling(cluster, holder, stepWaits), guard };
}
