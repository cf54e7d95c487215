import type { RaftClusterStatus } from '../../api/raftcluster.ts';
import type { BudgetChange, Reservation } from './budget.ts';
import type { Explanation } from './explanation.ts';
import type { FreshObservation } from './observation.ts';
import type { RemovalRecord, ScalingRecord } from './records.ts';

/** Every change that the operator can make to a store or a workload. A decision holds at most one. */
export type Action = (RecordedAction | TransferLeadership | Evacuate | UpdateBudget | EvictPod) & {
  /** What the action takes from the disruption budget. It is written before anything else. */
  readonly reservation?: Reservation;
};

/** Its record is stored in the status before it is executed. */
type RecordedAction = RemoveMember | AddLearner | PromoteLearner | Scale;

export interface RemoveMember extends LeaderRequest {
  readonly kind: 'RemoveMember';
  readonly id: string;
  /** The member's pod, which confirmation reads uncached. Undefined if its name is unknown. */
  readonly pod: string | undefined;
  readonly record: RemovalRecord;
  readonly grounds: RemovalEvidence;
}

/** Adds the member of a pod as a learner, before the pod first starts. */
export interface AddLearner extends LearnerChange {
  readonly kind: 'AddLearner';
  readonly peerUrl: string;
}

export interface PromoteLearner extends LearnerChange {
  readonly kind: 'PromoteLearner';
  readonly member: string;
}

/** Has no record: a repeated or late transfer costs no more than an election. */
export interface TransferLeadership extends LeaderRequest {
  readonly kind: 'TransferLeadership';
  readonly to: string;
}

/** Moves a member's replicas to other members. Has no record: it changes no membership, and the placement shows its progress. */
export interface Evacuate extends LeaderRequest {
  readonly kind: 'Evacuate';
  readonly id: string;
  /** A dead member's pod, which confirmation reads uncached. */
  readonly pod: string | undefined;
  /** The member and its groups, for the log. */
  readonly label: string;
  readonly groups: number;
}

/** Creates or loosens the PodDisruptionBudget. */
export interface UpdateBudget extends BudgetChange {
  readonly kind: 'UpdateBudget';
}

/** Replaces an outdated pod in a rolling update. The API server charges the eviction to the budget. */
export interface EvictPod {
  readonly kind: 'EvictPod';
  readonly pod: string;
  readonly podUid: string;
  /** Why the pod is evicted outside the budget. Absent for a healthy pod. */
  readonly exemption?: 'stopped' | 'failing';
}

/** Changes the replicas of one StatefulSet by one. */
export interface Scale extends Replicas {
  readonly kind: 'Scale';
  readonly from: number;
  readonly record: ScalingRecord;
}

export interface Replicas {
  readonly set: string;
  readonly to: number;
  /** PVCs that a new pod could not start on. The step waits while any of them exists. */
  readonly oldData?: OldPvcs | undefined;
}

export interface OldPvcs {
  readonly claims: readonly string[];
  /** Why the step waits for them. */
  readonly message: Explanation;
}

interface LearnerChange extends LeaderRequest {
  readonly preflight: Replicas;
  readonly pod: string;
  /** The replicas of the StatefulSet, this pod included. */
  readonly to: number;
  readonly record: ScalingRecord;
}

/** An action that is sent to the store's leader. */
export interface LeaderRequest {
  readonly leader: { readonly pod: string; readonly podUid: string; readonly memberId: string };
  /** The scaling step that this action is part of. Its dry run must pass first, which verifies the permission. */
  readonly preflight?: Replicas | undefined;
}

declare const confirmed: unique symbol;

/** An action that was decided on uncached reads. The executor accepts nothing else. */
export type Confirmed<A extends Action = Action> = A & {
  readonly [confirmed]: true;
  /** When the oldest of those reads began, in monotonic milliseconds. The fence counts from here. */
  readonly firstReadAt: number;
};

export function confirm(action: Action, { firstReadAt, readings }: FreshObservation): Confirmed {
  const oldest = Math.min(firstReadAt, ...readings.map(({ queriedAt }) => queriedAt));
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- the brand exists for the compiler only
  return { ...action, firstReadAt: oldest } as Confirmed;
}

/** An action without its evidence: enough to confirm it. */
export interface Intent {
  /** Equal for two decisions that make the same change. */
  readonly key: string;
  /** A pod to read uncached although its StatefulSet may not desire it. */
  readonly pod?: string | undefined;
  /** With `pod`: the RaftCluster must be read uncached too, because no record is written onto the cached version. */
  readonly readsCluster?: boolean;
  /** It changes no member, so it needs neither the connection for removals nor signs of life. */
  readonly isForBudget?: true;
}

export const intentToUpdateBudget: Intent = { key: 'UpdateBudget', isForBudget: true };

export function intentOf(action: Action): Intent {
  switch (action.kind) {
    case 'RemoveMember':
      return intentToRemove(action);
    case 'AddLearner':
    case 'PromoteLearner':
      return { key: `${action.kind} ${action.pod}` };
    case 'TransferLeadership':
      return { key: `${action.kind} ${action.leader.memberId} ${action.to}` };
    case 'Evacuate':
      return { key: `${action.kind} ${action.id}`, pod: action.pod, readsCluster: true };
    case 'Scale':
      return { key: `${action.kind} ${action.set} ${action.to}` };
    case 'UpdateBudget':
      return intentToUpdateBudget;
    case 'EvictPod':
      return { key: `${action.kind} ${action.podUid}`, pod: action.pod };
  }
}

export function intentToRemove({ id, pod }: Pick<RemoveMember, 'id' | 'pod'>): Intent {
  return { key: `RemoveMember ${id}`, pod };
}

/** The status that must be stored before the action is executed. */
export function withRecord(status: RaftClusterStatus, action: Action): RaftClusterStatus {
  if (!('record' in action)) return status;
  return action.kind === 'RemoveMember' ? { ...status, removal: action.record } : { ...status, scaling: action.record };
}

/** The uncached facts on which a removal was decided. They are logged under these keys. */
export interface RemovalEvidence {
  readonly kind: 'voter' | 'nonvoter' | 'leftover';
  /**
   * The pod that returned 404, that a planned step deletes next, or that was recreated after its disk was lost.
   * Undefined if its name is unknown.
   */
  readonly pod: string | undefined;
  /** Its StatefulSet, as stored. Absent if the member was decommissioned without one. */
  readonly statefulSet?: {
    readonly name: string;
    readonly generation: number;
    readonly start: number;
    readonly replicas: number;
  };
  /** How long it has been absent, in milliseconds. Absent if a live member is removed before its pod. */
  readonly goneFor?: number;
  /** The deleted volumes that held its data, if its pod is still desired. */
  readonly lostVolumes?: readonly string[];
  readonly leader: string;
  readonly term: string;
  readonly commitIndex: string;
  readonly voters: readonly string[];
  readonly live: readonly string[];
  readonly quorum: number;
}
