import type { ClusterAssessment } from '../assess/assess.ts';
import type { Action } from '../model/action.ts';
import { courseOf } from './course.ts';
import type { Course } from './course.ts';
import { planRemoval } from './remove-member.ts';

export interface Plan {
  readonly action: Action | undefined;
  /** Undefined unless `spec.replicas` is set. */
  readonly course: Course | undefined;
}

/** Chooses at most one action. Removing a dead member comes before any scaling. */
export function plan(cluster: ClusterAssessment, holder: string): Plan {
  const { next, context } = cluster;
  const course = courseOf(cluster, holder);
  return { action: next ? planRemoval(next, context, holder) : course?.action, course };
}
