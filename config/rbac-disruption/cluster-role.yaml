apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: raftcluster-operator-disruption
rules:
  # RBAC cannot restrict this by owner. The operator changes only the budgets that a RaftCluster owns.
  - apiGroups: [policy]
    resources: [poddisruptionbudgets]
    verbs: [get, list, watch, create, update, delete]
  # A PVC that is being deleted loses its data when its pod stops, so the budget must then refuse evictions.
  - apiGroups: ['']
    resources: [persistentvolumeclaims]
    verbs: [list, watch]
  # Only for spec.disruptionGuard.rollouts: the operator replaces outdated pods through the Eviction API.
  - apiGroups: ['']
    resources: [pods/eviction]
    verbs: [create]
  # Only for spec.disruptionGuard.rollouts: a write makes the StatefulSet controller retry once a pod is no longer held.
  - apiGroups: [apps]
    resources: [statefulsets/status]
    verbs: [patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: raftcluster-operator-disruption
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: raftcluster-operator-disruption
subjects:
  - kind: ServiceAccount
    name: raftcluster-operator
    namespace: raftcluster-system
---
# Only for spec.disruptionGuard.rollouts: the operator reports a missing admission policy.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: raftcluster-operator-rollout-policy
rules:
  - apiGroups: [admissionregistration.k8s.io]
    resources: [validatingadmissionpolicies, validatingadmissionpolicybindings]
    resourceNames: [raftcluster-rollout-guard]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: raftcluster-operator-rollout-policy
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: raftcluster-operator-rollout-policy
subjects:
  - kind: ServiceAccount
    name: raftcluster-operator
    namespace: raftcluster-system
