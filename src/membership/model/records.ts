import type { ConditionState } from '../../api/conditions.ts';
import type { RaftClusterStatus } from '../../api/raftcluster.ts';
import type { Reason } from '../../api/reasons.ts';
import type { Explanation } from './explanation.ts';

/** The removal in flight. It is written before the request is sent. */
export type RemovalRecord = NonNullable<RaftClusterStatus['removal']>;

/** A removal whose outcome has been verified. */
export type FinishedRemoval = NonNullable<RaftClusterStatus['removals']>[number];

/** The last scaling step. It distinguishes the operator's own change of replicas from that of another client. */
export type ScalingRecord = NonNullable<RaftClusterStatus['scaling']>;

/** A removal request without a response that may still take effect after its record was closed. */
export type PendingRemoval = NonNullable<RaftClusterStatus['pendingRemovals']>[number];

/** What one condition reports. */
export interface ConditionReport<Words = Explanation> extends Pick<ConditionState, 'status'> {
  readonly reason: Reason;
  readonly message: Words;
}
