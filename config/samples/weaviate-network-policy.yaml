# Anyone who can reach port 7001 may be able to add and remove Weaviate members without a password. This policy limits
# that port to the Weaviate pods and the operator, if your network enforces policies. Client access is unchanged. Labels
# and ports match the official chart.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: weaviate
spec:
  podSelector:
    matchLabels:
      app: weaviate
  policyTypes: [Ingress]
  ingress:
    # Clients (HTTP, gRPC) and metrics scrapers.
    - ports:
        - protocol: TCP
          port: 8080
        - protocol: TCP
          port: 50051
        - protocol: TCP
          port: 2112
    # Other Weaviate pods, on all ports.
    - from:
        - podSelector:
            matchLabels:
              app: weaviate
    - from:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: raftcluster-system
          podSelector:
            matchLabels:
              app.kubernetes.io/name: raftcluster-operator
      ports:
        - protocol: TCP
          port: 7001
