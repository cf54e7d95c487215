apiVersion: raftcluster.dev/v1alpha1
kind: RaftCluster
metadata:
  name: etcd
spec:
  store:
    type: Etcd
  members:
    - statefulSet: etcd
  scaling:
    # The start script of these pods never adds a removed member again. Scaling to one pod requires this.
    removedMembersStayOut: true
  admin:
    # Through the front that writes down what the store is asked; without it this would be 2379, the default.
    port: 12379
    pollInterval: 10s
  removal:
    delay: 10s
