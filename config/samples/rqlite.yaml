# rqlite installed by the official chart (rqlite/rqlite) with the release name `rqlite`. The StatefulSet and Secrets are
# named after the release if its name contains "rqlite", and <release>-rqlite otherwise:
#
#   kubectl get statefulset -l app.kubernetes.io/component=voter
apiVersion: raftcluster.dev/v1alpha1
kind: RaftCluster
metadata:
  name: rqlite
spec:
  store:
    type: Rqlite
  members:
    - statefulSet: rqlite
    # With readonly.replicaCount, add the read-only nodes. They leave the cluster on shutdown, but not when killed.
    #   - statefulSet: rqlite-readonly
  admin:
    # Password of _system_rqlite, which the chart creates if config.users is set. Omit this if there are no users.
    passwordSecretRef:
      name: rqlite-internal
      key: rqlitePassword
    # With config.tls.client.enabled, add these. The CA is the one that signed the server certificate: with cert-manager,
    # ca.crt in the Secret of config.tls.client.secretName. (caSecretName holds the CA of clients.) Use a name that is in
    # the server certificate:
    #   scheme: HTTPS
    #   caSecretRef: { name: rqlite-tls, key: ca.crt }
    #   serverName: rqlite.default.svc.cluster.local
  removal:
    # Change to Automatic once `kubectl describe raft rqlite` shows the plan that you expect.
    mode: Observe
