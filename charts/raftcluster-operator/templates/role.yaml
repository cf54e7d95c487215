{{- if include "installed" . }}
{{- $kind := ternary "Role" "ClusterRole" .Values.namespaced }}
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ $kind }}
metadata:
  name: raftcluster-operator
  {{- if .Values.namespaced }}
  namespace: {{ .Release.Namespace }}
  {{- end }}
  labels:
    {{- include "labels" . | nindent 4 }}
rules:
  - apiGroups: [raftcluster.dev]
    resources: [raftclusters]
    verbs: [get, list, watch]
  - apiGroups: [raftcluster.dev]
    resources: [raftclusters/status]
    verbs: [update]
  # Read-only. Scaling a StatefulSet needs rbac.scaleStatefulSets.
  - apiGroups: [apps]
    resources: [statefulsets]
    verbs: [get, list, watch]
  - apiGroups: ['']
    resources: [pods]
    verbs: [get, list, watch]
  - apiGroups: ['']
    resources: [persistentvolumeclaims]
    verbs: [get]
  {{- if .Values.rbac.readSecrets }}
  - apiGroups: ['']
    resources: [secrets]
    verbs: [get]
  {{- end }}
  - apiGroups: [events.k8s.io]
    resources: [events]
    verbs: [create, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ $kind }}Binding
metadata:
  name: raftcluster-operator
  {{- if .Values.namespaced }}
  namespace: {{ .Release.Namespace }}
  {{- end }}
  labels:
    {{- include "labels" . | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: {{ $kind }}
  name: raftcluster-operator
subjects:
  - kind: ServiceAccount
    name: raftcluster-operator
    namespace: {{ .Release.Namespace }}
{{- end }}
