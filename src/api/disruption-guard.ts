/** Names that the disruption guard uses on Kubernetes objects. The admission policy and the docs depend on them. */

/** The label on the operator's PodDisruptionBudgets, and the RaftCluster annotation that lifts the guard. */
export const disruptionGuardKey = 'raftcluster.dev/disruption-guard';

/** The value of the annotation that lifts the guard. */
export const liftedValue = 'disabled';

/** The ValidatingAdmissionPolicy and its binding. */
export const rolloutPolicyName = 'raftcluster-rollout-guard';

export function budgetNameOf(raftCluster: string): string {
  return `raftcluster-${raftCluster}`;
}

/** Lifts both guards of one RaftCluster. Works whether or not the operator is running. */
export function liftCommand(raftCluster: string, namespace: string): string {
  return (
    `kubectl -n ${namespace} annotate raft ${raftCluster} --overwrite ${disruptionGuardKey}=${liftedValue} && ` +
    `kubectl -n ${namespace} delete pdb ${budgetNameOf(raftCluster)} --ignore-not-found`
  );
}

/** The same for every RaftCluster. */
export const liftAllCommand =
  `kubectl annotate raft --all -A --overwrite ${disruptionGuardKey}=${liftedValue} && ` +
  `kubectl delete pdb -A -l ${disruptionGuardKey}`;
