# etcd that requires a client certificate (--client-cert-auth) and a password (`etcdctl auth enable`).
apiVersion: raftcluster.dev/v1alpha1
kind: RaftCluster
metadata:
  name: etcd-tls
spec:
  store:
    type: Etcd
  members:
    - statefulSet: etcd-secure
  admin:
    scheme: HTTPS
    # The CA of the server certificates. cert-manager writes it to the same Secret as the client certificate.
    caSecretRef:
      name: etcd-operator-tls
      key: ca.crt
    # The operator connects by pod IP, and verifies this name in the server certificate instead.
    serverName: '{pod}.etcd-secure.default.svc.cluster.local'
    # Client certificate (tls.crt and tls.key). If you also use a password, it must not have a common name.
    clientCertificateSecretRef:
      name: etcd-operator-tls
    # Password of the root user. Set `username` to use another user with the root role.
    passwordSecretRef:
      name: etcd-root
      key: password
  removal:
    mode: Observe
