/** Names that the disruption guard uses on Kubernetes objects. The admission policy and the docs depend on them. */

/** The label on the operator's PodDisruptionBudgets, and the RaftCluster annotation that lifts the guard. */
export const disruptionGuardKey = 'raftcluster.dev/disruption-guard';

/** The value of the annotation that lifts the guard. */
export const liftedValue = 'disabled';

/** A new value on a StatefulSet, or on its pod template, hands the current revision's rollout to the StatefulSet controller. */
export const bypassKey = 'raftcluster.dev/bypass-rollout-guard';

/** The ValidatingAdmissionPolicy and its binding. */
export const rolloutPolicyName = 'raftcluster-rollout-guard';

/** The condition that the operator writes to the status of a StatefulSet, so that its controller retries. */
export const wakeCondition = 'raftcluster.dev/RetryRequested';

/** What the StatefulSet controller may cost once the guard no longer holds a rollout. */
export interface HandoverRisk {
  /** Data loss, or an outage that lasts. */
  readonly bypassRisk?: string | undefined;
  /** An outage that may end with the rollout. */
  readonly quorumRisk?: string | undefined;
}

export function riskOf({ bypassRisk, quorumRisk }: HandoverRisk): string | undefined {
  return bypassRisk ?? quorumRisk;
}

export function uncheckedRisk({
  name,
  revision,
}: {
  readonly name: string;
  readonly revision?: string | undefined;
}): string {
  return `The operator has not checked revision ${revision} of StatefulSet ${name}, so Kubernetes may break quorum or lose data.`;
}

export function budgetNameOf(raftCluster: string): string {
  return `raftcluster-${raftCluster}`;
}
