import type { Context } from '../../state/context.ts';
import type { Absentee } from '../../assess/absentees.ts';
import type { SetRow } from '../../assess/min-safe-replicas.ts';
import type { ScalingPlan } from '../../plan/scaling.ts';
import type { Assessment } from '../../assess/assessment.ts';

/** The results of a reconcile, which the conditions summarise. */
export interface Findings {
  readonly context: Context;
  readonly assessments: readonly Assessment[];
  readonly absentees: readonly Absentee[];
  readonly setRows: readonly SetRow[];
  /** Undefined unless `spec.replicas` is set. */
  readonly scaling: ScalingPlan | undefined;
}
