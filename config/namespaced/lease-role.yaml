# Leader election. A separate Role, as in config/rbac.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: raftcluster-operator-lease
rules:
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [get, create, update]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: raftcluster-operator-lease
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: raftcluster-operator-lease
subjects:
  - kind: ServiceAccount
    name: raftcluster-operator
