{{- if include "installed" . }}
{{- if .Values.networkPolicy.enabled }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: raftcluster-operator
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: raftcluster-operator
  policyTypes: [Ingress, Egress]
  ingress:
    # Probes come from the node, which no selector can match.
    - ports:
        - protocol: TCP
          port: health
    # Metrics.
    - ports:
        - protocol: TCP
          port: metrics
      {{- with .Values.networkPolicy.metricsFrom }}
      from:
        {{- toYaml . | nindent 8 }}
      {{- end }}
  egress:
    # The API server, which no selector can match: the Service port and the target port.
    - ports:
        {{- range .Values.networkPolicy.apiServerPorts }}
        - protocol: TCP
          port: {{ . }}
        {{- end }}
    - to:
        - namespaceSelector: {}
      ports:
        {{- range .Values.networkPolicy.storePorts }}
        - protocol: TCP
          port: {{ . }}
        {{- end }}
{{- end }}
{{- end }}
