{{- if include "installed" . }}
{{- if .Values.rbac.scaleStatefulSets }}
{{- $kind := ternary "Role" "ClusterRole" .Values.namespaced }}
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ $kind }}
metadata:
  name: raftcluster-operator-scaling
  {{- if .Values.namespaced }}
  namespace: {{ .Release.Namespace }}
  {{- end }}
  labels:
    {{- include "labels" . | nindent 4 }}
rules:
  - apiGroups: [apps]
    resources: [statefulsets/scale]
    verbs: [update]
  # To check whether a new pod would reuse the data of a removed member (etcd).
  - apiGroups: ['']
    resources: [persistentvolumeclaims]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ $kind }}Binding
metadata:
  name: raftcluster-operator-scaling
  {{- if .Values.namespaced }}
  namespace: {{ .Release.Namespace }}
  {{- end }}
  labels:
    {{- include "labels" . | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: {{ $kind }}
  name: raftcluster-operator-scaling
subjects:
  - kind: ServiceAccount
    name: raftcluster-operator
    namespace: {{ .Release.Namespace }}
{{- end }}
{{- end }}
