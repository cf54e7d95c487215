# Apply in addition to config/default. With config/namespaced, set the namespace in an overlay.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: raftcluster-system
resources:
  - network-policy.yaml
labels:
  - pairs:
      app.kubernetes.io/name: raftcluster-operator
