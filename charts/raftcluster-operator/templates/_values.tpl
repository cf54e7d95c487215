{{/*
Whether anything is rendered. Each template includes this first, because it also normalizes `.Values`: "2" is 2, "False"
is false, INFO is info, a single item is a list, and null is the default.
*/}}
{{- define "installed" -}}
{{- include "fit" (dict "given" .Values "defaults" (include "defaults" . | fromYaml)) }}
{{- if .Values.enabled }}true{{ end }}
{{- end }}

{{/* Fits each value of `given` to the kind that it has in `defaults`. */}}
{{- define "fit" -}}
{{- $given := .given }}
{{- range $name, $default := .defaults }}
{{- $value := get $given $name }}
{{- if or (not (hasKey $given $name)) (kindIs "invalid" $value) }}
{{- $_ := set $given $name $default }}
{{- else if kindIs "bool" $default }}
{{- $_ := set $given $name (has (toString $value | lower) (list "true" "yes" "on")) }}
{{- else if eq $name "logLevel" }}
{{- $_ := set $given $name (lower $value | replace "warning" "warn") }}
{{- else if eq $name "pullPolicy" }}
{{- $_ := set $given $name (get (dict "always" "Always" "ifnotpresent" "IfNotPresent" "never" "Never") (lower $value)) }}
{{- else if kindIs "string" $default }}
{{- $_ := set $given $name (include "text" $value) }}
{{- else if kindIs "slice" $default }}
{{- $_ := set $given $name (include "items" (dict "name" $name "value" $value) | fromYamlArray) }}
{{- else if and (kindIs "map" $default) (has $name (list "labels" "podLabels" "podAnnotations" "nodeSelector")) }}
{{- range $key, $each := $value }}
{{- $_ := set $value $key (include "text" $each) }}
{{- end }}
{{- else if and (kindIs "map" $default) (not (has $name (list "resources" "affinity"))) }}
{{- include "fit" (dict "given" $value "defaults" $default) }}
{{- end }}
{{- end }}
{{- end }}

{{/* A number as it was written: Helm holds 20261217 as 2.0261217e+07. A list as the text that has commas for it. */}}
{{- define "text" -}}
{{- if kindIs "float64" . }}{{ if eq . (floor .) }}{{ int64 . }}{{ else }}{{ . }}{{ end }}
{{- else if kindIs "slice" . }}{{ join "," . }}
{{- else }}{{ toString . }}{{ end }}
{{- end }}

{{/* A list whose items may have been given shorter than Kubernetes wants them. */}}
{{- define "items" -}}
{{- $items := list }}
{{- range ternary .value (list .value | compact) (kindIs "slice" .value) }}
{{- if and (eq $.name "pullSecrets") (kindIs "string" .) }}
{{- $items = append $items (dict "name" .) }}
{{- else if and (eq $.name "extraEnv") (hasKey . "value") }}
{{- $items = append $items (merge (dict "value" (include "text" .value)) .) }}
{{- else if hasSuffix "Ports" $.name }}
{{- $items = append $items (int .) }}
{{- else }}
{{- $items = append $items . }}
{{- end }}
{{- end }}
{{- toYaml $items }}
{{- end }}
