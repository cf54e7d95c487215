{{- if include "installed" . }}
{{- if or .Values.disruptionGuard.evictions .Values.disruptionGuard.rollouts }}
{{- $kind := ternary "Role" "ClusterRole" .Values.namespaced }}
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ $kind }}
metadata:
  name: raftcluster-operator-disruption
  {{- if .Values.namespaced }}
  namespace: {{ .Release.Namespace }}
  {{- end }}
  labels:
    {{- include "labels" . | nindent 4 }}
rules:
  - apiGroups: [policy]
    resources: [poddisruptionbudgets]
    verbs: [get, list, watch, create, update, delete]
  - apiGroups: ['']
    resources: [persistentvolumeclaims]
    verbs: [list, watch]
  {{- if .Values.disruptionGuard.rollouts }}
  - apiGroups: ['']
    resources: [pods/eviction]
    verbs: [create]
  - apiGroups: [apps]
    resources: [statefulsets/status]
    verbs: [patch]
  {{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ $kind }}Binding
metadata:
  name: raftcluster-operator-disruption
  {{- if .Values.namespaced }}
  namespace: {{ .Release.Namespace }}
  {{- end }}
  labels:
    {{- include "labels" . | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: {{ $kind }}
  name: raftcluster-operator-disruption
subjects:
  - kind: ServiceAccount
    name: raftcluster-operator
    namespace: {{ .Release.Namespace }}
{{- end }}
{{- if .Values.disruptionGuard.rollouts }}
{{- $name := printf "raftcluster-operator-rollout-policy%s" (ternary (printf "-%s" .Release.Namespace) "" .Values.namespaced) }}
---
# Admission policies are cluster-scoped.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $name }}
  labels:
    {{- include "labels" . | nindent 4 }}
rules:
  - apiGroups: [admissionregistration.k8s.io]
    resources: [validatingadmissionpolicies, validatingadmissionpolicybindings]
    resourceNames: [raftcluster-rollout-guard]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ $name }}
  labels:
    {{- include "labels" . | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: {{ $name }}
subjects:
  - kind: ServiceAccount
    name: raftcluster-operator
    namespace: {{ .Release.Namespace }}
{{- end }}
{{- end }}
