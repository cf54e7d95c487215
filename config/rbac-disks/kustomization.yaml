# Required for `spec.removal.lostDisks: Remove` (docs/guides/replace-member.md). Grants read-only access to PVCs and
# PersistentVolumes in the whole cluster. In an overlay:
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
