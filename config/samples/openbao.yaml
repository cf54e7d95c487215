# OpenBao as its own chart (openbao/openbao) installs it with server.ha.enabled and server.ha.raft.enabled, with the release
# name `openbao`: the StatefulSet is called as the release if that has "openbao" in its name, else <release>-openbao.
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
    # A token of your own for the operator: docs/stores/openbao.md says with which policy.
    tokenSecretRef:
      name: openbao-operator
      key: token
    # Unless global.tlsDisable is true, also these:
    #   scheme: HTTPS
    #   caSecretRef: { name: openbao-ca, key: ca.crt }
    #   serverName: '{pod}.openbao-internal'
  removal:
    # Change it to Automatic when `kubectl describe raft openbao` shows the plan that you expect.
    mode: Observe
