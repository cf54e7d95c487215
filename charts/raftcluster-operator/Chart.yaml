apiVersion: v2
name: raftcluster-operator
description: Removes dead voters from Raft stores, and guards their scale-downs, drains, rollouts and deletions. Works with the kubectl raft plugin
type: application
# The chart is versioned together with the operator.
version: 0.5.0
appVersion: 0.5.0
# No kubeVersion, because `helm template` assumes an old version when offline. Supported versions: docs/installation.md.
keywords: [raft, quorum, statefulset, operator, arc]
