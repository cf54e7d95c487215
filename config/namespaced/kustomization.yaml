# Single-namespace installation. Needs full access to that namespace and no cluster-wide permissions:
#
#   kubectl apply -n demo -k config/namespaced
#
# A cluster administrator installs the CRD once: kubectl apply -k crds
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - service-account.yaml
  - role.yaml
  - lease-role.yaml
  - ../manager
labels:
  - pairs:
      app.kubernetes.io/name: raftcluster-operator
patches:
  - target:
      kind: Deployment
      name: raftcluster-operator
    patch: |
      - op: add
        path: /spec/template/spec/containers/0/env/-
        value:
          name: RAFTCLUSTER_NAMESPACE
          valueFrom:
            fieldRef:
              fieldPath: metadata.namespace
