# The operator complies with the restricted Pod Security Standard.
apiVersion: v1
kind: Namespace
metadata:
  name: raftcluster-system
  labels:
    pod-security.kubernetes.io/enforce: restricted
    pod-security.kubernetes.io/audit: restricted
    pod-security.kubernetes.io/warn: restricted
