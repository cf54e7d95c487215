# Weaviate installed by the official chart (weaviate/weaviate). The StatefulSet and Secret names do not depend on the
# release.
apiVersion: raftcluster.dev/v1alpha1
kind: RaftCluster
metadata:
  name: weaviate
spec:
  store:
    type: Weaviate
  members:
    - statefulSet: weaviate
  admin:
    # The username and password that the chart generates for traffic between the pods.
    passwordSecretRef:
      name: weaviate-cluster-api-basic-auth
    # Only if you changed env.CLUSTER_DATA_BIND_PORT:
    #   port: 7001
    # Only if anonymous access is disabled. The operator uses the key to check that a member holds no shards.
    #   restApi:
    #     apiKeySecretRef:
    #       name: weaviate-operator-api-key
  removal:
    # Change to Automatic once `kubectl describe raft weaviate` shows the plan that you expect.
    mode: Observe
