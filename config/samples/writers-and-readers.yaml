# One Raft cluster across two StatefulSets, showing the commonly changed fields.
apiVersion: raftcluster.dev/v1alpha1
kind: RaftCluster
metadata:
  name: writers-and-readers
spec:
  store:
    type: Arc
  members:
    - statefulSet: arc-writer
      # Template for the member ID. The default is the pod name.
      memberId: '{pod}'
      # Never removed. The default for the first StatefulSet, because an empty arc-writer-0 bootstraps a new cluster.
      protectedOrdinals: [0]
    - statefulSet: arc-reader
  admin:
    port: 8000
    # A Secret in this namespace. The token needs admin permission in the store.
    tokenSecretRef:
      name: arc-bootstrap-token
      key: bootstrap-token
    requestTimeout: 5s
    removeTimeout: 20s
    # How often the operator polls every member when idle.
    pollInterval: 60s
  removal:
    mode: Automatic
    # How long a pod must be scaled away and deleted before its member can be removed.
    delay: 5m
    minVoters: 3
    maxPerHour: 8
  # Members that you know are permanently gone, where the operator cannot tell from Kubernetes:
  #   decommission: [arc-old-0]
  # Pause the operator while you change the cluster manually:
  #   suspend: true
