# etcd installed by the Bitnami chart with the release name `etcd`. The StatefulSet and the Secret with the root
# password are named after the release if its name contains "etcd", and <release>-etcd otherwise:
#
#   kubectl get statefulset -l app.kubernetes.io/name=etcd
#
# Keep persistentVolumeClaimRetentionPolicy.whenScaled at Retain (see docs/stores/etcd.md).
apiVersion: raftcluster.dev/v1alpha1
kind: RaftCluster
metadata:
  name: etcd-bitnami
spec:
  store:
    type: Etcd
  members:
    - statefulSet: etcd
  admin:
    # Omit this if auth.rbac.create is false, which disables authentication. With auth.rbac.existingSecret, use the
    # Secret and key that you set there.
    passwordSecretRef:
      name: etcd
      key: etcd-root-password
    # With auth.client.secureTransport, add these. Use the Secret from auth.client.existingSecret and its caFilename as
    # key:
    #   scheme: HTTPS
    #   caSecretRef: { name: etcd-client-certs, key: ca.crt }
    #   serverName: '{pod}.etcd-headless.default.svc.cluster.local'
    # With auth.client.enableAuthentication, also add a client certificate in a kubernetes.io/tls Secret:
    #   clientCertificateSecretRef: { name: etcd-operator-tls }
  removal:
    # Change to Automatic once `kubectl describe raft etcd-bitnami` shows the plan that you expect.
    mode: Observe
