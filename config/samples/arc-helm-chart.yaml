# Arc installed by the official chart (helm/arc-enterprise) with the release name `demo`. Apply it in the release
# namespace. Resources are named after the release if its name contains "arc-enterprise", and <release>-arc-enterprise
# otherwise:
#
#   kubectl get statefulset -l app.kubernetes.io/name=arc-enterprise
#
# Scaling with `helm upgrade` also changes the seeds, so all pods restart during the scale-down. `kubectl scale` does
# not restart them. The operator handles both.
apiVersion: raftcluster.dev/v1alpha1
kind: RaftCluster
metadata:
  name: demo
spec:
  store:
    type: Arc
  members:
    # List the writers first: pod 0 of the first StatefulSet bootstraps the cluster and is protected by default.
    - statefulSet: demo-arc-enterprise-writer
    # Readers are voters up to Arc 26.09.1 and non-voters from 26.09.2. The operator removes dead members of both kinds.
    - statefulSet: demo-arc-enterprise-reader
    # Up to Arc 26.09.1, compactors from this chart do not join the cluster, so they are expected in status.absentees.
    # From 26.09.2 they are members.
    - statefulSet: demo-arc-enterprise-compactor
  admin:
    # The chart creates this Secret from `auth.bootstrapToken`, unless you provide your own.
    tokenSecretRef:
      name: demo-arc-enterprise-bootstrap-token
      key: bootstrap-token
  removal:
    # Change to Automatic once `kubectl describe raft demo` shows the plan that you expect.
    mode: Observe
