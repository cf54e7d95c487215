# The operator Deployment without RBAC. Install it through config/default or config/namespaced.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - deployment.yaml
  - pod-disruption-budget.yaml
labels:
  - pairs:
      app.kubernetes.io/name: raftcluster-operator
