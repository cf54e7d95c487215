import type { Wait } from '../../../api/status-waits.ts';
import type { ClusterAssessment } from '../../assess/assess.ts';
import type { ConditionReport } from '../../model/records.ts';
import type { ScalingPlan } from '../../plan/scaling.ts';
import type { Draft } from '../advice/explain.ts';
import type { GuardDiagnosis } from '../guard/guard.ts';

/** The results of a reconcile, which the conditions summarise. */
export interface Results extends ClusterAssessment {
  /** Undefined unless `spec.replicas` is set. */
  readonly scaling: ScalingPlan | undefined;
  readonly guard: GuardDiagnosis;
  readonly waits: readonly Wait[];
}

/** What one condition reports. */
export type Reported<Words = Draft> = ConditionReport<Words>;
