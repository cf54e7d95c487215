import type { ClusterAssessment } from '../assess/assess.ts';
import type { Action } from '../model/action.ts';
import { planRemoval } from './remove-member.ts';
import { planScaling } from './scaling.ts';
import type { ScalingPlan } from './scaling.ts';

export interface Plan {
  readonly action: Action | undefined;
  /** Undefined unless `spec.replicas` is set. */
  readonly scaling: ScalingPlan | undefined;
}

/** Chooses at most one action. Removing a dead member comes before scaling, unless scaling restores a member's pod. */
export function plan(cluster: ClusterAssessment, holder: string): Plan {
  const { next, context } = cluster;
  const scaling = planScaling(cluster, holder);
  return { action: next && !scaling?.isUrgent ? planRemoval(next, context, holder) : scaling?.action, scaling };
}
