# For spec.replicas of RaftClusters (docs/guides/scaling.md): the operator may give StatefulSets another size, and change
# nothing else of them. In an overlay:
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
