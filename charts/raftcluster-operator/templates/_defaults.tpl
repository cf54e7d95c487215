{{/* Generated from values.yaml by `make generate`; do not edit. */}}
{{- define "defaults" -}}
enabled: true
image:
  repository: raftcluster-operator
  tag: ""
  digest: ""
  pullPolicy: IfNotPresent
  pullSecrets: []
replicas: 2
namespaced: false
logLevel: info
docsUrl: ""
leaderElection:
  leaseDuration: ""
  renewDeadline: ""
  retryPeriod: ""
proxy:
  httpsProxy: ""
  noProxy: ""
crds:
  enabled: true
rbac:
  readSecrets: true
  listFallback: false
  scaleStatefulSets: false
  readVolumes: false
scaleDownGuard:
  enabled: false
disruptionGuard:
  evictions: false
  rollouts: false
  installPolicy: true
deletionGuard:
  enabled: false
priorityClass:
  create: true
  name: ""
networkPolicy:
  enabled: false
  storePorts:
    - 8000
    - 2379
    - 4001
    - 8200
    - 7001
    - 8222
    - 4222
  apiServerPorts:
    - 443
    - 6443
  metricsFrom: []
podMonitor:
  enabled: false
  labels: {}
alerts:
  enabled: false
  labels: {}
dashboard:
  enabled: false
  labels:
    grafana_dashboard: "1"
resources:
  requests:
    cpu: 20m
    memory: 96Mi
  limits:
    memory: 512Mi
ui:
  enabled: false
extraEnv: []
nodeSelector: {}
tolerations: []
affinity: {}
podAnnotations: {}
podLabels: {}
{{- end }}
