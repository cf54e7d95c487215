# Alerts for the Prometheus Operator. Apply in addition to config/default: kubectl apply -k config/alerts
#
# Use an overlay to change the namespace, or to add labels that match the spec.ruleSelector of your Prometheus.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: raftcluster-system
resources:
  - prometheus-rule.yaml
labels:
  - pairs:
      app.kubernetes.io/name: raftcluster-operator
