/** Names that the deletion guard uses on Kubernetes objects. The admission policies and the docs depend on them. */

/** With the value `true` on a PVC, pod, StatefulSet or namespace, the guard allows its deletion. */
export const allowDeletionKey = 'raftcluster.dev/allow-deletion';

/** The ValidatingAdmissionPolicies, and their bindings, that each field of `spec.deletionGuard` needs. */
export const deletionPolicyNames = {
  volumes: [
    'raftcluster-deletion-guard-pvcs',
    'raftcluster-deletion-guard-namespaces',
    'raftcluster-deletion-guard-statefulsets',
    'raftcluster-deletion-guard-scaling',
    'raftcluster-deletion-guard-recreation',
  ],
  pods: ['raftcluster-deletion-guard-pods'],
  raftCluster: ['raftcluster-deletion-guard-raftclusters', 'raftcluster-deletion-guard-namespaces'],
} as const;
