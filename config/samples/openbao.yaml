# OpenBao installed by the official chart (openbao/openbao) with server.ha.enabled, server.ha.raft.enabled and the
# release name `openbao`. The StatefulSet is named after the release if its name contains "openbao", and
# <release>-openbao otherwise.
apiVersion: raftcluster.dev/v1alpha1
kind: RaftCluster
metadata:
  name: openbao
spec:
  store:
    type: OpenBao
  members:
    - statefulSet: openbao
  admin:
    # A dedicated token for the operator. See docs/stores/openbao.md for its policy.
    tokenSecretRef:
      name: openbao-operator
      key: token
    # Or, without a static token (docs/guides/tls-and-auth.md):
    # kubernetesAuth: { role: raftcluster-operator, serviceAccountRef: { name: raftcluster-login } }
    # Unless global.tlsDisable is true, add these:
    #   scheme: HTTPS
    #   caSecretRef: { name: openbao-ca, key: ca.crt }
    #   serverName: '{pod}.openbao-internal.openbao.svc.cluster.local'
  removal:
    # Change to Automatic once `kubectl describe raft openbao` shows the plan that you expect.
    mode: Observe
