# The minimum permissions. `list` reveals nothing that `watch` does not. The operator uses it if the API server cannot
# stream the initial state of a watch.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: raftcluster-operator
rules:
  - apiGroups: [raftcluster.dev]
    resources: [raftclusters]
    verbs: [get, list, watch]
  - apiGroups: [raftcluster.dev]
    resources: [raftclusters/status]
    verbs: [update]
  # Read-only. Scaling a StatefulSet needs config/rbac-scaling.
  - apiGroups: [apps]
    resources: [statefulsets]
    verbs: [get, list, watch]
  - apiGroups: ['']
    resources: [pods]
    verbs: [get, list, watch]
  # By name, to check the age of a PVC before the status suggests deleting it.
  - apiGroups: ['']
    resources: [persistentvolumeclaims]
    verbs: [get]
  # Read by the names in RaftCluster specs, never listed or watched. To restrict access to certain Secrets, remove this
  # rule and grant `get` with a Role in each RaftCluster's namespace.
  - apiGroups: ['']
    resources: [secrets]
    verbs: [get]
  - apiGroups: [events.k8s.io]
    resources: [events]
    verbs: [create, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: raftcluster-operator
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: raftcluster-operator
subjects:
  - kind: ServiceAccount
    name: raftcluster-operator
    namespace: raftcluster-system
