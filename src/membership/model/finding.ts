import type { ConditionState } from '../../api/conditions.ts';

/** What one condition reports. */
export type Finding = Pick<ConditionState, 'status' | 'reason' | 'message'>;
