# The permissions of config/rbac, limited to one namespace.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: raftcluster-operator
rules:
  - apiGroups: [raftcluster.dev]
    resources: [raftclusters]
    verbs: [get, list, watch]
  - apiGroups: [raftcluster.dev]
    resources: [raftclusters/status]
    verbs: [update]
  - apiGroups: [apps]
    resources: [statefulsets]
    verbs: [get, list, watch]
  - apiGroups: ['']
    resources: [pods]
    verbs: [get, list, watch]
  - apiGroups: ['']
    resources: [persistentvolumeclaims]
    verbs: [get]
  - apiGroups: ['']
    resources: [secrets]
    verbs: [get]
  - apiGroups: [events.k8s.io]
    resources: [events]
    verbs: [create, patch]
---
# The subject has no namespace, so it defaults to the namespace that this is applied to.
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: raftcluster-operator
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: raftcluster-operator
subjects:
  - kind: ServiceAccount
    name: raftcluster-operator
