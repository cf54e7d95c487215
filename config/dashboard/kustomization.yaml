# Grafana dashboard, as a ConfigMap for the Grafana dashboard sidecar: kubectl apply -k config/dashboard
#
# Use an overlay to set the namespace that your sidecar watches. You can also import the JSON manually.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: raftcluster-system
configMapGenerator:
  - name: raftcluster-operator-dashboard
    files:
      - raftcluster-operator.json
    options:
      disableNameSuffixHash: true
      labels:
        grafana_dashboard: '1'
labels:
  - pairs:
      app.kubernetes.io/name: raftcluster-operator
