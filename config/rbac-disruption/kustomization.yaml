# Required for spec.disruptionGuard (docs/guides/disruption-guard.md). Lets the operator manage PodDisruptionBudgets and
# evict pods, and installs the admission policy that guards rollouts. In an overlay:
#
#   resources: [../config/default]
#   components: [../config/rbac-disruption]
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
  - cluster-role.yaml
  - rollout-policy.yaml
labels:
  - pairs:
      app.kubernetes.io/name: raftcluster-operator
