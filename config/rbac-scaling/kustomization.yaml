# Required for spec.replicas (docs/guides/scaling.md). Lets the operator change the replicas of StatefulSets, but no
# other field. In an overlay:
#
#   resources: [../config/default]
#   components: [../config/rbac-scaling]
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
  - cluster-role.yaml
labels:
  - pairs:
      app.kubernetes.io/name: raftcluster-operator
