# Arc installed from plain manifests, such as those in deploy/kubernetes of the Arc repository. memberId must match the
# node IDs. With
#
#   env:
#     - name: ARC_CLUSTER_NODE_ID
#       valueFrom: {fieldRef: {fieldPath: metadata.name}}
#
# the ID is the pod name, which is the default. Without that variable, Arc uses the hostname and process ID: set
# `memberId: '{pod}-1'`, provided that no shell starts Arc. If the template does not match, the operator reports it and
# removes nothing.
apiVersion: raftcluster.dev/v1alpha1
kind: RaftCluster
metadata:
  name: arc-manifests
spec:
  store:
    type: Arc
  members:
    - statefulSet: arc-writers
    - statefulSet: arc-query
      # Only needed if ARC_CLUSTER_NODE_ID is not the pod name, for example query-$(POD_INDEX).
      memberId: 'query-{ordinal}'
  admin:
    # The admin API port of the pods, not of a Service.
    port: 8000
    # Omit this only if Arc runs with auth.enabled=false, in which case anyone who reaches the port can remove members.
    tokenSecretRef:
      name: arc-bootstrap-token
      key: bootstrap-token
  removal:
    mode: Observe
