apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: raftcluster-operator
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: raftcluster-operator
      app.kubernetes.io/component: operator
  podMetricsEndpoints:
    - port: metrics
      # The namespace and name labels refer to the RaftCluster, not to the operator pod.
      honorLabels: true
