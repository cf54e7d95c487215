# PodMonitor for the Prometheus Operator. Apply in addition to config/default: kubectl apply -k config/prometheus
#
# Use an overlay to change the namespace, or to add labels that match the spec.podMonitorSelector of your Prometheus.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: raftcluster-system
resources:
  - pod-monitor.yaml
labels:
  - pairs:
      app.kubernetes.io/name: raftcluster-operator
