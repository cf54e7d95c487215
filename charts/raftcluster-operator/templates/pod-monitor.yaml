{{- if include "installed" . }}
{{- if .Values.podMonitor.enabled }}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: raftcluster-operator
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "labels" . | nindent 4 }}
    {{- with .Values.podMonitor.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  selector:
    matchLabels:
      {{- include "selector" . | nindent 6 }}
  podMetricsEndpoints:
    - port: metrics
      # The namespace and name labels refer to the RaftCluster, not to the operator pod.
      honorLabels: true
{{- end }}
{{- end }}
