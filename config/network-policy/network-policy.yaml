# For clusters with a default-deny network policy: kubectl apply -k config/network-policy
#
# The operator serves health checks and metrics, and connects to the API server and to each store. It needs no DNS.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: raftcluster-operator
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: raftcluster-operator
  policyTypes: [Ingress, Egress]
  ingress:
    # Probes come from the node, which no selector can match.
    - ports:
        - protocol: TCP
          port: health
    # Metrics. Add a `from` to restrict who can scrape them.
    - ports:
        - protocol: TCP
          port: metrics
  egress:
    # The API server, which no selector can match: the Service port and the target port (minikube: 8443, k3s: 6444,
    # MicroK8s: 16443).
    - ports:
        - protocol: TCP
          port: 443
        - protocol: TCP
          port: 6443
    # spec.admin.port of your RaftClusters. These are the default ports of the supported stores. The
    # store namespaces must also allow ingress from the operator: see config/samples/ingress.yaml.
    - to:
        - namespaceSelector: {}
      ports:
        - protocol: TCP
          port: 8000
        - protocol: TCP
          port: 2379
        - protocol: TCP
          port: 4001
        - protocol: TCP
          port: 8200
        - protocol: TCP
          port: 7001
        - protocol: TCP
          port: 8222
        # spec.admin.nats.port
        - protocol: TCP
          port: 4222
