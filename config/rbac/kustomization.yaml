# Namespace, ServiceAccount and RBAC for the operator: kubectl apply -k config/rbac
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - namespace.yaml
  - service-account.yaml
  - cluster-role.yaml
  - lease-role.yaml
  - user-roles.yaml
labels:
  - pairs:
      app.kubernetes.io/name: raftcluster-operator
