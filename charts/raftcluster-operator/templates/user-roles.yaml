{{- if include "installed" . }}
{{- if not .Values.namespaced }}
# Aggregated roles for users: anyone who can view or edit a namespace can do the same with its RaftClusters.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: raftcluster-viewer
  labels:
    {{- include "labels" . | nindent 4 }}
    rbac.authorization.k8s.io/aggregate-to-view: 'true'
rules:
  - apiGroups: [raftcluster.dev]
    resources: [raftclusters]
    verbs: [get, list, watch]
  - apiGroups: [raftcluster.dev]
    resources: [raftclusters/scale]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: raftcluster-editor
  labels:
    {{- include "labels" . | nindent 4 }}
    rbac.authorization.k8s.io/aggregate-to-edit: 'true'
rules:
  - apiGroups: [raftcluster.dev]
    resources: [raftclusters]
    verbs: [create, update, patch, delete]
  # For kubectl scale.
  - apiGroups: [raftcluster.dev]
    resources: [raftclusters/scale]
    verbs: [update, patch]
{{- end }}
{{- end }}
