# The Kubernetes side of spec.admin.kubernetesAuth (docs/guides/tls-and-auth.md). Apply it in the RaftCluster's namespace.
# The operator can act as this ServiceAccount, so bind no roles to it and run no pods with it.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: raftcluster-login
automountServiceAccountToken: false
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: raftcluster-login
rules:
  - apiGroups: ['']
    resources: [serviceaccounts/token]
    resourceNames: [raftcluster-login]
    verbs: [create]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: raftcluster-login
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: raftcluster-login
subjects:
  # The operator.
  - kind: ServiceAccount
    name: raftcluster-operator
    namespace: raftcluster-system
