# NATS installed by the official chart (nats/nats) with the release name `nats`, and the values and Secrets of
# docs/stores/nats.md. The StatefulSet is named after the release if its name contains "nats", and <release>-nats
# otherwise.
apiVersion: raftcluster.dev/v1alpha1
kind: RaftCluster
metadata:
  name: nats
spec:
  store:
    type: Nats
  members:
    - statefulSet: nats
  admin:
    # The user in the system account. Observe mode and the guards work without it.
    passwordSecretRef:
      name: nats-system-user
    nats:
      # One user for each account that has streams. Omit this if your clients are anonymous.
      accountUsersSecretRef:
        name: nats-account-users
    # With config.nats.tls.enabled, add `tls: Enabled` under `nats`, and these. Use a name that is in the certificate:
    #   caSecretRef: { name: nats-tls, key: ca.crt }
    #   serverName: nats.default.svc.cluster.local
    # With config.monitor.tls.enabled, also add:
    #   scheme: HTTPS
  removal:
    # Change to Automatic once `kubectl describe raft nats` shows the plan that you expect.
    mode: Observe
