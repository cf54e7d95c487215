# Validate the samples without applying them: kubectl apply --dry-run=server -k config/samples
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - smallest.yaml
  - writers-and-readers.yaml
  - arc-helm-chart.yaml
  - arc-manifests.yaml
  - tls.yaml
  - etcd.yaml
  - etcd-bitnami-chart.yaml
  - etcd-tls.yaml
  - rqlite.yaml
  - openbao.yaml
  - vault.yaml
  - kubernetes-login.yaml
  - weaviate.yaml
  - weaviate-network-policy.yaml
  - nats.yaml
  - ingress.yaml
