apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: raftcluster-operator-scaling
rules:
  - apiGroups: [apps]
    resources: [statefulsets/scale]
    verbs: [update]
  # To check whether a new pod would reuse the data of a removed member (etcd).
  - apiGroups: ['']
    resources: [persistentvolumeclaims]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: raftcluster-operator-scaling
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: raftcluster-operator-scaling
subjects:
  - kind: ServiceAccount
    name: raftcluster-operator
    namespace: raftcluster-system
