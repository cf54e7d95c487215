{{- if include "installed" . }}
{{- if .Values.rbac.readVolumes }}
{{- $name := ternary (printf "raftcluster-operator-disks-%s" .Release.Namespace) "raftcluster-operator-disks" .Values.namespaced }}
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $name }}
  labels:
    {{- include "labels" . | nindent 4 }}
rules:
  # PersistentVolumes are cluster-scoped.
  - apiGroups: ['']
    resources: [{{ if not .Values.namespaced }}persistentvolumeclaims, {{ end }}persistentvolumes]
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
{{- if .Values.namespaced }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: raftcluster-operator-disks
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "labels" . | nindent 4 }}
rules:
  - apiGroups: ['']
    resources: [persistentvolumeclaims]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: raftcluster-operator-disks
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "labels" . | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: raftcluster-operator-disks
subjects:
  - kind: ServiceAccount
    name: raftcluster-operator
    namespace: {{ .Release.Namespace }}
{{- end }}
{{- end }}
{{- end }}
