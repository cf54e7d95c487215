# A drain evicts one replica at a time. An unready replica does not block it.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: raftcluster-operator
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      app.kubernetes.io/name: raftcluster-operator
      app.kubernetes.io/component: operator
