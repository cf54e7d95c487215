# Leader election. The namespace is dedicated to the operator, so the Role covers all its Leases.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: raftcluster-operator-lease
  namespace: raftcluster-system
rules:
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [get, create, update]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: raftcluster-operator-lease
  namespace: raftcluster-system
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: raftcluster-operator-lease
subjects:
  - kind: ServiceAccount
    name: raftcluster-operator
    namespace: raftcluster-system
