# Only the store type and the StatefulSet are required. `kubectl explain raftcluster --recursive` lists the other
# fields. Start in Observe mode, which reports the plan in the status and removes nothing.
apiVersion: raftcluster.dev/v1alpha1
kind: RaftCluster
metadata:
  name: smallest
spec:
  store:
    type: Arc
  members:
    - statefulSet: arc
  removal:
    mode: Observe
