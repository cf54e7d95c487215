# The scale-down guard. Apply in addition to config/default or config/namespaced: kubectl apply -k config/guard
#
# The guard checks scale-downs in namespaces labelled raftcluster.dev/scale-down-guard=enabled, for RaftClusters whose
# spec.scaleDownGuard is Warn or Enforce. See docs/guides/scale-down-guard.md.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - policies.yaml
labels:
  - pairs:
      app.kubernetes.io/name: raftcluster-operator
