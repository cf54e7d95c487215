{{- if include "installed" . }}
{{- if .Values.dashboard.enabled }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: raftcluster-operator-dashboard
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "labels" . | nindent 4 }}
    {{- toYaml .Values.dashboard.labels | nindent 4 }}
data:
  raftcluster-operator.json: |
    {{- .Files.Get "dashboards/raftcluster-operator.json" | replace " docs/" (printf " %s/" (include "docs" .)) | trimSuffix "\n" | nindent 4 }}
{{- end }}
{{- end }}
