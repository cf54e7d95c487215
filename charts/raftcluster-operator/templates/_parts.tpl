{{/* Of every object. The names are the same for every release: a second one of its kind has nothing to do. */}}
{{- define "labels" -}}
app.kubernetes.io/name: raftcluster-operator
app.kubernetes.io/instance: {{ .Release.Name }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ printf "%s-%s" .Chart.Name .Chart.Version | replace "+" "_" }}
{{- end }}

{{/* The operator's own pods. */}}
{{- define "selector" -}}
app.kubernetes.io/name: raftcluster-operator
app.kubernetes.io/component: operator
{{- end }}

{{/* The URL of the manual, or nothing if it is unknown. A released chart has the annotation. */}}
{{- define "docsUrl" -}}
{{ .Values.docsUrl | default (index .Chart.Annotations "raftcluster.dev/docs-url") | trimSuffix "/" }}
{{- end }}

{{/* What precedes a page of the manual: its URL, or else its folder. */}}
{{- define "docs" -}}
{{ include "docsUrl" . | default "docs" }}
{{- end }}

{{- define "image" -}}
{{- with .Values.image -}}
{{- if .digest -}}
{{ .repository }}@{{ .digest }}
{{- else -}}
{{ .repository }}:{{ .tag | default $.Chart.AppVersion }}
{{- end }}
{{- end }}
{{- end }}

{{/* What the operator is told by its environment, as a replica and as the check of `helm test`. */}}
{{- define "environment" -}}
- name: POD_NAME
  valueFrom:
    fieldRef:
      fieldPath: metadata.name
{{- if .Values.namespaced }}
- name: RAFTCLUSTER_NAMESPACE
  valueFrom:
    fieldRef:
      fieldPath: metadata.namespace
{{- end }}
{{- with .Values.proxy.httpsProxy }}
- name: HTTPS_PROXY
  value: {{ . | quote }}
{{- end }}
{{- with .Values.proxy.noProxy }}
- name: NO_PROXY
  value: {{ . | quote }}
{{- end }}
{{- with .Values.extraEnv }}
{{ toYaml . }}
{{- end }}
{{- end }}
