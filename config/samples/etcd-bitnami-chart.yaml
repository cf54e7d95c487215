# etcd as Bitnami's chart installs it, with the release name `etcd`: the StatefulSet and the Secret with the password of
# root are called as the release if that has "etcd" in its name, else <release>-etcd:
#
#   kubectl get statefulset -l app.kubernetes.io/name=etcd
#
# Leave persistentVolumeClaimRetentionPolicy.whenScaled at Retain (docs/stores/etcd.md says why).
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
    # The chart switches authentication on unless auth.rbac.create is false: then leave this out. With
    # auth.rbac.existingSecret it is the Secret and the key that you named there.
    passwordSecretRef:
      name: etcd
      key: etcd-root-password
    # With auth.client.secureTransport also these; the Secret is that of auth.client.existingSecret, the key its caFilename:
    #   scheme: HTTPS
    #   caSecretRef: { name: etcd-client-certs, key: ca.crt }
    #   serverName: '{pod}.etcd-headless.default.svc.cluster.local'
    # And with auth.client.enableAuthentication a certificate for the operator, in a Secret of the type kubernetes.io/tls:
    #   clientCertificateSecretRef: { name: etcd-operator-tls }
  removal:
    # Change it to Automatic when `kubectl describe raft etcd-bitnami` shows the plan that you expect.
    mode: Observe
