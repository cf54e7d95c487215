# Cluster-wide installation: kubectl apply -k config/default
#
# Use an overlay to set your image and, optionally, the namespace:
#
#   resources: [../config/default]
#   images: [{name: raftcluster-operator, newName: registry.example.com/raftcluster-operator, newTag: 0.5.0}]
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: raftcluster-system
resources:
  - ../../crds
  - ../rbac
  - ../manager
  - priority-class.yaml
labels:
  - pairs:
      app.kubernetes.io/name: raftcluster-operator
patches:
  - target:
      kind: Deployment
      name: raftcluster-operator
    patch: |
      - op: add
        path: /spec/template/spec/priorityClassName
        value: raftcluster-operator
