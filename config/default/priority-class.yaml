# Dead voters appear when nodes fail and capacity is short. This priority is above ordinary pods (0) and below
# Kubernetes system pods (2000000000).
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata:
  name: raftcluster-operator
value: 1000000
description: The raftcluster-operator, which removes dead voters while other pods wait for room.
