# For RaftClusters with `spec.removal.lostDisks: Remove` (docs/guides/lost-disks.md): the operator may look at claims and volumes, of the
# whole cluster, and change none. In an overlay:
#
#   resources: [../config/default]
#   components: [../config/rbac-disks]
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
  - cluster-role.yaml
labels:
  - pairs:
      app.kubernetes.io/name: raftcluster-operator
