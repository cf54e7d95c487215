# Vault installed by the official chart (hashicorp/vault) with server.ha.enabled, server.ha.raft.enabled and the
# release name `vault`. The StatefulSet is named after the release if its name contains "vault", and <release>-vault
# otherwise. server.ha.raft.setNodeId may be true or false.
apiVersion: raftcluster.dev/v1alpha1
kind: RaftCluster
metadata:
  name: vault
spec:
  store:
    type: Vault
  members:
    - statefulSet: vault
  admin:
    # A dedicated token for the operator. See docs/stores/vault.md for its policy.
    tokenSecretRef:
      name: vault-operator
      key: token
    # Or, without a static token (docs/guides/tls-and-auth.md):
    # kubernetesAuth: { role: raftcluster-operator, serviceAccountRef: { name: raftcluster-login } }
    # Unless global.tlsDisable is true, add these:
    #   scheme: HTTPS
    #   caSecretRef: { name: vault-ca, key: ca.crt }
    #   serverName: '{pod}.vault-internal.vault.svc.cluster.local'
  removal:
    # Change to Automatic once `kubectl describe raft vault` shows the plan that you expect.
    mode: Observe
