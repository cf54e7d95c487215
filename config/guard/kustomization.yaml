# The scale-down guard, beside config/default or config/namespaced: kubectl apply -k config/guard
#
# It judges scale-downs in namespaces with the label raftcluster.dev/scale-down-guard=enabled, for RaftClusters whose
# spec.scaleDownGuard is Warn or Enforce: docs/guides/scale-down-guard.md.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - policies.yaml
labels:
  - pairs:
      app.kubernetes.io/name: raftcluster-operator
