/** Names that the disruption guard uses on Kubernetes objects. The admission policy and the docs depend on them. */
import { manualManager } from './manual-change.ts';
import { sh } from './shell.ts';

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

/** Evicts one pod. kubectl has no command for that, and `kubectl delete` ignores budgets. */
export function evictCommand(pod: string, namespace: string): string {
  const eviction = JSON.stringify({ apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name: pod } });
  return sh`echo ${eviction} | kubectl create --raw /api/v1/namespaces/${namespace}/pods/${pod}/eviction -f -`;
}

/** Lifts the disruption guard of one RaftCluster. Works whether or not the operator is running. */
export function liftCommand(raftCluster: string, namespace: string): string {
  return (
    sh`kubectl -n ${namespace} annotate raft ${raftCluster} --overwrite --field-manager=${manualManager} ${disruptionGuardKey}=${liftedValue} && ` +
    sh`kubectl -n ${namespace} delete pdb ${budgetNameOf(raftCluster)} --ignore-not-found`
  );
}

/** The same for every RaftCluster. */
export const liftAllCommand =
  sh`kubectl annotate raft --all -A --overwrite --field-manager=${manualManager} ${disruptionGuardKey}=${liftedValue} && ` +
  sh`kubectl delete pdb -A -l ${disruptionGuardKey}`;
