apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: raftcluster-operator-disks
rules:
  # PersistentVolumes are cluster-scoped.
  - apiGroups: ['']
    resources: [persistentvolumeclaims, persistentvolumes]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: raftcluster-operator-disks
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: raftcluster-operator-disks
subjects:
  - kind: ServiceAccount
    name: raftcluster-operator
    namespace: raftcluster-system
