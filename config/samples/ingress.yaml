# For a store namespace with default-deny ingress: allows the operator to reach the admin API. Use it together with
# config/network-policy, which allows the egress. Set your pod labels, your port (etcd: 2379, rqlite: 4001, OpenBao:
# 8200, Weaviate: 7001, NATS: 8222 and 4222) and the operator namespace.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: raftcluster-operator-to-arc
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: arc-enterprise
  policyTypes: [Ingress]
  ingress:
    - from:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: raftcluster-system
          podSelector:
            matchLabels:
              app.kubernetes.io/name: raftcluster-operator
      ports:
        - protocol: TCP
          port: 8000
