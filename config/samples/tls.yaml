# An admin API with TLS. The operator connects by pod IP, so each certificate must contain either the IP of its pod or
# the DNS name in serverName.
apiVersion: raftcluster.dev/v1alpha1
kind: RaftCluster
metadata:
  name: tls
spec:
  store:
    type: Arc
  members:
    - statefulSet: arc-secure
  admin:
    port: 8443
    scheme: HTTPS
    # A Secret in this namespace with the PEM-encoded CA certificate, as written by cert-manager.
    caSecretRef:
      name: arc-tls
      key: ca.crt
    serverName: arc.example.com
    tokenSecretRef:
      name: arc-bootstrap-token
      key: bootstrap-token
