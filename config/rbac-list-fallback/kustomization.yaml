# Deprecated: the default role includes `list`. This component remains so that existing overlays still build.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
  - cluster-role.yaml
labels:
  - pairs:
      app.kubernetes.io/name: raftcluster-operator
